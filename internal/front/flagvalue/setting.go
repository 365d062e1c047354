package flagvalue

import (
	"errors"

	"github.com/spf13/cobra"

	"molly/dedalus"
	"molly/failure"
)

// Setting holds the flags of the failure model. They override the program's directive.
type Setting struct {
	EOT, EFF, Crashes Number
	Nodes             Nodes
	Wider
}

// Wider holds the flags for faults other than loss and crashes, and for restricting faults.
type Wider struct {
	delay, restarts, faults, until, pauses, skew Number
	noLoss, twice, fifo                          YesNo
	async                                        network
	lossy                                        Text[failure.Links]
	crashable, pausable                          Text[failure.NodeSet]
}

// Register adds all flags.
func (s *Setting) Register(c *cobra.Command) {
	f := c.Flags()
	f.VarP(&s.EOT, "eot", "t", "end of time: the number of rounds in a run (alias --EOT)")
	f.VarP(&s.EFF, "eff", "f",
		"end of finite failures: the first round without message loss (alias --EFF)")
	f.VarP(&s.Crashes, "crashes", "c", "maximum number of crashes")
	f.VarP(&s.Nodes, "nodes", "N", "node names")
	for _, flag := range []string{"eot", "eff", "crashes", "nodes"} {
		Complete(c, flag)
	}
	s.Wider.Register(c)
}

// Register adds the flags. It omits --twice if the command already has that flag; see
// [Wider.Twice].
func (w *Wider) Register(c *cobra.Command) {
	f := c.Flags()
	f.Var(&w.delay, "delay", "delay messages by at most `N` rounds")
	w.noLoss.register(c, "no-loss", "disable message loss except by crashes; use with --delay")
	if f.Lookup("twice") == nil {
		w.twice.register(c, "twice", "allow message duplication")
	}
	w.fifo.register(c, "fifo", "deliver messages in FIFO order on each link")
	f.Var(&w.async, "async", "lose, delay, reorder and duplicate single messages without bounds; reliable only delays and reorders them")
	f.Lookup("async").NoOptDefVal = "yes"
	Complete(c, "async", "yes", "no", "reliable")
	f.Var(&w.restarts, "restarts", "restart after at most `N` crashes")
	f.Var(&w.faults, "faults", "inject at most `N` faults in total (0: no limit)")
	w.lossy.parse, w.lossy.word = failure.ParseLinks, "a->b,b->*"
	f.Var(&w.lossy, "lossy", "restrict loss, delay and duplication to these links")
	w.crashable.parse, w.crashable.word = failure.ParseNodeSet, "a,b"
	f.Var(&w.crashable, "crashable", "restrict crashes and outages to these nodes")
	f.Var(&w.until, "crash-until", "last round in which a node can crash (0: EOT)")
	f.Var(&w.pauses, "pauses", "pause nodes at most `N` times")
	w.pausable.parse, w.pausable.word = failure.ParseNodeSet, "a,b"
	f.Var(&w.pausable, "pausable", "restrict pauses to these nodes")
	f.Var(&w.skew, "skew", "let localtime run at most `N` ticks ahead of now")
	for _, flag := range []string{"delay", "restarts", "faults", "lossy", "crashable", "crash-until", "pauses", "pausable", "skew"} {
		Complete(c, flag)
	}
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
	return dedalus.Settings{
		Delay: w.delay.OrNil(), Restarts: w.restarts.OrNil(), MaxFaults: w.faults.OrNil(), CrashUntil: w.until.OrNil(),
		NoLoss: w.noLoss.OrNil(), Twice: w.twice.OrNil(), FIFO: w.fifo.OrNil(),
		Lossy: w.lossy.OrNil(), Crashable: w.crashable.OrNil(),
		Pauses: w.pauses.OrNil(), Pausable: w.pausable.OrNil(), Skew: w.skew.OrNil(),
		Async: w.async.OrNil(), Reliable: w.async.reliable,
	}
}

// YesNo is an optional boolean. A flag without a value means yes.
type YesNo struct{ Value, Given bool }

func (y *YesNo) register(c *cobra.Command, name, usage string) {
	c.Flags().Var(y, name, usage)
	c.Flags().Lookup(name).NoOptDefVal = "yes"
	Complete(c, name, "yes", "no")
}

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
	given bool
	parse func(string) (T, error)
	word  string // an example value, for the help
}

// Set implements pflag.Value.
func (t *Text[T]) Set(text string) error {
	v, err := t.parse(text)
	if err == nil {
		t.value, t.given = v, true
	}
	return err
}

// String implements pflag.Value.
func (t *Text[T]) String() string { return string(t.value) }

// Type implements pflag.Value.
func (t *Text[T]) Type() string { return t.word }

// OrNil returns the value, or nil if it was not set.
func (t *Text[T]) OrNil() *T {
	if !t.given {
		return nil
	}
	return &t.value
}
