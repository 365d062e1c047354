package view

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/latex"
	"molly/internal/base/lazy"
	"molly/internal/base/nearest"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/viz"
	"molly/viz/internal/formula"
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
	formulas  formula.Table
	templates map[string]wording.Template // by relation
	words     *regexp.Regexp              // matches a renamed name or a quoted string; nil without labels
	run       *eval.Run                   // the source of the kept relations; nil adds none
	// authored is set if the title is the author's. It may then contain math, and nothing in it is renamed.
	authored bool
}

func newEditor(edits *Edits) *editor {
	e := &editor{}
	if edits == nil {
		return e
	}
	e.Edits, e.Labels, e.Notes = *edits, map[string]string{}, slices.Clone(edits.Notes)
	names := slices.SortedFunc(maps.Keys(edits.Labels), func(a, b string) int {
		return cmp.Or(len(b)-len(a), cmp.Compare(a, b)) // the longest match wins
	})
	pattern := quotedString().String()
	for _, name := range names {
		e.Labels[name] = e.formulas.Embed(edits.Labels[name])
		pattern += "|" + regexp.QuoteMeta(name)
	}
	if names != nil {
		e.words = regexp.MustCompile(pattern)
	}
	e.Lines = map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(edits.Lines)) {
		e.Lines[name] = e.formulas.Embed(edits.Lines[name])
	}
	for i, n := range e.Notes {
		e.Notes[i].Text = e.formulas.Embed(n.Text)
	}
	return e
}

func inWord(r rune) bool { return r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) }

// text renames whole words and whole quoted strings.
func (e *editor) text(text string) string { return e.renamed(text, false) }

// renamed is like text. A value is renamed only where it cannot be a time or an English word: in
// quotes, or among the arguments of a tuple, which may be the whole text.
func (e *editor) renamed(text string, arguments bool) string {
	if e.words == nil {
		return text
	}
	var b strings.Builder
	done := 0
	for _, at := range e.words.FindAllStringIndex(text, -1) {
		if at[0] < done { // among the arguments of a filled template
			continue
		}
		name := text[at[0]:at[1]]
		unquoted, err := strconv.Unquote(name)
		quoted := err == nil
		if quoted {
			name = unquoted
		}
		before, _ := utf8.DecodeLastRuneInString(text[:at[0]])
		after, _ := utf8.DecodeRuneInString(text[at[1]:])
		// A node called C is not the C of a fault such as C(a,1).
		symbol := after == '(' && len(name) == 1 && unicode.IsUpper(rune(name[0]))
		if filled, n := e.fill(name, text[at[1]:]); n > 0 && !quoted && !inWord(before) {
			b.WriteString(text[done:at[0]] + filled)
			done = at[1] + n
			continue
		}
		label, ok := e.Labels[name]
		if !ok || inWord(before) || inWord(after) || symbol {
			continue
		}
		if quoted || !e.isValue(name) || (before != '-' && (arguments || inTuple(text[:at[0]]))) {
			b.WriteString(text[done:at[0]] + label)
			done = at[1]
		}
	}
	return b.String() + text[done:]
}

func (e *editor) isValue(name string) bool {
	if e.run == nil {
		return false
	}
	_, isRelation := e.run.Program().Lookup(name)
	return !isRelation && !slices.Contains(e.run.Nodes(), name)
}

// openTuple matches a text that ends among the arguments of a tuple, but not of a fault such as C(a,1).
var openTuple = lazy.Regexp(`(\p{Ll}|[\pL\d_.?][\pL\d_?])\([^()]*$`)

func inTuple(before string) bool {
	return openTuple().MatchString(quotedString().ReplaceAllString(before, ""))
}

func (e *editor) node(name string) string { return cmp.Or(e.Labels[name], name) }

func (e *editor) kept(relation string) bool { return slices.Contains(e.Keep, relation) }

func (e *editor) hidden(relation string) bool {
	return !e.kept(relation) && (slices.Contains(e.Hide, relation) || slices.Contains(e.Hide, "*"))
}

// hides reports whether a label such as p("a") starts with a hidden relation.
func (e *editor) hides(label string) bool {
	if i := strings.IndexAny(label, "(@"); i >= 0 {
		label = label[:i]
	}
	return e.hidden(label[strings.LastIndexFunc(label, unicode.IsSpace)+1:])
}

// lanes orders and renames nodes.
func (e *editor) lanes(nodes []string) (names []string) {
	for _, n := range slices.Concat(e.Order, nodes) {
		if slices.Contains(nodes, n) && !slices.Contains(names, e.node(n)) {
			names = append(names, e.node(n))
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

func (e *editor) texts(list []string) []string {
	return edited(list, func(s *string) bool { *s = e.text(*s); return true })
}

func (e *editor) faults(list []viz.Fault) []viz.Fault {
	return edited(list, func(f *viz.Fault) bool { f.Text, f.Place = e.text(f.Text), e.node(f.Place); return true })
}

// heading renames in all lines but the first, which has the file's name.
func (e *editor) heading(title string) string {
	if e.authored {
		return e.formulas.Embed(title)
	}
	if first, rest, ok := strings.Cut(title, "\n"); ok {
		return first + "\n" + e.text(rest)
	} else if first, rest, ok := strings.Cut(title, "  "); ok {
		return first + "  " + e.text(rest)
	}
	return title
}

func (e *editor) trace(t viz.Trace) viz.Trace {
	t = e.withKept(t)
	at := func(node, text *string) { *node, *text = e.node(*node), e.text(*text) }
	interval := func(o *viz.Outage) bool { o.Node = e.node(o.Node); return true }
	t.Title, t.Nodes, t.Faults = e.heading(t.Title), e.lanes(t.Nodes), e.faults(t.Faults)
	t.Outages, t.Pauses = edited(t.Outages, interval), edited(t.Pauses, interval)
	t.Crashes = edited(t.Crashes, func(c *viz.Crash) bool { c.Node = e.node(c.Node); return true })
	t.Marks = edited(t.Marks, func(m *viz.Mark) bool { at(&m.Node, &m.Text); return true })
	t.Bands = edited(t.Bands, func(b *viz.Band) bool { b.Nodes, b.Text = e.lanes(b.Nodes), e.text(b.Text); return true })
	t.Messages = edited(t.Messages, func(m *viz.Message) bool {
		shown := !e.hidden(m.Label)
		if filled, n := e.fill(m.Label, "("+m.Detail+")"); n > 0 {
			m.From, m.Label, m.Detail, m.Brief = e.node(m.From), filled, "", ""
		} else {
			at(&m.From, &m.Label)
		}
		m.To, m.Cause = e.node(m.To), e.text(m.Cause)
		m.Detail, m.Brief = e.renamed(m.Detail, true), e.renamed(m.Brief, true)
		return shown
	})
	t.Inputs = edited(t.Inputs, func(in *viz.Input) bool {
		shown := in.Fault || !e.hides(in.Text)
		at(&in.Node, &in.Text)
		return shown
	})
	t.Changes = edited(t.Changes, func(c *viz.Change) bool {
		shown := c.Kind == viz.Blocked || !e.hides(c.Text)
		at(&c.Node, &c.Text)
		return shown
	})
	t.Outcomes = edited(t.Outcomes, func(o *viz.Outcome) bool {
		shown := e.kept(o.Name) || !slices.Contains(e.Hide, o.Name)
		o.Name, o.Cells = e.text(o.Name), edited(o.Cells, func(c *viz.Cell) bool {
			c.Node, c.Text = e.node(c.Node), e.renamed(c.Text, true)
			return true
		})
		return shown
	})
	for _, n := range e.Notes {
		t.Changes = append(t.Changes, viz.Change{Node: e.node(n.Node), Time: n.Time, Kind: viz.Note, Text: n.Text})
	}
	return t
}
