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
	"molly/viz/svg"
)

// The names of the generated pages.
const (
	LDFI   = "reproduction"
	DEMi   = "reproduction-demi"
	MacePC = "reproduction-macepc"
)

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
	write := func(name string, content []byte) {
		if err == nil {
			err = atomicfile.Write(filepath.Join(folder, name), content)
		}
	}
	for _, f := range figures {
		write(f.Name+".md", []byte(f.Table.Markdown()))
		write(f.Name+".csv", []byte(f.Table.CSV()))
		for _, p := range f.Plots {
			write(p.Name+".svg", svg.Write(p.Scene))
		}
	}
	if err == nil {
		err = atomicfile.Write(page, []byte(text))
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
