package cli

import (
	"fmt"
	"io"
	"os"
	"runtime"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/helm-valkey/helm-valkey/plugin/finding"
	"github.com/helm-valkey/helm-valkey/plugin/report"
)

// output is how findings are printed, and which of them make a command fail.
type output struct {
	format, color, failOn *choice
}

// outputFlags adds the flags about output to a command.
func outputFlags(c *cobra.Command) output {
	o := output{
		format: newChoice("text", "json", "github"),
		color:  newChoice("auto", "always", "never"),
		failOn: newChoice(string(finding.Error), string(finding.Warning)),
	}
	o.format.addTo(c, "format", "", "output format")
	o.color.addTo(c, "color", "", "color text")
	o.failOn.addTo(c, "fail-on", "", "lowest severity that makes the exit code 1")
	return o
}

// print prints findings and, beside them, a line that counts them, and chooses
// the exit code. What a program reads has that line in another stream, or not at
// all.
func (s streams) print(w io.Writer, o output, files int, found []finding.Finding) (int, error) {
	if err := o.write(w, found); err != nil {
		return 0, err
	}
	if len(found) > 0 && (w != s.err || o.format.value == "text") {
		fmt.Fprintln(s.err, summary(found, files))
	}
	for _, f := range found {
		if f.Severity.Reaches(finding.Severity(o.failOn.value)) {
			return Findings, nil
		}
	}
	return Clean, nil
}

func (o output) write(w io.Writer, found []finding.Finding) error {
	switch o.format.value {
	case "json":
		return report.JSON(w, found)
	case "github":
		return report.GitHub(w, found)
	}
	if o.colors(w) {
		return report.ColoredText(w, found)
	}
	return report.Text(w, found)
}

// colors says whether text is to be colored. Older consoles of Windows show
// colors as garbage, so that there they have to be asked for.
func (o output) colors(w io.Writer) bool {
	if o.color.value != "auto" {
		return o.color.value == "always"
	}
	return os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb" && runtime.GOOS != "windows" && isTerminal(w)
}

func isTerminal(stream any) bool {
	file, ok := stream.(*os.File)
	return ok && term.IsTerminal(int(file.Fd()))
}

// summary counts findings, and files where there are any.
func summary(found []finding.Finding, files int) string {
	text := count(finding.Count(found, finding.Error), "error") + ", " + count(finding.Count(found, finding.Warning), "warning")
	if files > 0 {
		text += " in " + count(files, "file")
	}
	return text
}

func count(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}
