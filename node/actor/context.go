package actor

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"

	"molly/node"
)

// Context gives an actor access to the system during one step.
type Context struct {
	n      *actor
	effect node.Effect
	random *rand.Rand
}

// Rand returns the random source of the step. It varies between fuzz runs and replays exactly.
// An exhaustive search does not enumerate its values.
func (c *Context) Rand() *rand.Rand {
	if c.random == nil {
		c.random = rand.New(rand.NewPCG(c.n.seed, 0))
		c.effect.Warnings = append(c.effect.Warnings, node.SampledWarning)
	}
	return c.random
}

// Name returns the name of the node.
func (c *Context) Name() string { return c.n.name }

// Nodes returns the names of all nodes, in order. The caller must not modify the slice.
func (c *Context) Nodes() []string { return c.n.system.config.Nodes }

// Content unmarshals the node's start argument (Config.Content) into value, if there is one.
func (c *Context) Content(value any) {
	if c.n.content == nil {
		return
	}
	if err := json.Unmarshal(c.n.content, value); err != nil {
		panic(fmt.Sprintf("the content of the start of %s does not fit %T: %v", c.n.name, value, err))
	}
}

// Send sends a message, whose type must be in Config.Messages.
func (c *Context) Send(to string, message any) {
	i, ok := c.n.system.number[to]
	if !ok {
		panic(fmt.Sprintf("a message to %s: there is no such node; there are %s", to, strings.Join(c.Nodes(), ", ")))
	}
	kind, ok := c.n.system.messages.of(message)
	if !ok {
		hint := ""
		if t := reflect.TypeOf(message); t != nil && t.Kind() == reflect.Pointer {
			hint = "; send the struct, not a pointer to it"
		}
		panic(fmt.Sprintf("a message of type %T, which is not in Config.Messages%s", message, hint))
	}
	b := &body{kind: kind, mask: c.n.system.config.Mask}
	if kind.plain {
		b.value = kind.copy(message)
	} else {
		text, err := json.Marshal(message)
		if err != nil {
			panic(fmt.Sprintf("a message that cannot be written as JSON: %v", err))
		}
		b.text = text
		c.effect.Warnings = append(c.effect.Warnings, kind.unsent...)
	}
	c.effect.Send = append(c.effect.Send, node.Message{To: i, Type: kind.name, Body: b})
}

// Set sets the named timer. A timer that is already pending is unchanged.
func (c *Context) Set(timer string) {
	c.effect.Set = append(c.effect.Set, node.Timer{Type: timer, Key: node.Key{Bytes: 1, Masked: 1}})
}

// Clear cancels the named timer, if it is pending.
func (c *Context) Clear(timer string) { c.effect.Clear = append(c.effect.Clear, timer) }

// Note attaches a human-readable note to the step.
func (c *Context) Note(format string, args ...any) {
	c.effect.Notes = append(c.effect.Notes, fmt.Sprintf(format, args...))
}
