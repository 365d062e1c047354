package engine

import (
	"context"
	"errors"
	"maps"
	"path"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/numeral"
)

// Asked holds the parameters of the check method.
type Asked struct {
	Project
	Show string `json:"show"` // the file to highlight
}

// Checked is the result of the check method: the static analysis of a program.
type Checked struct {
	Sound    bool      `json:"sound"` // the program has no errors
	Findings []Finding `json:"findings"`
	Files    []string  `json:"files"` // the main file and those that it includes, also if it has errors
	Colours
	Setting *Setting `json:"setting,omitempty"` // nil if the program has errors
	Roles   string   `json:"roles,omitempty"`   // the program's roles, before the page's settings apply
	Problem string   `json:"problem,omitempty"` // why the failure model is invalid
	// StatesDelay means that a directive sets the delay. An unstated delay is not 0: a proof must then survive late messages.
	StatesDelay bool `json:"statesDelay,omitempty"`
}

// Setting is the effective failure model and node list, from the page's settings and the program's
// directive.
type Setting struct {
	failure.Bounds
	Nodes    string `json:"nodes"` // in the syntax of --nodes
	Count    int    `json:"count"` // number of nodes
	Inferred bool   `json:"inferred"`
	Size     string `json:"size,omitempty"` // number of admissible scenarios, as text
	// Open names the bounds that verification chooses, as in "EOT,EFF". Their values here are those of
	// the failure-free run.
	Open string `json:"open,omitempty"`
}

// maxCountedEOT is the largest EOT for which scenarios are counted at each keystroke.
const mostTimes = 200

// check analyzes and highlights a program without running it.
func (*Engine) check(ctx context.Context, a Asked, _ Tell) (Checked, error) {
	c := Checked{Findings: []Finding{}, Files: []string{a.Main}}
	if text, found := a.text(a.Show); found {
		c.Colours = colours(text)
	}
	files := a.fileSystem()
	program, err := a.loadFrom(ctx, files)
	var wrong *molly.LoadError
	switch {
	case errors.As(err, &wrong):
		c.Findings = a.findings(wrong.Diagnostics)
		for _, name := range files.opened {
			if _, found := a.text(name); found && name != a.Main && path.Ext(name) != "" {
				c.Files = append(c.Files, name)
			}
		}
		return c, nil
	case err != nil:
		return c, err
	}
	c.Sound, c.Files, c.Roles = true, nil, formatRoles(program)
	for _, s := range program.Sources() {
		c.Files = append(c.Files, s.Name)
	}
	c.Findings = a.findings(program.Findings())
	c.StatesDelay = program.Stated().Delay != nil
	var q *molly.Question
	resized, o, err := a.configured(ctx, program)
	if err == nil {
		q, err = resized.ChooseForRun(ctx, o, 0)
	}
	if err != nil {
		c.Problem = failed(err).Message
		c.Setting = partialSetting(program, a.Settings)
		return c, nil
	}
	c.Setting = settingOf(q.Setting)
	_, err = resized.UnlistedSetting(o.Settings())
	c.Setting.Open = openBounds(err)
	if c.Setting.Open == "" && q.Spec.EOT <= mostTimes && !q.Datalog().Unlisted() {
		if n := q.Spec.CountBriefly(q.Nodes); n != nil {
			c.Setting.Size = numeral.CountBig(n, "admissible scenario")
		}
	}
	return c, nil
}

// settingOf converts a setting for the page, without its Size.
func settingOf(s dedalus.Setting) *Setting {
	return &Setting{Bounds: s.Spec.Bounds(), Nodes: failure.QuoteNodes(s.Nodes), Count: len(s.Nodes), Inferred: s.Inferred}
}

// openBounds returns [Setting.Open] for the error of [dedalus.Program.UnlistedSetting].
func openBounds(err error) string {
	if missing, open := errors.AsType[*dedalus.MissingError](err); open {
		return strings.Join(missing.Missing, ",")
	}
	return ""
}

// partialSetting returns the known part of a setting that is invalid or incomplete.
func partialSetting(p *molly.Program, given Settings) *Setting {
	valid := maps.Clone(given)
	maps.DeleteFunc(valid, func(key, value string) bool {
		_, err := Settings{key: value}.options()
		return err != nil
	})
	o, _ := valid.options()                   // each setting is parsed on its own
	s, err := p.UnlistedSetting(o.Settings()) // s is partially filled on error
	setting := settingOf(s)
	setting.Open = openBounds(err)
	return setting
}
