package flagvalue

import (
	"errors"
	"strconv"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/setting"
)

// Setting holds the flags of the failure model. They override the program's directive.
type Setting struct {
	EOT, EFF, Crashes Number
	Nodes             Nodes
	Wider
}

// Wider holds the flags for faults other than loss and crashes, and for restricting faults.
type Wider struct {
	values map[string]optional // by field
	twice  YesNo
	async  network
}

// optional is the value of a flag that can be absent.
type optional interface {
	pflag.Value
	given() (value any, ok bool)
}

// Register adds all flags.
func (s *Setting) Register(c *cobra.Command) {
	f := c.Flags()
	for i, value := range []*Number{&s.EOT, &s.EFF, &s.Crashes} {
		bound := setting.Bounds[i]
		f.VarP(value, bound.Flag(), []string{"t", "f", "c"}[i], bound.Usage)
		Complete(c, bound.Flag())
	}
	f.VarP(&s.Nodes, "nodes", "N", "node names")
	Complete(c, "nodes")
	s.Wider.Register(c)
}

// Register adds the flags. It omits --twice if the command already has that flag; see
// [Wider.Twice].
func (w *Wider) Register(c *cobra.Command) {
	w.values = map[string]optional{}
	for _, s := range setting.Wider {
		value, words := w.newValue(s)
		w.values[s.Field] = value
		if s.Key == "twice" && c.Flags().Lookup(s.Flag()) != nil {
			continue
		}
		c.Flags().Var(value, s.Flag(), s.Usage)
		if words != nil {
			c.Flags().Lookup(s.Flag()).NoOptDefVal = "yes"
		}
		Complete(c, s.Flag(), words...)
	}
}

// newValue also returns the words that the value can be, if it is not a number or a list.
func (w *Wider) newValue(s setting.Setting) (optional, []string) {
	switch {
	case s.Key == "twice":
		return &w.twice, []string{"yes", "no"}
	case s.Kind == setting.YesNo:
		return new(YesNo), []string{"yes", "no"}
	case s.Kind == setting.Network:
		return &w.async, []string{"yes", "no", "reliable"}
	case s.Any:
		return new(limit), nil
	case s.Kind == setting.Links:
		return &Text[failure.Links]{parse: failure.ParseLinks, word: "a->b,b->*"}, nil
	case s.Kind == setting.Nodes:
		return &Text[failure.NodeSet]{parse: failure.ParseNodeSet, word: "a,b"}, nil
	}
	return new(Number), nil
}

// Twice enables or disables duplication, for commands that define their own --twice.
func (w *Wider) Twice(yes bool) { w.twice = YesNo{yes, true} }

// Settings returns the values of the flags that were set.
func (s *Setting) Settings() dedalus.Settings {
	given := s.Wider.Settings()
	given.EOT, given.EFF, given.Crashes, given.Nodes = s.EOT.OrNil(), s.EFF.OrNil(), s.Crashes.OrNil(), s.Nodes.List
	return given
}

// Settings returns the values of the flags that were set.
func (w *Wider) Settings() dedalus.Settings {
	settings := dedalus.Settings{Twice: w.twice.OrNil(), Reliable: w.async.reliable}
	for field, flag := range w.values {
		if value, ok := flag.given(); ok {
			setting.Set(&settings, field, value)
		}
	}
	return settings
}

func (n *Number) given() (any, bool) { return n.Value, n.Given }

// limit is a number, or the word any.
type limit struct{ Number }

// Set implements pflag.Value.
func (l *limit) Set(text string) error {
	if text == "any" {
		text = strconv.Itoa(failure.Unlimited)
	} else if _, err := strconv.Atoi(text); err != nil {
		return errors.New("expected an integer or any")
	}
	if l.Number.Set(text) != nil {
		return errors.New("already set to " + l.String())
	}
	return nil
}

// String implements pflag.Value.
func (l *limit) String() string {
	if l.Value == failure.Unlimited {
		return "any"
	}
	return l.Number.String()
}

// YesNo is an optional boolean. A flag without a value means yes.
type YesNo struct{ Value, Given bool }

func (y *YesNo) given() (any, bool) { return y.Value, y.Given }

// Set implements pflag.Value.
func (y *YesNo) Set(text string) error {
	switch text {
	case "yes", "true":
		y.Value = true
	case "no", "false":
		y.Value = false
	default:
		return errors.New("expected yes or no")
	}
	y.Given = true
	return nil
}

// String implements pflag.Value.
func (y *YesNo) String() string {
	switch {
	case !y.Given:
		return ""
	case y.Value:
		return "yes"
	}
	return "no"
}

// Type implements pflag.Value.
func (y *YesNo) Type() string { return "yes|no" }

// OrNil returns the value, or nil if it was not set.
func (y *YesNo) OrNil() *bool {
	if !y.Given {
		return nil
	}
	return &y.Value
}

// network is the value of --async.
type network struct {
	YesNo
	reliable *bool
}

// Set implements pflag.Value.
func (n *network) Set(text string) error {
	n.reliable = nil
	if text == "reliable" {
		n.reliable, text = new(true), "yes"
	}
	if n.YesNo.Set(text) != nil {
		return errors.New("expected yes, no or reliable")
	}
	return nil
}

// String implements pflag.Value.
func (n *network) String() string {
	if n.reliable != nil {
		return "reliable"
	}
	return n.YesNo.String()
}

// Type implements pflag.Value.
func (n *network) Type() string { return "yes|no|reliable" }

// Text is an optional string value with a parser.
type Text[T ~string] struct {
	value T
	set   bool
	parse func(string) (T, error)
	word  string // an example value, for the help
}

// Set implements pflag.Value.
func (t *Text[T]) Set(text string) error {
	v, err := t.parse(text)
	if err == nil {
		t.value, t.set = v, true
	}
	return err
}

// String implements pflag.Value.
func (t *Text[T]) String() string { return string(t.value) }

// Type implements pflag.Value.
func (t *Text[T]) Type() string { return t.word }

func (t *Text[T]) given() (any, bool) { return t.value, t.set }
