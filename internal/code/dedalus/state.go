package dedalus

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"fmt"
	"slices"
	"strconv"

	"molly/dedalus/datalog"
	"molly/eval"
)

// relations maps relation names to tuples.
type relations map[string][]json.RawMessage

// state is the JSON form of a node's state.
type state struct {
	Time  int       `json:"time"`            // of the last step; 0 before the first
	Holds relations `json:"holds,omitempty"` // at the last step
	Inbox relations `json:"inbox,omitempty"` // the messages for the next step
	Next  relations `json:"next,omitempty"`  // what is kept for the next step
}

// State shows what held at the last step, what is in the inbox and what is kept for the next step.
func (n *Node) State() any {
	s := state{Time: n.Time(), Holds: n.group(n.closed, 0), Next: n.group(n.next.Facts, n.next.Time)}
	for _, m := range n.inbox {
		if s.Inbox == nil {
			s.Inbox = relations{}
		}
		name := n.target.messageType(m.Relation)
		s.Inbox[name] = append(s.Inbox[name], written(m.Args))
	}
	return s
}

// hidden lists the helpers that a node's state omits, because the rest of the state determines them.
var hidden = []datalog.Purpose{datalog.RoleHelper, datalog.DeferredHelper, datalog.LeadingHelper, datalog.ArrivedHelper}

// group groups the facts of one time, or of all times if it is 0, by relation.
func (n *Node) group(facts []datalog.Fact, time int) relations {
	r := relations{}
	for _, f := range facts {
		purpose := n.target.program.Relations[f.Relation].Purpose
		derived := slices.Contains(hidden, purpose) || (time == 0 && (purpose.OrdersQueue() || purpose == datalog.BacklogHelper))
		if (time == 0 || f.Time == time) && !derived {
			name := n.target.program.Relations[f.Relation].Name
			r[name] = append(r[name], written(f.Args))
		}
	}
	return r
}

// written is a faster json.Marshal, because the debugger and conditions encode all tuples after each step.
func written(args []datalog.Value) json.RawMessage {
	text := append(make([]byte, 0, 64), '[')
	for i, v := range args {
		if i > 0 {
			text = append(text, ',')
		}
		if v.Type() == datalog.Integer {
			text = strconv.AppendInt(text, v.Number(), 10)
		} else {
			text, _ = jsontext.AppendQuote(text, v.Text()) // it replaces invalid UTF-8
		}
	}
	var escaped bytes.Buffer
	json.HTMLEscape(&escaped, append(text, ']'))
	return escaped.Bytes()
}

// SetState replaces the state for the next step and the inbox. The last step's facts cannot change.
func (n *Node) SetState(text json.RawMessage) error {
	var s state
	if err := json.Unmarshal(text, &s); err != nil {
		return err
	}
	if s.Time != n.Time() {
		return fmt.Errorf("cannot change the time from %d to %d", n.Time(), s.Time)
	}
	var facts []datalog.Fact
	for _, f := range n.next.Facts {
		if f.Time != n.next.Time {
			facts = append(facts, f)
		}
	}
	err := n.each(s.Next, func(r datalog.RelID, args []datalog.Value) {
		facts = append(facts, datalog.Fact{Relation: r, Args: args, Time: n.next.Time})
	})
	if err != nil {
		return err
	}
	var inbox []eval.Message
	err = n.each(s.Inbox, func(r datalog.RelID, args []datalog.Value) {
		inbox = append(inbox, n.target.incoming(r, n.name, n.name, Tuple{Args: args, rule: -1}))
	})
	if err != nil {
		return err
	}
	n.next.Facts, n.inbox = sorted(facts), inbox
	return nil
}

// each reads tuples, which must be at this node.
func (n *Node) each(list relations, use func(r datalog.RelID, args []datalog.Value)) error {
	for i := range n.target.program.Relations {
		name := n.target.program.Relations[i].Name
		for _, text := range list[name] {
			r, args, err := n.target.tuple(name, text)
			if err != nil {
				return err
			}
			if args[0] != datalog.String(n.name) {
				return fmt.Errorf("%s belongs to another node", datalog.FormatTuple(name, args))
			}
			use(r, args)
		}
	}
	for name := range list {
		if _, ok := n.target.program.Lookup(name); !ok {
			return fmt.Errorf("the program has no relation %q", name)
		}
	}
	return nil
}

// Arities returns the number of columns of each relation, so that conditions can be validated.
func (n *Node) Arities() map[string]int {
	arities := map[string]int{}
	for _, r := range n.target.program.Relations {
		arities[r.Name] = r.Arity()
	}
	return arities
}
