package main

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly"
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/intlist"
	"molly/internal/front/cli"
	"molly/internal/front/grid"
	"molly/internal/spec/roles"
)

// tableFlags are the settings of verify and prove that have several values. Such a list replaces a single value
// of the same setting, so that it can be appended to any command.
type tableFlags struct {
	registered bool
	axes       grid.Axes // except for the constants
}

// register adds --sizes, and lets --delay and --skew take lists.
func (f *tableFlags) register(c *cobra.Command) {
	f.registered = true
	flags := c.Flags()
	flags.Func("sizes", "check each of these numbers of nodes in a role: `ROLE=3,5,7` or ROLE=3..7", f.setSizes)
	for _, kind := range []grid.Kind{grid.Delay, grid.Skew} {
		flag := flags.Lookup(string(kind))
		flag.Value = &listValue{flag.Value, kind, f}
		flag.Usage += "; a range such as 0..2 gives a table"
	}
	flags.Lookup("define").Usage += "; a range such as K=0..4 gives a table"
}

func (f *tableFlags) has(kind grid.Kind) bool {
	return slices.ContainsFunc(f.axes, func(a grid.Axis) bool { return a.Kind == kind })
}

func (f *tableFlags) setSizes(value string) error {
	if f.has(grid.Size) {
		return errors.New("only one role can have several sizes; set the others with --role")
	}
	sizes, err := roles.ParseSizes(value)
	f.axes = append(f.axes, grid.Axis{Kind: grid.Size, Name: sizes.Role, Values: sizes.Counts})
	return err
}

// listValue extends the flag for an integer to lists.
type listValue struct {
	pflag.Value
	kind  grid.Kind
	flags *tableFlags
}

// Set implements pflag.Value.
func (v *listValue) Set(text string) error {
	if !intlist.Is(text) {
		return v.Value.Set(text)
	}
	if v.flags.has(v.kind) {
		return errors.New("the flag already has a range")
	}
	values, err := intlist.Parse(text, "an integer")
	v.flags.axes = append(v.flags.axes, grid.Axis{Kind: v.kind, Values: values})
	return err
}

// tableRequest is a program, with the settings that vary.
type tableRequest struct {
	program *molly.Program
	axes    grid.Axes
}

// singleFlags are those that apply to one problem.
var singleFlags = []string{"all", "against", "draw", "report", "trace", "debug", "look-further"}

// request returns nil if every setting has one value.
func (f *tableFlags) request(t *tool, c *cobra.Command, s sources, files []string) (*tableRequest, error) {
	if !f.registered {
		return nil, nil
	}
	r, err := f.load(t, s, files)
	if err != nil {
		return nil, err
	}
	single := slices.IndexFunc(singleFlags, c.Flags().Changed)
	switch format := t.Output.Format; {
	case r == nil && format == cli.LaTeX:
		return nil, usageError("--format latex needs a table: give a range, as in -D K=0..4, --skew 0..2 or --sizes server=3,5")
	case r == nil:
		t.suggestsRanges = single < 0 && format == cli.Text
		return nil, nil
	case single >= 0:
		return nil, usageError("several values for %s cannot be combined with --%s; select one", r.axes[0].Flag(), singleFlags[single])
	case format == cli.SARIF, format == cli.GitHub:
		return nil, usageError("several values for %s give a table, which has only the formats text, json and latex", r.axes[0].Flag())
	}
	if err := r.axes.Check(); err != nil {
		return nil, usageError("%v", err)
	}
	return r, nil
}

// load reads the program if a setting may have several values. Only the type of a constant tells whether a value
// such as 1,2 is a list or a string.
func (f *tableFlags) load(t *tool, s sources, files []string) (*tableRequest, error) {
	lists := slices.DeleteFunc(slices.Clone(s.define), func(definition string) bool { return !isList(definition) })
	if len(lists) == 0 && f.axes == nil {
		return nil, nil
	}
	program, err := t.loadWithout(s, lists, files)
	if err != nil {
		return nil, err
	}
	integers := slices.DeleteFunc(slices.Clone(lists), func(list string) bool { return !isInteger(program, definedName(list)) })
	if len(integers) == 0 && f.axes == nil {
		return nil, nil
	}
	if len(integers) < len(lists) {
		if program, err = t.loadWithout(s, integers, files); err != nil {
			return nil, err
		}
	}
	axes, err := constantAxes(integers)
	return &tableRequest{program, append(axes, f.axes...)}, err
}

// loadWithout loads a program without any definition of some constants. Standard input can then be read again.
func (t *tool) loadWithout(s sources, lists, files []string) (*molly.Program, error) {
	var read bytes.Buffer
	stdin := t.Stdin
	t.Stdin = io.TeeReader(stdin, &read)
	defer func() { t.Stdin = stdin }()
	s.define = slices.DeleteFunc(slices.Clone(s.define), func(definition string) bool {
		return slices.ContainsFunc(lists, func(list string) bool { return definedName(list) == definedName(definition) })
	})
	program, err := t.load(s, files)
	if read.Len() > 0 {
		stdin = &read
	}
	return program, err
}

func constantAxes(lists []string) (axes grid.Axes, _ error) {
	for _, definition := range lists {
		name, text, _ := strings.Cut(definition, "=")
		values, err := intlist.Parse(text, "an integer")
		if err != nil {
			return nil, usageError("-D %s: %v", quote(definition), err)
		}
		if slices.ContainsFunc(axes, func(a grid.Axis) bool { return a.Name == name }) {
			return nil, usageError("-D %s: %s already has a range", quote(definition), name)
		}
		axes = append(axes, grid.Axis{Kind: grid.Constant, Name: name, Values: values})
	}
	return axes, nil
}

func definedName(definition string) string {
	name, _, _ := strings.Cut(definition, "=")
	return name
}

// isList reports whether a definition would list several values, if its constant is an integer.
func isList(definition string) bool {
	_, value, _ := strings.Cut(definition, "=")
	flag, _ := dedalus.DefinitionFlag(definition)
	return intlist.Is(value) && flag == "-D"
}

func isInteger(p *molly.Program, name string) bool {
	return slices.ContainsFunc(p.Constants(), func(k dedalus.Constant) bool {
		return k.Name == name && k.Value.Type() == datalog.Integer
	})
}

// rangeHint returns a further line for the errors of a program, if a range in -D can be their cause.
func rangeHint(s sources, found dedalus.Diagnostics) string {
	// An undeclared constant has no position.
	isInvalidValue := func(d dedalus.Diagnostic) bool { return d.Code == "const" && d.Pos.IsValid() }
	if slices.ContainsFunc(s.define, isList) && slices.ContainsFunc(found.Errors(), isInvalidValue) {
		return "\nOnly verify and prove accept a range or a list in -D"
	}
	return ""
}
