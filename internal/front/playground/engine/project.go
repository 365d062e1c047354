package engine

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"maps"
	"path"
	"slices"

	"molly"
	"molly/dedalus"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/base/lazy"
	"molly/internal/base/numeral"
	"molly/internal/output/text"
	"molly/protocols"
)

// Project is a program and its setting.
type Project struct {
	// Main is the name of the main file. Files holds file contents by name; other names refer to
	// bundled files. An include is first resolved relative to the including file.
	Main     string            `json:"main"`
	Files    map[string]string `json:"files,omitempty"`
	Settings Settings          `json:"settings"`
	// Effort limits the search, like the flag --effort. The default is 5.
	Effort int `json:"effort,omitempty"`
}

// Settings is the failure model set on the page. It has the keys and values of a directive, except that
// nodes has the syntax of the flag, and roles that of "writer=w1,w2 store=s". Missing keys come from the
// program's directive.
type Settings map[string]string

const rolesKey = "roles"

var valueRange = lazy.Regexp(`^\d+\.\.`)

// options converts the settings, except for the roles, to molly.Options.
func (s Settings) options() (molly.Options, error) {
	var given dedalus.Settings
	for _, key := range slices.Sorted(maps.Keys(s)) {
		var err error
		switch key {
		case rolesKey:
		case "nodes":
			given.Nodes, err = failure.ParseNodes(s[key])
		default:
			err = given.Set(key, s[key])
		}
		if err != nil && valueRange().MatchString(s[key]) {
			return molly.Options{}, &Failure{Message: key + ": " + s[key] + " is a range, and ranges need the command line; enter one number"}
		}
		if err != nil {
			return molly.Options{}, &Failure{Message: key + ": " + err.Error()}
		}
	}
	return molly.Options{Solver: solver.CDCL}.With(given), nil // the solver of the command line
}

// load loads the program. An unmodified bundled protocol gets its command-line name.
func (p Project) load(ctx context.Context, definitions ...string) (*molly.Program, error) {
	return p.loadFrom(ctx, p.fileSystem(), definitions...)
}

func (p Project) loadFrom(ctx context.Context, files fs.FS, definitions ...string) (*molly.Program, error) {
	program, err := molly.Sources{FS: files, Define: definitions}.Load(ctx, p.Main)
	if err != nil {
		return nil, err
	}
	program.Files = []string{path.Base(p.Main)}
	if name, known := p.bundledName(program); known {
		program.Files = []string{name}
	}
	return program, nil
}

// bundledName returns the name of the bundled protocol that program is, if all its files are
// unmodified.
func (p Project) bundledName(program *molly.Program) (name string, known bool) {
	for _, s := range program.Sources() {
		if shipped, found := protocols.Text(s.Name); !found || shipped != string(s.Bytes()) {
			return "", false
		}
	}
	return p.Main[:len(p.Main)-len(path.Ext(p.Main))], true
}

// defaultEffort is small, because WebAssembly is several times slower than the command line.
const defaultEffort = 5

func (p Project) effort() int { return cmp.Or(max(p.Effort, 0), defaultEffort) }

// configured returns the program with the page's roles, and the page's other settings.
func (p Project) configured(ctx context.Context, program *molly.Program) (*molly.Program, molly.Options, error) {
	o, err := p.Settings.options()
	if err == nil && p.Settings[rolesKey] != "" {
		program, err = p.resized(ctx)
	}
	return program, o, err
}

// failed converts an error to a Failure with a message for the user.
func failed(err error) *Failure {
	var known *Failure
	var load *molly.LoadError
	var noNodes *dedalus.NoNodesError
	switch {
	case errors.As(err, &known):
		return known
	case errors.As(err, &load):
		return &Failure{Message: numeral.Count(len(load.Diagnostics.Errors()), "error") + " in the program"}
	case errors.As(err, &noNodes) && !noNodes.Empty:
		return &Failure{Message: "no nodes: none can be inferred from the facts; list them in the settings or in a directive. " +
			"The first column of every relation is its location, the node that holds the tuple"}
	}
	return &Failure{Message: text.SettingError(err)}
}

// overlayFS serves the project's files, and falls back to the bundled ones.
type overlayFS struct {
	files map[string]string
	fs.FS
	opened []string // the names of the files that were requested, in order
}

func (p Project) fileSystem() *overlayFS { return &overlayFS{files: p.Files, FS: protocols.Library()} }

// Open implements fs.FS.
func (d *overlayFS) Open(name string) (fs.File, error) {
	if !slices.Contains(d.opened, name) {
		d.opened = append(d.opened, name)
	}
	if text, known := d.files[name]; known {
		return &file{name: name, text: text}, nil
	}
	return d.FS.Open(name)
}

// text returns the content of a project file or a bundled file.
func (p Project) text(name string) (string, bool) {
	if text, known := p.Files[name]; known {
		return text, true
	}
	return protocols.Text(name)
}
