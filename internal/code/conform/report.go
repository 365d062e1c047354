package conform

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/code/conform/mapping"
	"molly/internal/runs/machine"
	"molly/node"
	"molly/node/trace"
)

// The ways in which the code can differ from a state of the spec.
const (
	has   = "has"
	sends = "sends"
	lacks = "lacks"
)

func fingerprint(verb string, p *datalog.Program, id datalog.RelID) string {
	return verb + " " + p.SourceName(id)
}

// difference is a tuple that the code has, sends or lacks, unlike the spec.
type difference struct {
	verb     string
	relation datalog.RelID
	tuple    *machine.Set
	text     string
}

// differences compares a vertex of a search for one event with the code.
func (s *search) differences(v *vertex) (list []difference) {
	if v == nil {
		return nil
	}
	view, _ := s.m.View(v.state) // the vertex has a distance
	add := func(verb string, waived []bool, a, b []*machine.Set) {
		for i, id := range s.spec.Observed {
			for _, tuple := range s.m.Tuples(s.m.Difference(a[i], b[i])) {
				if !waived[i] {
					text := datalog.FormatTuple(s.spec.Program.SourceName(id), tuple)
					list = append(list, difference{verb, id, s.m.SetOf(tuple), text})
				}
			}
		}
	}
	add(has, s.mayHave, s.levels[0].goal, view)
	for i, p := range s.owed {
		if !v.said.has(i) {
			list = append(list, difference{sends, p.Relation, p.Tuple, s.m.Format(p)})
		}
	}
	add(lacks, s.mayLack, view, s.levels[0].goal)
	return list
}

// closest returns the first vertex with the fewest differences, or nil if there is none.
func (s *search) closest() *vertex { return s.closestWith(func(*vertex) bool { return true }) }

func (s *search) closestWith(ok func(*vertex) bool) (best *vertex) {
	for _, v := range s.vertices {
		if (best == nil || v.distance < best.distance) && ok(v) {
			best = v
		}
	}
	return best
}

// row formats a line of a violation's text. Further lines are aligned with the first.
func row(label string, lines ...string) string {
	return fmt.Sprintf("\n  %-8s %s", label, strings.Join(lines, "\n           "))
}

// violation describes a mismatch, and returns the relation that it blames.
func (m *mismatch) violation() (*node.Violation, datalog.RelID) {
	s := m.local
	e, closest := s.levels[0].event, s.closest()
	name := s.names[e.Node]
	d := s.differences(closest)[0]
	text := fmt.Sprintf("%s takes a step that the spec cannot take: it %s %s", name, d.verb, d.text)
	if m.doubt != "" {
		text = fmt.Sprintf("unconfirmed mismatch, because %s: %s %s %s", m.doubt, name, d.verb, d.text)
	}
	text += row("event", s.describeEvent())
	text += row("code", phrase(s.differences(s.vertices[0])))
	// Steps that avoid this difference show what the spec would do instead.
	similar := s.closestWith(func(v *vertex) bool {
		return !slices.ContainsFunc(s.differences(v), func(other difference) bool { return other == d })
	})
	for _, v := range []*vertex{closest, similar} {
		if v != nil && v.parent != nil {
			text += row("closest", "the spec "+s.describePath(v)+";", "unlike it, the code "+phrase(s.differences(v)))
		}
	}
	if similar == nil {
		m.describe.Do(func() { m.whyNot = s.whyNot(d) })
		text += m.whyNot
	}
	text += s.durabilityNote(d) + s.unobservedMessages(d.relation) + s.clockNote(d.relation)
	v := &node.Violation{Fingerprint: fingerprint(d.verb, s.spec.Program, d.relation), Text: text, Nodes: []int{e.Node}}
	return v, d.relation
}

func (s *search) describeEvent() string {
	l := &s.levels[0]
	text := trace.Words(s.names, l.event)
	var tuples []string
	for _, p := range l.fresh {
		tuples = append(tuples, s.m.Format(p))
	}
	if l.time.Now != nil {
		text += fmt.Sprintf(" at time %v", s.m.Tuples(l.time.Now)[0][1])
	}
	if tuples != nil {
		text += ", observed as " + enumerate(slices.Compact(tuples))
	}
	return text
}

func enumerate(list []string) string {
	const limit = 4
	if len(list) > limit {
		return fmt.Sprintf("%s and %d more", strings.Join(list[:limit], ", "), len(list)-limit)
	}
	return strings.Join(list, ", ")
}

// phrase lists differences by verb.
func phrase(list []difference) string {
	var parts []string
	for _, verb := range []string{has, sends, lacks} {
		var tuples []string
		for _, d := range list {
			if d.verb == verb {
				tuples = append(tuples, d.text)
			}
		}
		if tuples != nil {
			parts = append(parts, verb+" "+enumerate(tuples))
		}
	}
	return strings.Join(parts, "; ")
}

func (s *search) describePath(v *vertex) string {
	var inputs []string
	for ; v.parent != nil; v = v.parent {
		if v.input != nil {
			inputs = append(inputs, s.m.Format(v.input))
		}
	}
	if inputs == nil {
		return "takes a step without input"
	}
	slices.Reverse(inputs)
	return "handles " + enumerate(inputs)
}

// whyNot explains a difference that no visited step removes.
func (s *search) whyNot(d difference) (text string) {
	p := s.spec.Program
	if d.verb != lacks {
		fallback := "no rule of the spec derives " + d.text
		if d.verb == has && s.spec.IsMessage(d.relation) {
			fallback = "no spec step receives and stores " + d.text
		}
		return cmp.Or(s.whyNotDerived(d, d.relation, d.tuple), row("why not", fallback))
	}
	for _, support := range s.m.Supports(s.closest().state, d.relation, d.tuple) {
		head := support.Relation
		if !support.Absent {
			head = deletions(p, head)
		}
		if head != datalog.NoRelation {
			text += s.whyNotDerived(d, head, support.Tuple)
		}
	}
	return cmp.Or(text, row("why not", "the search found no spec step that removes "+d.text))
}

// whyNotDerived names the failing premises of the rules for a tuple that would remove a difference.
func (s *search) whyNotDerived(d difference, head datalog.RelID, tuple *machine.Set) (text string) {
	const maxStates, maxInputs, maxRules = 40, 12, 2
	vertices := slices.Clone(s.vertices)
	slices.SortStableFunc(vertices, func(a, b *vertex) int { return cmp.Compare(a.distance, b.distance) })
	w := s.m.WhyNot(head, tuple, d.verb == sends)
	for rank, v := range vertices[:min(len(vertices), maxStates)] {
		for i := 0; i < maxInputs || rank == 0; i++ {
			in, ok := s.input(v, i)
			if !ok {
				break
			}
			if other := s.withOtherParts(d, v.state, in); other != "" {
				return row("why not", "the spec sends other parts: "+other)
			}
			w.Try(v.state, in)
		}
	}
	failures, note := w.Failures(), ""
	for _, f := range failures[:min(len(failures), maxRules)] {
		text += row("why not", s.describeFailure(f)...)
		note = cmp.Or(note, s.boundNote(f))
	}
	return text + note
}

// withOtherParts returns the message of a step that differs from the code's only in its parts, or "".
func (s *search) withOtherParts(d difference, state *machine.State, in *machine.Packet) string {
	if d.verb != sends || s.spec.Program.Parts == nil {
		return ""
	}
	outcomes, _ := s.m.Step(state, in) // the search reports the error
	for _, o := range outcomes {
		if p := s.m.Message(o, d.relation, d.tuple); p != nil && s.m.Format(p) != d.text {
			return s.m.Format(p)
		}
	}
	return ""
}

// deletions returns the head of a relation's delete rules, or NoRelation if it has none.
func deletions(p *datalog.Program, id datalog.RelID) datalog.RelID {
	for i, r := range p.Relations {
		if r.Purpose == datalog.DeleteHelper && r.For == p.SourceName(id) {
			return datalog.RelID(i)
		}
	}
	return datalog.NoRelation
}

// durabilityNote returns a line of a violation if code and spec disagree on whether a stored
// relation survives a restart.
func (s *search) durabilityNote(d difference) string {
	p, l := s.spec.Program, &s.levels[0]
	name, stable := p.SourceName(d.relation), slices.Contains(p.Stable, d.relation)
	if !l.restarts() || l.event.Lost || d.verb == sends || !isStored(p, name) {
		return ""
	}
	if stable {
		return row("note", name+" is stable in the spec, so the code must restore it on restart")
	}
	return row("note", name+" is not stable in the spec, so a restart resets it")
}

// clockNote returns a line of a violation if the spec and the code may disagree on the time.
func (s *search) clockNote(blamed datalog.RelID) string {
	p := s.spec.Program
	if t := s.levels[0].time; t.Local != t.Now && p.LocalTime == "" {
		return row("note", "the node's clock is skewed, but the spec reads now instead of localtime")
	}
	if s.spec.Deadlines != nil && p.Cone([]datalog.RelID{blamed}, nil)[p.Now] {
		return row("note", "the spec's clock counts rounds; to use the code's, add `"+mapping.ClockRule(p)+"`")
	}
	return ""
}
