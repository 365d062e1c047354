package dedalus

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/node"
)

// pack converts the tuples of one step to message bodies. A part travels in the body of each header
// that it matches, or alone if there is none.
func (t *target) pack(sent []eval.Message) (list []node.Message) {
	var parts, others []eval.Message
	for _, m := range sent {
		if t.program.PartOf(m.Relation) != nil {
			m.Sent = 0 // equal messages of different steps must not distinguish states
			parts = append(parts, m)
		} else {
			others = append(others, m)
		}
	}
	for _, m := range sent {
		to := slices.Index(t.nodes, m.To.Text())
		enclosed := t.program.PartOf(m.Relation) != nil &&
			slices.ContainsFunc(others, func(header eval.Message) bool { return t.carries(header, m) })
		if to < 0 || m.To.Type() != datalog.Text || enclosed {
			continue
		}
		body := Tuple{Args: m.Args, rule: m.Rule, envelope: m.Envelope}
		for _, part := range parts {
			if t.carries(m, part) {
				body.parts = append(body.parts, part)
			}
		}
		list = append(list, node.Message{To: to, Type: t.messageType(m.Relation), Body: body})
	}
	return list
}

func (t *target) carries(header, part eval.Message) bool {
	p := t.program
	d := p.PartOf(part.Relation)
	return d != nil && p.SourceName(header.Relation) == p.SourceName(d.Header) && d.Matches(header.Args, part.Args)
}

// contains reports whether a message has a tuple that matches a pattern, as its body or as a part.
func (t *target) contains(it *node.Item, pattern datalog.Fact) bool {
	body, ok := it.Body.(Tuple)
	has := func(relation string, args, envelope []datalog.Value) bool {
		tuple := datalog.Fact{Relation: pattern.Relation, Args: slices.Concat(args, envelope)}
		known := pattern // an edited message has no envelope
		known.Args = pattern.Args[:min(len(pattern.Args), len(tuple.Args))]
		return relation == t.messageType(pattern.Relation) && matches(known, tuple)
	}
	return ok && (has(it.Type, body.Args, body.envelope) || slices.ContainsFunc(body.parts, func(part eval.Message) bool {
		return has(t.messageType(part.Relation), part.Args, part.Envelope)
	}))
}
