package verify

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// The warnings of a complete search are exact, so every strategy reports the same ones: a message is
// misdirected in some admissible run, and a node is silent in all of them.

// warn records the warnings of the symbolic evaluation, if there is one. If a limit ends its
// queries, it records those that are known to be true.
func (s *search) warn() {
	var l *eval.Lineage
	var c *circuit.Circuit
	switch {
	case s.space != nil:
		l, c = &s.space.Lineage, s.space.Circuit
	case s.incumbent.circuit != nil: // the evaluation ended at an early violation
		l, c = s.rounds.lineage, s.incumbent.circuit
	default:
		return
	}
	messages, conditions := l.Misdirected(), l.Misdirections()
	unsent, _ := impossible(s, c, messages, func(m eval.Misdirected) []circuit.Lit { return conditions[m] })
	messages = slices.DeleteFunc(messages, func(m eval.Misdirected) bool { return slices.Contains(unsent, m) })
	s.verdict.Warnings = misdirected(l.Program(), messages)
	if s.space == nil {
		return
	}
	if silent, decided := impossible(s, c, s.world.free.Silent(), l.Exchanges); decided {
		s.warnSilent(silent)
	}
}

// impossible returns the keys for which no admissible scenario satisfies one of the conditions. If
// a limit ends a query, it also returns those that are undecided.
func impossible[K comparable](s *search, c *circuit.Circuit, keys []K, conditions func(K) []circuit.Lit) (_ []K, decided bool) {
	keys = slices.Clone(keys)
	for {
		var all []circuit.Lit
		for _, k := range keys {
			all = append(all, conditions(k)...)
		}
		if len(all) == 0 {
			return keys, true
		}
		w := s.options.witness(s.ctx, c, c.Or(all...), false)
		if !w.found {
			return keys, w.err == nil
		}
		values := c.Evaluate(w.scenario)
		keys = slices.DeleteFunc(keys, func(k K) bool { return slices.ContainsFunc(conditions(k), values.Holds) })
	}
}

func (s *search) warnSilent(nodes []string) {
	if s.options.Spec.EOT == 1 {
		return // messages sent at EOT are never delivered, so none are sent
	}
	// Every node of a program without messages is silent by design.
	sends := slices.ContainsFunc(s.world.program.Rules, func(r datalog.Rule) bool { return r.Timing == datalog.Asynchronous })
	for _, n := range nodes {
		s.verdict.Warnings = append(s.verdict.Warnings, Warning{
			Code: "silent-node", Node: n, Harmless: !sends,
			Text: fmt.Sprintf("node %q neither sends nor receives: no message from or to it can arrive by time %d (EOT)",
				n, s.options.Spec.EOT),
		})
	}
}

// Misdirected warns about a message whose sender or receiver is not a node.
func Misdirected(p *datalog.Program, m eval.Misdirected) Warning {
	r := &p.Rules[m.Rule]
	return Warning{
		Code: "no-node", Pos: r.Pos,
		Text: fmt.Sprintf("a message %s from %v to %v never arrives: sender or receiver is not a node",
			p.SourceName(r.Head.Relation), m.From, m.To),
	}
}

func misdirected(p *datalog.Program, messages []eval.Misdirected) (list []Warning) {
	for _, m := range messages {
		w := Misdirected(p, m)
		isRepeated := func(other Warning) bool { return other.Pos == w.Pos && other.Text == w.Text }
		if !slices.ContainsFunc(list, isRepeated) { // a rewriting can repeat a rule
			list = append(list, w)
		}
	}
	return list
}
