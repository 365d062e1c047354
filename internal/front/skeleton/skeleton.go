// Package skeleton has the templates for a new spec: small commented protocols with invariants
// and expectations.
package skeleton

import (
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"molly/internal/base/atomicfile"
	"molly/internal/base/lazy"
	"molly/protocols"
)

//go:embed request.ded
var request string

// Default is the template that Text returns.
const Default = "request"

// series is the group of bundled protocols that supplies the other templates.
const series = "starter/"

// Templates lists the template names, the default first. The faulty versions of the starter
// protocols are left out.
func Templates() []string {
	names := []string{Default}
	for _, p := range protocols.Named(series) {
		if !strings.HasSuffix(p.Name, "-bug") {
			names = append(names, strings.TrimPrefix(p.Name, series))
		}
	}
	return names
}

// source returns a template's text for a protocol name.
func source(template, name string) (string, error) {
	if template == Default {
		return Text(name), nil
	}
	if protocols.Named(template) != nil {
		return "", fmt.Errorf("unknown template %q: to copy a bundled protocol, run molly protocols copy %[1]s DIR", template)
	}
	if !slices.Contains(Templates(), template) {
		return "", fmt.Errorf("unknown template %q: choose one of %s", template, strings.Join(Templates(), ", "))
	}
	text, _ := protocols.Text(series + template)
	return withoutBounds(text), nil
}

var bound = lazy.Regexp(` (eot|eff|crash-until)=\d+`)

// withoutBounds leaves the bounds of a starter to Molly, because they would not fit the edited spec. They move
// to the expected counterexamples, whose faults depend on them.
func withoutBounds(spec string) string {
	const expect = "// expect:"
	var out strings.Builder
	var removed [][]string
	for line := range strings.Lines(spec) {
		if strings.HasPrefix(line, "// molly:") {
			removed = bound().FindAllStringSubmatch(line, -1)
			line = bound().ReplaceAllString(line, "")
		}
		if rest, found := strings.CutPrefix(line, expect); found && strings.Contains(rest, "counterexample") {
			line = expect
			for _, match := range removed {
				if setting, key := match[0], match[1]; !strings.Contains(rest, " "+key+"=") {
					line += setting
				}
			}
			line += rest
		}
		out.WriteString(line)
	}
	return out.String()
}

// Text returns the default template with a protocol name filled in.
func Text(name string) string { return strings.ReplaceAll(request, "NAME", name) }

// Write writes a template for a name such as lock, lock.ded or specs/lock, creating directories
// as needed, and returns the path. If the file exists, it fails with an *ExistsError.
func Write(name, template string) (path string, err error) {
	base := strings.TrimSuffix(filepath.Base(name), ".ded")
	if name == "" || strings.HasSuffix(name, string(filepath.Separator)) || strings.Trim(base, ".") == "" {
		return "", errors.New("a protocol needs a name, such as lock")
	}
	if strings.ContainsFunc(base, func(c rune) bool { return c < ' ' }) {
		return "", fmt.Errorf("invalid file name %q", base)
	}
	text, err := source(template, base)
	if err != nil {
		return "", err
	}
	path = filepath.Join(filepath.Dir(name), base+".ded")
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return "", err
	}
	switch _, err := os.Lstat(path); {
	case err == nil:
		return "", &ExistsError{path}
	case !errors.Is(err, fs.ErrNotExist):
		return "", err
	}
	return path, atomicfile.Write(path, atomicfile.New, []byte(text))
}

// ExistsError reports that the file already exists.
type ExistsError struct{ Path string }

func (e *ExistsError) Error() string {
	return fmt.Sprintf("%s already exists: choose another name", e.Path)
}
