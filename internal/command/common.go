package command

import (
	"github.com/spf13/pflag"

	"molly/node"
	"molly/node/predicate"
)

// Common holds the flags that apply to every target.
//
// To add one, register it in flags, record it in Settings and give it its effect in Apply.
// If its value is a command to start, mark it with [Executes].
type Common struct {
	FIFO  bool
	Never []string // conditions of package predicate
}

func (c *Common) flags() *pflag.FlagSet {
	f := &pflag.FlagSet{}
	f.BoolVar(&c.FIFO, "fifo", false, "deliver messages in FIFO order on each link")
	f.StringArrayVar(&c.Never, "never", nil,
		"report a violation if `condition` holds in any state, such as 'a.count > 3' (repeatable)")
	return f
}

// Settings returns the flags to record in a trace header.
func (c Common) Settings() (list Settings) {
	if c.FIFO {
		list = append(list, Setting{Flag: "fifo", Value: "true", Switch: true})
	}
	return list.Add("never", c.Never...)
}

// Apply configures an open target. The caller closes the target, even after an error.
func (c Common) Apply(t *Target) error {
	if c.FIFO {
		t.System.Order = node.FIFO
	}
	return predicate.NeverAll(t.System, c.Never)
}
