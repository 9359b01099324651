package cli

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	chart "github.com/helm-valkey/helm-valkey/charts/valkey"
	"github.com/helm-valkey/helm-valkey/plugin/finding"
	"github.com/helm-valkey/helm-valkey/plugin/lint"
	"github.com/helm-valkey/helm-valkey/plugin/migrate"
	"github.com/helm-valkey/helm-valkey/plugin/report"
	"github.com/helm-valkey/helm-valkey/plugin/values"
)

func (a *app) migrate() *cobra.Command {
	var o migrateOptions
	c := &cobra.Command{
		Use:   "migrate {FILE | -f FILE...}",
		Short: "Turn values for another chart into values for this one",
		Long: `Turns values for another chart into values for this one. Comments and order
stay, and a comment explains each change. The report says what you would lose,
then what to do. If you would lose something, the exit code is 1.

A file may also be an umbrella chart's, a Flux HelmRelease or an Argo CD
Application: the values in it are rewritten, and the rest stays.`,
		Example: `  helm valkey migrate old-values.yaml -o values.yaml
  helm valkey migrate -f base.yaml -f prod.yaml -o new/   # several files of one release`,
		Args:              cobra.MaximumNArgs(1),
		ValidArgsFunction: cobra.FixedCompletions(valuesFiles, cobra.ShellCompDirectiveFilterFileExt),
		RunE: a.does(func(_ context.Context, args []string) (int, error) {
			o.files = append(o.files, args...)
			return a.runMigrate(o)
		}),
	}
	flags := c.Flags()
	flags.StringVar(&o.from, "from", "", "the other chart (default: what the keys tell): "+strings.Join(migrate.Names(), ", "))
	flags.StringVar(&o.release, "release", "", "name of the old release, so that the report has the real names of its objects")
	flags.StringVar(&o.key, "key", "", keyUsage)
	flags.StringSliceVarP(&o.files, "values", "f", nil, "values file, - for the standard input (can be repeated)")
	flags.StringVarP(&o.output, "output", "o", "", "new file for the result, a directory for several (default standard output)")
	_ = c.MarkFlagFilename("values", valuesFiles...)
	_ = c.RegisterFlagCompletionFunc("from", cobra.FixedCompletions(migrate.Names(), cobra.ShellCompDirectiveNoFileComp))
	return c
}

// migrateOptions are the flags of migrate.
type migrateOptions struct {
	from, key string
	release   string
	output    string
	files     []string // of one release
}

func (s streams) runMigrate(o migrateOptions) (int, error) {
	if err := o.check(); err != nil {
		return 0, err
	}
	files, err := s.readLayers(o)
	if err != nil {
		return 0, err
	}
	other, err := s.chartOf(o.from, files)
	if err != nil {
		return 0, err
	}
	named := *other
	named.Release = o.release
	results, err := named.Run(files)
	if err != nil {
		return 0, err
	}
	left, err := lintMigrated(o.key, results)
	if err != nil {
		return 0, err
	}
	if err := s.writeMigrated(o, results); err != nil {
		return 0, err
	}
	if err := report.Notes(s.err, results, left); err != nil {
		return 0, err
	}
	if migrate.Losses(results) > 0 || finding.Count(left, finding.Error) > 0 {
		return Findings, nil
	}
	return Clean, nil
}

// check says what is wrong with the flags, and gives the standard input its name.
func (o migrateOptions) check() error {
	stdin := false
	for i, name := range o.files {
		if strings.TrimSpace(name) == "-" {
			o.files[i], stdin = stdinName, true
		}
	}
	switch {
	case len(o.files) == 0:
		return &usageError{"no values: give -f FILE or FILE"}
	case stdin && (len(o.files) > 1 || isDirectory(o.output)):
		return &usageError{"the standard input is no file that has a name: give it alone, and the result's name with -o"}
	case len(o.files) > 1 && o.toStdout():
		return &usageError{"several files: give the directory for the results with -o"}
	}
	return nil
}

// toStdout says whether the result is no file.
func (o migrateOptions) toStdout() bool { return o.output == "" || o.output == "-" }

// writeMigrated writes the results to new files.
func (s streams) writeMigrated(o migrateOptions, results []migrate.Result) error {
	if o.toStdout() {
		_, err := s.out.Write(results[0].Text)
		return err
	}
	texts := map[string][]byte{}
	for _, r := range results {
		name := o.output
		if len(results) > 1 || isDirectory(o.output) {
			name = filepath.Join(o.output, filepath.Base(r.Name))
		}
		if _, err := os.Stat(name); err == nil || texts[name] != nil {
			return fmt.Errorf("%s is there already: name another file", name)
		}
		texts[name] = r.Text
	}
	for name, text := range texts {
		err := os.MkdirAll(filepath.Dir(name), 0o755)
		if err == nil {
			err = os.WriteFile(name, text, 0o600) // there may be passwords in it
		}
		if err != nil {
			return fmt.Errorf("write the values: %w", err)
		}
	}
	return nil
}

func isDirectory(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// lintMigrated checks the results as they lie over each other.
func lintMigrated(key string, results []migrate.Result) ([]finding.Finding, error) {
	c, err := lint.OpenChart(chart.Files)
	if err != nil {
		return nil, err
	}
	o := values.Options{Key: key, FindKey: migrate.Dependency}
	texts := map[string][]byte{}
	for _, r := range results {
		name := r.Name + " (migrated)"
		o.Files = append(o.Files, name)
		texts[name] = r.Text
	}
	v, err := values.Read(o, c.Defaults, func(name string) ([]byte, error) { return texts[name], nil })
	if err != nil {
		return nil, err
	}
	return c.Check(v)
}

func (s streams) readLayers(o migrateOptions) ([]migrate.File, error) {
	var files []migrate.File
	for _, name := range o.files {
		text, err := s.readFile(name)
		if err != nil {
			return nil, err
		}
		section, err := values.Options{Key: o.key, FindKey: migrate.Dependency}.Section(text)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		if section != nil {
			if section.Chart == "" && name != stdinName {
				section.Chart = dependency(filepath.Dir(name), section.Key)
			}
			text = section.InPlace()
		}
		files = append(files, migrate.File{Name: name, Text: text, Section: section})
	}
	return files, nil
}

// dependency returns the name, repository and version of the dependency whose values are under a key.
// It reads them from the umbrella chart in the folder.
func dependency(folder, key string) string {
	umbrella, err := lint.ReadMetadata(os.DirFS(folder))
	if err != nil {
		return ""
	}
	for _, d := range umbrella.Dependencies {
		if cmp.Or(d.Alias, d.Name) == key {
			return d.Name + " " + d.Repository + " " + d.Version
		}
	}
	return ""
}

// chartOf opens the table of a chart, or finds out which the values are for, and says so.
func (s streams) chartOf(from string, files []migrate.File) (*migrate.Chart, error) {
	if from != "" {
		other, err := migrate.Open(from)
		if err != nil {
			return nil, &usageError{"" + err.Error()}
		}
		return other, nil
	}
	layers, err := migrate.Read(files)
	if err != nil {
		return nil, err
	}
	first := files[0]
	if first.IsMigrated() {
		return nil, &usageError{fmt.Sprintf("%s is migrated already", first.Name)}
	}
	path, err := filepath.Abs(first.Name)
	if err != nil {
		return nil, err
	}
	said, certain := filepath.Base(filepath.Dir(path))+"/"+filepath.Base(path), false
	if first.Section != nil {
		said, certain = first.Section.Key+first.Section.Chart, first.Section.Chart != ""
	}
	guess := migrate.GuessChart(migrate.Merge(layers), said, certain)
	best := guess.Charts[0]
	switch {
	case guess.IsOurs():
		return nil, &usageError{fmt.Sprintf("%s: these are values for this chart; if they are not, say with --from which one they are for", first.Name)}
	case !guess.IsClear():
		return nil, &usageError{fmt.Sprintf("%s: cannot tell which chart it is for: the nearest, %s, does not know most of its keys. If it is for one of the supported charts, name that with --from", first.Name, best.Name)}
	}
	var others []string
	for _, c := range guess.Charts[1:] {
		others = append(others, c.Name)
	}
	text := fmt.Sprintf("%s: values for %s", first.Name, best.Title)
	if len(others) > 0 {
		text = fmt.Sprintf("%s: probably values for %s. If not, use --from %s", first.Name, best.Title, strings.Join(others, ", "))
	}
	fmt.Fprintln(s.err, text)
	return best, nil
}
