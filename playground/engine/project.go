package engine

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"path"

	"molly"
	"molly/dedalus"
	"molly/export/text"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/base/numeral"
	"molly/internal/base/setting"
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

// Settings is the failure model set on the page. Unset fields come from the program's directive.
type Settings struct {
	EOT        *int  `json:"eot,omitempty"`
	EFF        *int  `json:"eff,omitempty"`
	Crashes    *int  `json:"crashes,omitempty"`
	Delay      *int  `json:"delay,omitempty"`
	Restarts   *int  `json:"restarts,omitempty"`
	MaxFaults  *int  `json:"faults,omitempty"`
	CrashUntil *int  `json:"crashUntil,omitempty"`
	Pauses     *int  `json:"pauses,omitempty"`
	Skew       *int  `json:"skew,omitempty"`
	NoLoss     *bool `json:"noLoss,omitempty"`
	Twice      *bool `json:"twice,omitempty"`
	FIFO       *bool `json:"fifo,omitempty"`
	Async      *bool `json:"async,omitempty"`
	Reliable   *bool `json:"reliable,omitempty"`

	// Lists, in the syntax of the command-line flags.
	Nodes     *string `json:"nodes,omitempty"`     // a,b,c
	Roles     *string `json:"roles,omitempty"`     // writer=w1,w2 store=s
	Lossy     *string `json:"lossy,omitempty"`     // a->b,b->*
	Crashable *string `json:"crashable,omitempty"` // a,b
	Pausable  *string `json:"pausable,omitempty"`  // a,b
}

// options converts the settings to molly.Options.
func (s Settings) options() (molly.Options, error) {
	o := molly.Options{Solver: solver.CDCL} // as on the command line
	setting.Copy(&o, s)
	err := cmp.Or(
		parseSetting("nodes", s.Nodes, func(text string) (err error) { o.Nodes, err = failure.ParseNodes(text); return err }),
		parseSetting("lossy links", s.Lossy, func(text string) error { return set(&o.Lossy)(failure.ParseLinks(text)) }),
		parseSetting("crashable nodes", s.Crashable, func(text string) error { return set(&o.Crashable)(failure.ParseNodeSet(text)) }),
		parseSetting("pausable nodes", s.Pausable, func(text string) error { return set(&o.Pausable)(failure.ParseNodeSet(text)) }),
	)
	return o, err
}

// parseSetting calls parse on text, if it is set, and labels the error.
func parseSetting(what string, text *string, parse func(string) error) error {
	if text == nil {
		return nil
	}
	if err := parse(*text); err != nil {
		return &Failure{Message: what + ": " + err.Error()}
	}
	return nil
}

// set returns a function that stores a parsed value in option and passes its error on.
func set[T any](option **T) func(T, error) error {
	return func(value T, err error) error {
		*option = &value
		return err
	}
}

// load loads the program. An unmodified bundled protocol gets its command-line name.
func (p Project) load(ctx context.Context, definitions ...string) (*molly.Program, error) {
	program, err := molly.Sources{FS: p.fileSystem(), Define: definitions}.Load(ctx, p.Main)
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

// ask returns the project's verification problem, reusing the previous one if the project is
// unchanged.
func (e *Engine) ask(ctx context.Context, p Project) (*molly.Question, error) {
	return e.askReporting(ctx, p, nil)
}

// askReporting is ask with progress reports.
func (e *Engine) askReporting(ctx context.Context, p Project, tell Tell) (*molly.Question, error) {
	asked, err := json.Marshal(p)
	if err != nil {
		return nil, err
	}
	if e.question != nil && e.key == string(asked) {
		return e.question, nil
	}
	program, err := p.load(ctx)
	if err != nil {
		return nil, err
	}
	program, o, err := p.configured(ctx, program)
	if err != nil {
		return nil, err
	}
	how := molly.ChooseOptions{Effort: p.effort(), Modest: true, Progress: steps(tell)}
	q, err := program.Choose(ctx, o, how)
	if err != nil {
		return nil, err
	}
	e.key, e.question = string(asked), q
	return q, nil
}

// defaultEffort is small, because WebAssembly is several times slower than the command line.
const defaultEffort = 5

func (p Project) effort() int { return cmp.Or(max(p.Effort, 0), defaultEffort) }

// configured returns the program with the page's roles, and the page's other settings.
func (p Project) configured(ctx context.Context, program *molly.Program) (*molly.Program, molly.Options, error) {
	o, err := p.Settings.options()
	if err == nil && p.Settings.Roles != nil {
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
	case errors.As(err, &noNodes):
		return &Failure{Message: "no nodes: none can be inferred from the facts; list them in the settings or in a directive. " +
			"The first column of every relation is its location, the node that holds the tuple"}
	}
	return &Failure{Message: text.SettingError(err)}
}

// overlayFS serves the project's files, and falls back to the bundled ones.
type overlayFS struct {
	files map[string]string
	fs.FS
}

func (p Project) fileSystem() fs.FS { return overlayFS{p.Files, protocols.Library()} }

// Open implements fs.FS.
func (d overlayFS) Open(name string) (fs.File, error) {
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
