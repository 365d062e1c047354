package view

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/latex"
	"molly/internal/base/nearest"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/viz"
	"molly/viz/internal/formula"
	"molly/viz/internal/tag"
	"molly/viz/scene"
)

// Edits are an author's changes to a figure. They use the names of the program. Labels may contain
// LaTeX math between dollar signs.
type Edits struct {
	// Hide lists relations to leave out; "*" matches all. Keep lists relations to draw even if Hide
	// or the diagram's defaults would leave them out: their messages, and the changes of their tuples.
	Hide, Keep []string
	// Labels are by node, relation or value. That of a relation may be a template for its tuples, with
	// columns by name or number in braces, as in "RequestVote(term {term})".
	Labels map[string]string
	Order  []string // the leftmost nodes
	Notes  []Note
	// Mark lists the steps of a counterexample to add and emphasize. Its entries, and those of Hide and
	// Keep, have the form [NODE:]RELATION[@ROUND[..ROUND]].
	Mark []string
	// Number numbers the steps of a counterexample, or only the marked ones if there are any.
	Number bool
	// Rounds are the columns of a [StateTable]. By default it shows the rounds after the most
	// important changes.
	Rounds []int
	// Lines replaces the lines of a step figure that are named violation, goal, cut, initially,
	// columns and fix. An empty text removes a line. With the name redundancy, it removes labels such as
	// "any 2 of 3".
	Lines map[string]string
}

var lineNames = []string{"violation", "goal", "cut", "initially", "columns", "fix", "redundancy"}

// Note is a remark about the step of a node in one round.
type Note struct {
	Node string
	Time int
	Text string
}

// Check reports unknown names and malformed labels. The error begins with the name of the option.
func (e *Edits) Check(p *datalog.Program, nodes []string, eot int) error {
	var relations []string
	for _, r := range p.Relations {
		if r.For == "" {
			relations = append(relations, r.Name)
		}
	}
	var errs []error
	known := func(option, kind string, valid []string, names ...string) {
		for _, name := range names {
			if !slices.Contains(valid, name) && !(option == "hide" && name == "*") {
				errs = append(errs, fmt.Errorf("%s: unknown %s %q%s", option, kind, name, nearest.Hint(name, valid)))
			}
		}
	}
	wellFormed := func(option, label string) {
		if _, err := latex.Split(label); err != nil {
			errs = append(errs, fmt.Errorf("%s: %s: %w", option, label, err))
		}
	}
	inRun := func(option string, time int) {
		if time < 1 || time > eot {
			errs = append(errs, fmt.Errorf("%s: time %d is outside the run, which lasts from 1 to %d", option, time, eot))
		}
	}
	for i, names := range [][]string{e.Hide, e.Keep, e.Mark} {
		option := [...]string{"hide", "keep", "mark"}[i]
		for _, name := range names {
			s, err := story.ParseSelector(name)
			if err != nil {
				errs = append(errs, fmt.Errorf("%s: %w", option, err))
				continue
			}
			known(option, "relation", relations, s.Relation)
			if s.Node != "" {
				known(option, "node", nodes, s.Node)
			}
			inRun(option, max(s.First, 1))
		}
	}
	known("order", "node", nodes, e.Order...)
	labelled := map[string]string{}
	names := sync.OnceValue(func() []string { return slices.Concat(nodes, relations, constants(p)) })
	for _, name := range slices.Sorted(maps.Keys(e.Labels)) {
		if !isInteger(name) && !slices.Contains(relations, name) {
			known("rename", "node, relation or value", names(), name)
		}
		wellFormed("rename", e.Labels[name])
		if _, err := templateOf(p, name, e.Labels[name]); err != nil {
			errs = append(errs, fmt.Errorf("rename: %s: %w", name, err))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(e.Lines)) {
		if !slices.Contains(lineNames, name) {
			errs = append(errs, fmt.Errorf("line: unknown line %q; the lines are %s", name, numeral.And(lineNames)))
		}
		wellFormed("line", e.Lines[name])
	}
	for _, n := range nodes {
		label := cmp.Or(e.Labels[n], n)
		if other, taken := labelled[label]; taken {
			errs = append(errs, fmt.Errorf("rename: nodes %s and %s would both be called %s", other, n, label))
		}
		labelled[label] = n
	}
	for _, n := range e.Notes {
		known("note", "node", nodes, n.Node)
		wellFormed("note", n.Text)
		inRun("note", n.Time)
	}
	return cmp.Or(errs...)
}

func isInteger(name string) bool {
	n, err := strconv.ParseInt(name, 10, 64)
	return err == nil && strconv.FormatInt(n, 10) == name
}

// constants lists the strings of a program. A run has no others, except the names of the nodes.
func constants(p *datalog.Program) (list []string) {
	add := func(values ...datalog.Value) {
		for _, v := range values {
			if v.Type() == datalog.Text {
				list = append(list, v.Text())
			}
		}
	}
	for _, f := range slices.Concat(p.Facts, p.Lasting) {
		add(f.Args...)
	}
	for _, in := range p.Inputs {
		add(in.Args...)
	}
	for _, r := range p.Rules {
		for _, arg := range r.Head.Args {
			add(arg.Term.Value)
		}
		for _, l := range r.Body {
			add(l.Left.Value, l.Right.Value)
			for _, arg := range l.Atom.Args {
				add(arg.Value)
			}
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// editor applies checked edits to the inputs of the diagrams.
type editor struct {
	Edits
	words
	formulas formula.Table
	traced   tag.Table
	run      *eval.Run // the source of the kept relations
}

// newEditor embeds the formulas and the tags of some edits, which may be nil.
func newEditor(edits *Edits, run *eval.Run) *editor {
	e := &editor{run: run}
	if edits == nil {
		return e
	}
	e.Edits, e.Notes = *edits, slices.Clone(edits.Notes)
	e.labels, e.templates = map[string]string{}, map[string]wording.Template{}
	e.tags = map[string]string{}
	for _, s := range selectors(slices.Concat(edits.Keep, edits.Mark)) {
		if _, isLabelled := edits.Labels[s.Relation]; !isLabelled {
			e.tags[s.Relation] = e.traced.For(nameKey(s.Relation), s.Relation)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(edits.Labels)) {
		e.program = run.Program()
		t, _ := templateOf(e.program, name, edits.Labels[name]) // Edits.Check reports the error
		if t == nil {
			e.labels[name] = e.formulas.Embed(edits.Labels[name])
			e.tags[name] = e.traced.For(nameKey(name), cmp.Or(edits.Labels[name], name))
			continue
		}
		mark := e.traced.For(nameKey(name), strings.Join(t.Texts, "{}"))
		for i, text := range t.Texts {
			t.Texts[i] = e.formulas.Embed(text)
		}
		t.Texts[0] = mark + t.Texts[0]
		e.templates[name] = *t
	}
	e.Lines = map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(edits.Lines)) {
		e.Lines[name] = e.sentence(lineKey(name), edits.Lines[name])
	}
	for i, n := range e.Notes {
		e.Notes[i].Text = e.sentence(n.key(), n.Text)
	}
	return e
}

// sentence embeds the formulas and the tag of a line or a note. An empty line must stay empty, which removes it.
func (e *editor) sentence(key, text string) string {
	if text == "" {
		return ""
	}
	return e.traced.For(key, text) + e.formulas.Embed(text)
}

// templateOf parses a label. It returns nil unless the label is a template for a relation.
func templateOf(p *datalog.Program, name, label string) (*wording.Template, error) {
	if relation, ok := p.Lookup(name); ok {
		return wording.ParseTemplate(p, relation, label)
	}
	return nil, nil
}

func (e *editor) kept(relation string) bool { return slices.Contains(e.Keep, relation) }

func (e *editor) hidden(relation string) bool {
	return !e.kept(relation) && (slices.Contains(e.Hide, relation) || slices.Contains(e.Hide, "*"))
}

// lanes orders and renames nodes.
func (e *editor) lanes(nodes []string) (names []string) {
	for _, n := range slices.Concat(e.Order, nodes) {
		if slices.Contains(nodes, n) && !slices.Contains(names, e.name(n)) {
			names = append(names, e.name(n))
		}
	}
	return names
}

// edited returns a changed copy of a list, without the elements for which edit returns false.
func edited[T any](list []T, edit func(*T) bool) (out []T) {
	for _, x := range list {
		if edit(&x) {
			out = append(out, x)
		}
	}
	return out
}

func (e *editor) placed(list []viz.Fault) []viz.Fault {
	return edited(list, func(f *viz.Fault) bool {
		f.Place = e.name(f.Place)
		return true
	})
}

// edit hides and keeps relations, labels the lanes and adds the notes. The texts have their labels already.
func (e *editor) edit(t viz.Trace) viz.Trace {
	t = e.withKept(t)
	lane := func(node *string) bool {
		*node = e.name(*node)
		return true
	}
	t.Nodes, t.Faults = e.lanes(t.Nodes), e.placed(t.Faults)
	t.Outages = edited(t.Outages, func(o *viz.Outage) bool { return lane(&o.Node) })
	t.Pauses = edited(t.Pauses, func(o *viz.Outage) bool { return lane(&o.Node) })
	t.Crashes = edited(t.Crashes, func(c *viz.Crash) bool { return lane(&c.Node) })
	t.Marks = edited(t.Marks, func(m *viz.Mark) bool { return lane(&m.Node) })
	t.Bands = edited(t.Bands, func(b *viz.Band) bool {
		b.Nodes = e.lanes(b.Nodes)
		return true
	})
	t.Messages = edited(t.Messages, func(m *viz.Message) bool {
		m.From, m.To = e.name(m.From), e.name(m.To)
		return !e.hidden(m.Relation)
	})
	t.Inputs = edited(t.Inputs, func(in *viz.Input) bool {
		in.Node = e.name(in.Node)
		return in.Fault || !e.hidden(in.Relation)
	})
	t.Changes = edited(t.Changes, func(c *viz.Change) bool {
		c.Node = e.name(c.Node)
		return c.Kind == viz.Blocked || !e.hidden(c.Relation)
	})
	t.Outcomes = edited(t.Outcomes, func(o *viz.Outcome) bool {
		shown := e.kept(o.Name) || !slices.Contains(e.Hide, o.Name)
		o.Name = e.name(o.Name)
		o.Cells = edited(o.Cells, func(c *viz.Cell) bool { return lane(&c.Node) })
		return shown
	})
	for _, n := range e.Notes {
		t.Changes = append(t.Changes, viz.Change{Node: e.name(n.Node), Time: n.Time, Kind: viz.Note, Text: n.Text})
	}
	return t
}

// finished resolves the tags and the formulas of a picture, and records its kind.
func (e *editor) finished(picture *scene.Scene, kind scene.Kind) *scene.Scene {
	picture.Kinds = []scene.Kind{kind}
	return e.formulas.Resolve(e.traced.Resolve(picture))
}
