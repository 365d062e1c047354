package repro

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"molly/internal/base/atomicfile"
	"molly/viz/format"
	"molly/viz/svg"
)

// The names of the generated pages.
const (
	LDFI   = "reproduction"
	DEMi   = "reproduction-demi"
	MacePC = "reproduction-macepc"
)

var pageKind = atomicfile.Matching("a page", "Measured on \\d{4}-\\d\\d-\\d\\d with `")

// Check returns an error if dir has a file with the name of a page that Write did not write.
func Check(dir string) error {
	for _, name := range []string{LDFI, DEMi, MacePC} {
		if err := pageKind.Check(filepath.Join(dir, name+".md")); err != nil {
			return err
		}
	}
	return nil
}

// Write writes the named page to dir, and its tables and plots to a subdirectory. It returns both
// paths. about is the result of About.
func Write(dir, name, about string, figures []*Figure) (page, folder string, err error) {
	page, folder = filepath.Join(dir, name+".md"), filepath.Join(dir, LDFI)
	text, err := Page(name, about, LDFI, figures)
	if err != nil {
		return "", "", err
	}
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return "", "", err
	}
	// Tables have no signature, so they count as earlier output only beside an earlier page.
	tableKind := atomicfile.New
	if old := atomicfile.Stored(page); old != nil && old.Size() > 0 {
		tableKind = atomicfile.Any
	}
	err = pageKind.Check(page)
	write := func(name string, kind *atomicfile.Kind, content []byte) {
		if err == nil {
			err = atomicfile.Write(filepath.Join(folder, name), kind, content)
		}
	}
	for _, f := range figures {
		write(f.Name+".md", tableKind, []byte(f.Table.Markdown()))
		write(f.Name+".csv", tableKind, []byte(f.Table.CSV()))
		for _, p := range f.Plots {
			write(p.Name+".svg", format.Figure, svg.Write(p.Scene))
		}
	}
	if err == nil {
		err = atomicfile.Write(page, pageKind, []byte(text))
	}
	return page, folder, err
}

// About returns a sentence with the date, flags, commit and machine of a measurement.
func About(date time.Time, how, commit string) string {
	return fmt.Sprintf("Measured on %s with `%s`, commit %s, %s, %d cores, %s.",
		date.UTC().Format(time.DateOnly), how, cmp.Or(commit, "unknown"), cmp.Or(processor(), "unknown processor"), runtime.NumCPU(), runtime.Version())
}

// processor returns the CPU model, or "" if it is unknown.
func processor() string {
	text, err := os.ReadFile("/proc/cpuinfo")
	if err != nil {
		return ""
	}
	for line := range strings.Lines(string(text)) {
		if name, value, ok := strings.Cut(line, ":"); ok && strings.TrimSpace(name) == "model name" {
			return strings.TrimSpace(value)
		}
	}
	return ""
}
