package conform

import (
	"fmt"
	"slices"
	"sync"

	"molly/dedalus/datalog"
	"molly/internal/base/nearest"
	"molly/internal/code/conform/mapping"
	"molly/internal/runs/machine"
	"molly/node"
)

// A field or type that an execution lacks may be misspelled, or merely optional. It counts as
// misspelled if a similar name makes a mismatch disappear.

// unknownName is a name in a rule that the execution has not had so far.
type unknownName struct {
	mapping.Name
	near    string // a similar name that the code has and the rule's source does not use, or ""
	problem string
}

// unknownNames returns those of the i-th rule.
func (o *oracle) unknownNames(i int) (list []unknownName) {
	r := o.rules[i]
	for k, name := range r.Names {
		var found []string
		noun := []string{"state", "message", "timer", "command", "clock"}[r.Source]
		problem := fmt.Sprintf("no %s has the field %q", noun, name.Text)
		switch {
		case name.Type && !slices.Contains(o.types[r.Source], name.Text):
			found, problem = slices.Clone(o.types[r.Source]), fmt.Sprintf("no %s has the type %q", noun, name.Text)
		case o.usage[i].Missed(k):
			found = r.Siblings(o.columns(nil, o.missedIn[i].datum, &mapping.Parser{}), k)
		default:
			continue
		}
		slices.Sort(found)
		found = slices.Compact(found)
		unused := slices.DeleteFunc(slices.Clone(found), func(text string) bool { return name.Type && o.readsType(text) })
		near := nearest.Similar(name.Text, unused)
		if near != "" {
			found = []string{near}
		}
		list = append(list, unknownName{name, near, problem + nearest.Hint(name.Text, found)})
	}
	return list
}

func (c *checker) readsType(kind string) bool {
	return slices.ContainsFunc(c.rules, func(r *mapping.Rule) bool { return r.Type == kind })
}

func (u unknownName) error() error { return fmt.Errorf("%s: %s", u.Pos, u.problem) }

// misspelling returns an error if a misspelled name has caused the mismatch at the end of a history.
func (o *oracle) misspelling(h *history, blamed datalog.RelID) error {
	var suspects []unknownName
	for i, r := range o.rules {
		for _, u := range o.unknownNames(i) {
			if u.near != "" {
				suspects = append(suspects, u)
			} else if !u.Type && !u.Optional && len(h.events) == 1 && r.Relation == blamed {
				return u.error()
			}
		}
	}
	for _, u := range suspects {
		if o.explainedWith(h, u) {
			return u.error()
		}
	}
	if len(suspects) > 1 && o.explainedWith(h, suspects...) {
		return suspects[0].error()
	}
	return nil
}

// explainedWith checks a history again, with some names replaced by their suggestions.
func (o *oracle) explainedWith(h *history, names ...unknownName) bool {
	respell := map[datalog.Position]string{}
	for _, u := range names {
		respell[u.Pos] = u.near
	}
	rules, _ := mapping.Compile(o.source, respell) // only names differ from the first compilation
	again := o.newWorker(rules, &sync.Map{}).newHistory(h.node)
	again.ctx = h.ctx
	for _, old := range h.events {
		state, err := again.record(old.state.datum)
		if err != nil || again.add(old.event, state, func(*record) {}) != nil || again.explain() != nil {
			return false
		}
	}
	return true
}

// typo returns an error for a state field that differs from the code's only in case or by one letter.
func (o *oracle) typo() error {
	for i := range o.rules {
		for _, u := range o.unknownNames(i) {
			if o.kinds[i] == machine.StateKind && nearest.Typo(u.Text, []string{u.near}) != "" {
				return u.error()
			}
		}
	}
	return nil
}

// missingNames returns a line of a violation for each rule that has yielded nothing for lack of a field
// or a type. A type may just not have occurred yet, so it is suspect only if the mapping ignores the type
// of the event that has failed.
func (o *oracle) missingNames(e *node.Event) (text string) {
	ignored := e.Item != nil && !o.readsType(e.Item.Type)
	for i, r := range o.rules {
		for _, u := range o.unknownNames(i) {
			suspect := !u.Type || (ignored && slices.Contains(o.types[r.Source], e.Item.Type))
			if suspect && !u.Optional && !o.usage[i].Yielded {
				text += row("note", fmt.Sprintf("%s: so far, %s", u.Pos.Short(), u.problem))
				break
			}
		}
	}
	return text
}
