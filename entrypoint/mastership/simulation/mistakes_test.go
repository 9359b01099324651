package simulation

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

var (
	update = flag.Bool("update", false, "write to "+foundFile+" where TestFindsMistakes has found the broken variants")
	enough = flag.Int("enough", 30_000, "in how many schedules a broken variant has to show")
	hunts  = flag.String("hunt", "", "for TestFindsMistakes: print the first schedule that fails, and try this one first")
)

// foundFile has the schedule that last showed each variant. Almost any change to the code changes what a seed does. Then
// TestFindsMistakes has to search, mostly among schedules of the same kind, which takes longer.
const foundFile = "testdata/found.json"

// A simulation that finds nothing proves nothing: each broken variant has to be found.
func TestFindsMistakes(t *testing.T) {
	if testing.Short() || *seed > 0 {
		t.Skip("builds and runs the broken variants")
	}
	var mu sync.Mutex
	found, programs := readFound(t), newPrograms(t)
	if *update {
		t.Cleanup(func() { writeFound(t, found) })
	}
	for _, v := range broken {
		last := found[v.name]
		t.Run(v.name, func(t *testing.T) {
			t.Parallel()
			if directed[v.name] != "" {
				output, err := programs.run(t, v, v.dir())
				require.Error(t, err, "the tests of the package pass")
				t.Log(strings.Join(regexp.MustCompile(`--- FAIL: \S+`).FindAllString(output, -1), ", "))
				return
			}
			at := programs.find(t, v, last)
			mu.Lock()
			defer mu.Unlock()
			found[v.name] = at
		})
	}
	t.Run("a failure is cut down", func(t *testing.T) {
		t.Parallel()
		testReport(t, programs)
	})
}

// testReport checks the report of a failure: it has fewer faults than the schedule, and a command that repeats them.
func testReport(t *testing.T, programs *programs) {
	v := broken[slices.IndexFunc(broken, func(v variant) bool { return v.name == "a master goes on after its server has died" })]
	// Its first failure may have a single fault, or only such as are needed.
	for first := 1; ; first += 100 {
		require.Less(t, first, 2000, "no schedule was cut down")
		output, err := programs.run(t, v, ".", "-test.run", "TestSchedules/^witnesses$", "-first", strconv.Itoa(first), "-schedules", "100")
		require.Error(t, err)
		m := regexp.MustCompile(`go:\d+: (.*)\n\s*Cut down from (\d+) faults .* to (\d+) faults(?s:(.*))go test \S+ -run "(.*)" (.*)`).FindStringSubmatch(output)
		require.NotNil(t, m, output)
		violated, before, after, listed, run, flags := m[1], m[2], m[3], m[4], m[5], strings.Fields(m[6])
		if before == after {
			continue
		}
		require.Equal(t, after, strconv.Itoa(strings.Count(listed, " s  fault ")), output)
		trace, err := programs.run(t, v, ".", append(flags, "-test.run", run)...)
		require.Error(t, err)
		require.Contains(t, trace, "VIOLATION: "+violated)
		whole, _ := programs.run(t, v, ".", append(flags[:2:2], "-test.run", run)...)
		require.NotEqual(t, whole, trace)
		return
	}
}

// The pieces are where the table says, and the other tables name only variants that exist.
func TestMistakesApply(t *testing.T) {
	overlay(t)
	for _, name := range slices.Concat(slices.Collect(maps.Keys(directed)), slices.Collect(maps.Keys(readFound(t)))) {
		require.True(t, slices.ContainsFunc(broken, func(v variant) bool { return v.name == name }), "there is no variant %q", name)
	}
}

func readFound(t *testing.T) (found map[string]string) {
	content, err := os.ReadFile(foundFile)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(content, &found))
	return found
}

func writeFound(t *testing.T, found map[string]string) {
	maps.DeleteFunc(found, func(name, _ string) bool {
		return directed[name] != "" || !slices.ContainsFunc(broken, func(v variant) bool { return v.name == name })
	})
	content, err := json.MarshalIndent(found, "", "  ")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(foundFile, append(content, '\n'), 0o644))
}

// parseSchedule returns the plan and the seed of "name/seed"; nil if there is no such plan.
func parseSchedule(text string) (*plan, uint64) {
	name, number, _ := strings.Cut(text, "/")
	seed, _ := strconv.ParseUint(number, 10, 64)
	if i := slices.IndexFunc(plans, func(pl *plan) bool { return pl.name == name }); i >= 0 {
		return plans[i], seed
	}
	return nil, 0
}

// hunt runs in the program of a variant. It prints the first schedule that fails, how many it took, and the violation. Two thirds of
// its schedules are of the kind that failed last.
func hunt(last string) {
	var m memory
	tried := 0
	fails := func(pl *plan, seed uint64) bool {
		w := newWorldIn(&m, seed, pl, false)
		w.run()
		if tried++; w.violated != "" {
			fmt.Printf("%s/%d\nafter %d schedules: %s", pl.name, seed, tried, w.violated)
		}
		return w.violated != ""
	}
	likely, seed := parseSchedule(last)
	if likely != nil && fails(likely, seed) {
		return
	}
	seeds := map[*plan]uint64{}
	next := func(pl *plan) bool { seeds[pl]++; return pl != nil && fails(pl, seeds[pl]) }
	for round := 0; tried < *enough; round++ {
		for _, pl := range plans {
			if round*pl.share%100 < pl.share && slices.ContainsFunc([]*plan{pl, likely, likely}, next) {
				return
			}
		}
	}
}

// programs are the tests of packages, built with all variants at once. The variable BROKEN_VARIANT chooses one.
type programs struct {
	dir   string
	mu    sync.Mutex
	built map[string]string // by the directory of the package
}

func newPrograms(t *testing.T) *programs {
	p := &programs{dir: t.TempDir(), built: map[string]string{}}
	replace := map[string]string{}
	for path, text := range overlay(t) {
		replace[path] = filepath.Join(p.dir, strconv.Itoa(len(replace))+".go")
		require.NoError(t, os.WriteFile(replace[path], []byte(text), 0o600))
	}
	content, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(p.dir, "overlay.json"), content, 0o600))
	return p
}

func (p *programs) build(t *testing.T, dir string) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.built[dir] == "" {
		program := filepath.Join(p.dir, "test"+strconv.Itoa(len(p.built)))
		output, err := exec.Command("go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-overlay", filepath.Join(p.dir, "overlay.json"), "-o", program, dir).CombinedOutput()
		require.NoError(t, err, string(output))
		p.built[dir] = program
	}
	return p.built[dir]
}

// run runs the tests of a package against a variant.
func (p *programs) run(t *testing.T, v variant, dir string, args ...string) (string, error) {
	cmd := exec.CommandContext(t.Context(), p.build(t, dir), args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOMAXPROCS=1", "BROKEN_VARIANT="+strconv.Itoa(1+slices.Index(broken, v)))
	output, err := cmd.CombinedOutput()
	return string(output), err
}

// find returns a schedule that fails with a variant, and passes without it.
func (p *programs) find(t *testing.T, v variant, last string) string {
	output, err := p.run(t, v, ".", "-hunt", cmp.Or(last, "any"), "-enough", strconv.Itoa(*enough))
	require.NoError(t, err, output)
	require.NotEmpty(t, output, "not found in %d schedules", *enough)
	at, violated, _ := strings.Cut(output, "\n")
	t.Log(at, violated)
	pl, seed := parseSchedule(at)
	require.Empty(t, replay(pl, seed, excerpt{}, false).violated, "%s fails without the mistake, too", at)
	return at
}

// dir returns the directory of the variant's package.
func (v variant) dir() string {
	if dir := filepath.Dir(v.file); dir != "." {
		return filepath.Join("../..", dir)
	}
	return ".."
}

// overlay returns the files that have variants, by their paths. A function begins with a broken copy of its body for each.
func overlay(t *testing.T) map[string]string {
	copies := map[string]map[int]string{} // by path and offset
	files := map[string]string{}
	for i, v := range broken {
		path, err := filepath.Abs(filepath.Join(v.dir(), filepath.Base(v.file)))
		require.NoError(t, err)
		if copies[path] == nil {
			content, err := os.ReadFile(path)
			require.NoError(t, err)
			files[path], copies[path] = string(content), map[int]string{}
		}
		text := files[path]
		require.Equal(t, 1, strings.Count(text, v.old), "%s: %q in %s", v.name, v.old, v.file)
		pkg, f := enclosing(t, text, strings.Index(text, v.old))
		require.NotNil(t, f, "%s: %q is not in a function", v.name, v.old)
		from, to := int(f.Body.Lbrace), int(f.Body.Rbrace)-1
		body := strings.Replace(text[from:to], v.old, v.new, 1)
		if f.Type.Results == nil {
			body += "\nreturn"
		}
		copies[path][from] += fmt.Sprintf("\nif brokenVariant == %d {%s\n}\n", i+1, body)
		files[filepath.Join(filepath.Dir(path), "broken_variant.go")] = "package " + pkg + `
			import ("os"; "strconv")
			var brokenVariant, _ = strconv.Atoi(os.Getenv("BROKEN_VARIANT"))`
	}
	for path, bodies := range copies {
		for _, at := range slices.Backward(slices.Sorted(maps.Keys(bodies))) {
			files[path] = files[path][:at] + bodies[at] + files[path][at:]
		}
	}
	return files
}

// enclosing returns the name of a file's package, and the function at an offset. Its positions are offsets plus one.
func enclosing(t *testing.T, text string, offset int) (string, *ast.FuncDecl) {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	require.NoError(t, err)
	for _, decl := range file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok && int(f.Body.Lbrace) <= offset && offset < int(f.Body.Rbrace) {
			return file.Name.Name, f
		}
	}
	return file.Name.Name, nil
}
