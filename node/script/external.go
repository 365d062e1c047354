package script

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/node"
)

// This file has the statements that inject external events.

// externalStatements parses the statements that consist of one external event.
var externalStatements = map[string]func(s *node.System, rest string) (node.Action, error){
	"command": command, "set": set, "restart": restart,
	"crash": func(s *node.System, rest string) (node.Action, error) { return nodeAction(s, node.Crash, rest) },
	"cut":   func(s *node.System, rest string) (node.Action, error) { return link(s, node.Cut, rest, "cut FROM TO") },
	"heal": func(s *node.System, rest string) (node.Action, error) {
		return link(s, node.Heal, rest, "heal FROM TO")
	},
}

// Outside parses a statement that consists of one external event: command, crash, restart, set,
// cut, or heal with a link.
func Outside(s *node.System, text string) (node.Action, error) {
	verb, rest, _ := strings.Cut(statement(text), " ")
	read, ok := externalStatements[verb]
	if !ok {
		return node.Action{}, fmt.Errorf("unknown external event %q; expected one of %s", verb, strings.Join(slices.Sorted(maps.Keys(externalStatements)), ", "))
	}
	return read(s, strings.TrimSpace(rest))
}

// externalStatement returns the implementation of such a statement.
func externalStatement(verb string) func(r *Runner, _ context.Context, rest string) error {
	return func(r *Runner, _ context.Context, rest string) error {
		a, err := externalStatements[verb](r.Session.System, rest)
		if err != nil {
			return err
		}
		return r.act(a)
	}
}

func command(s *node.System, rest string) (a node.Action, err error) {
	list, err := splitFields(rest, "command NODE TYPE [JSON]", 2, 3)
	if err != nil {
		return a, err
	}
	a = node.Action{Kind: node.Command, Type: list[1]}
	if a.Node, err = s.Index(list[0]); err != nil {
		return a, err
	}
	if len(list) == 3 {
		a.Body, err = body(list[2])
	}
	return a, err
}

func nodeAction(s *node.System, kind node.Kind, name string) (node.Action, error) {
	i, err := s.Index(name)
	return node.Action{Kind: kind, Node: i}, err
}

func restart(s *node.System, rest string) (a node.Action, err error) {
	list, err := splitFields(rest, "restart NODE [lost]", 1, 2)
	if err != nil {
		return a, err
	}
	if len(list) == 2 && list[1] != "lost" {
		return a, fmt.Errorf("usage: restart NODE [lost]")
	}
	a, err = nodeAction(s, node.Restart, list[0])
	a.Lost = len(list) == 2
	return a, err
}

func set(s *node.System, rest string) (a node.Action, err error) {
	list, err := splitFields(rest, "set NODE JSON", 2, 2)
	if err != nil {
		return a, err
	}
	if a, err = nodeAction(s, node.SetState, list[0]); err != nil {
		return a, err
	}
	a.Body, err = body(list[1])
	return a, err
}

func link(s *node.System, kind node.Kind, rest, usage string) (a node.Action, err error) {
	list := strings.Fields(rest)
	if len(list) != 2 {
		return a, fmt.Errorf("usage: %s", usage)
	}
	a.Kind = kind
	if a.Node, err = s.Index(list[0]); err != nil {
		return a, err
	}
	a.To, err = s.Index(list[1])
	return a, err
}

func (r *Runner) heal(ctx context.Context, rest string) error {
	if rest != "" {
		return externalStatement("heal")(r, ctx, rest)
	}
	return r.links(r.Session.Heal)
}

// links runs a change to several links and reports the resulting events.
func (r *Runner) links(do func() error) error {
	begin := len(r.Session.World.Events())
	err := do()
	for _, e := range r.Session.World.Events()[begin:] {
		r.report(e)
	}
	return err
}

func (r *Runner) partition(_ context.Context, rest string) error {
	left, right, ok := strings.Cut(rest, "/")
	if !ok {
		return fmt.Errorf("usage: partition NODE… / NODE…")
	}
	side := map[int]int{}
	for k, names := range []string{left, right} {
		for name := range strings.FieldsSeq(names) {
			i, err := r.node(name)
			if err != nil {
				return err
			}
			if other, ok := side[i]; ok && other != k {
				return fmt.Errorf("%s is on both sides", name)
			}
			side[i] = k
		}
	}
	return r.links(func() error {
		return r.Session.Cut(func(a, b int) bool {
			x, one := side[a]
			y, other := side[b]
			return one && other && x != y
		})
	})
}

func (r *Runner) stabilize(_ context.Context, rest string) error {
	if rest != "" || !r.Session.World.HasLiveness() {
		return errors.New("stabilize takes no arguments and requires --eventually")
	}
	return r.act(node.Action{Kind: node.Stabilize})
}
