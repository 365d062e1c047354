package provenance_test

import (
	"context"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/corpus"
	"molly/internal/dev/randprog"
	"molly/internal/dev/tier"
	"molly/provenance"
)

var update = flag.Bool("update", false, "rewrite the expected output in testdata/corpus")

// TestCorpus compares complete explanations with those in testdata/corpus. A query names a view
// with its numeric arguments, the goals, and the faults of the run:
//
//	brief:20 post("a") & post("b") | omit=a:b:1 | crash=a@2
//
// The views are listed in summaryView and graphView. A view that begins with "run-" is built
// without a space.
func TestCorpus(t *testing.T) {
	files, err := filepath.Glob("testdata/corpus/*.txtar")
	if err != nil || len(files) == 0 {
		t.Fatalf("Glob found no archive in testdata/corpus (%v)", err)
	}
	load := func(name, source string) (corpus.Answer, error) {
		s, err := newSubject(name, source)
		if err != nil {
			return nil, err
		}
		return s.answer, nil
	}
	for _, file := range files {
		// The bundled specs take twice as long as the other archives together.
		slow := filepath.Base(file) == "protocols.txtar"
		if !slow || tier.RunsSlow() || *update {
			corpus.Run(t, file, *update, load)
		}
	}
}

// subject is a program of the corpus, with the failure model of its directive.
type subject struct {
	randprog.Task
	evaluator *eval.Evaluator
	space     *eval.Space // built on demand
}

func newSubject(name, source string) (*subject, error) {
	task, err := randprog.ParseTask(name, source)
	if err != nil {
		return nil, err
	}
	evaluator, err := eval.New(task.Program, task.Nodes, eval.Options{MaxFacts: 100_000})
	return &subject{Task: task, evaluator: evaluator}, err
}

// parse returns the run and the goals of a query without its view.
func (s *subject) parse(query string) (run *eval.Run, goals []provenance.Goal, err error) {
	parts := strings.Split(query, " | ")
	for text := range strings.SplitSeq(parts[0], " & ") {
		goal, err := provenance.ParseGoal(s.evaluator.Program(), s.Spec.EOT, text)
		if err != nil {
			return nil, nil, err
		}
		goals = append(goals, goal)
	}
	var faults []failure.Fault
	for _, text := range parts[1:] {
		f, err := failure.ParseFault(text, s.Nodes)
		if err == nil && f.Kind.OfInput() {
			f, err = s.Spec.Inputs.Find(f)
		}
		if err != nil {
			return nil, nil, err
		}
		faults = append(faults, f)
	}
	run, err = s.evaluator.Run(context.Background(), s.Spec, failure.NewScenario(faults...))
	return run, goals, err
}

// view is a way to print an explanation, such as "outline:6:12:60".
type view struct {
	name    string
	args    [3]int
	noSpace bool
}

func parseView(text string) (v view) {
	text, v.noSpace = strings.CutPrefix(text, "run-")
	words := strings.Split(text, ":")
	v.name = words[0]
	for i, word := range words[1:] {
		v.args[i], _ = strconv.Atoi(word)
	}
	return v
}

func (s *subject) answer(query string) (string, error) {
	word, rest, _ := strings.Cut(query, " ")
	run, goals, err := s.parse(rest)
	if err != nil {
		return "", err
	}
	ctx, v := context.Background(), parseView(word)
	switch v.name {
	case "cause", "timeline", "outline", "hiding", "steps", "changes":
		summary, err := provenance.Summarize(ctx, run, goals...)
		if err != nil {
			return "", err
		}
		return summaryView(summary, v), nil
	case "clocks":
		return clocksView(run, goals), nil
	}
	g, err := s.graph(run, goals, v)
	if err != nil {
		return "", err
	}
	if err := g.Check(); err != nil {
		return "", err
	}
	return graphView(g, len(goals), v), nil
}

// graph builds the graph that a view prints.
func (s *subject) graph(run *eval.Run, goals []provenance.Goal, v view) (g *provenance.Graph, err error) {
	var space *eval.Space
	if !v.noSpace {
		if s.space == nil {
			if s.space, err = s.evaluator.Space(context.Background(), s.Spec); err != nil {
				return nil, err
			}
		}
		space = s.space
	}
	if v.name == "because" || v.name == "violation" {
		return provenance.Violations(context.Background(), run, space, goals...)
	}
	return provenance.Explain(context.Background(), run, space, goals...)
}

func graphView(g *provenance.Graph, goals int, v view) string {
	var b strings.Builder
	switch v.name {
	case "tree": // :depth
		return g.Text(provenance.TextOptions{Depth: v.args[0], ASCII: v.args[0]%2 == 1})
	case "brief", "violation": // :lines:depth
		text, all := g.Reason().Brief(v.args[0], provenance.TextOptions{Depth: v.args[1]})
		fmt.Fprintf(&b, "%scomplete: %v\n", text, all)
	case "because":
		reason := g.Reason()
		for i := range goals {
			b.WriteString(reason.Because(reason.RootsOf(i, goals)))
		}
	case "lost": // :limit
		for _, root := range g.Roots {
			list, more, unnamed := g.LostSupports(root, v.args[0])
			for _, l := range list {
				fmt.Fprintln(&b, l)
			}
			fmt.Fprintf(&b, "more: %d %v; crashes read: %v\n", more, unnamed, g.SeenCrashes(root))
		}
		reason := g.Reason()
		fmt.Fprintf(&b, "in the reason: %v\n%s", reason.Named(), reason.BecauseLost(reason.Roots[0]))
	case "nodes":
		inReason := g.InReason()
		for id := range g.Nodes {
			fmt.Fprintln(&b, id, describeNode(g, &g.Nodes[id], slices.Contains(inReason, provenance.NodeID(id))))
		}
	default:
		panic("unknown view " + v.name)
	}
	return b.String()
}

// fields collects the fields of a struct that do not have their zero values.
type fields []string

func (f *fields) add(set bool, format string, args ...any) {
	if set {
		*f = append(*f, fmt.Sprintf(format, args...))
	}
}

func (f fields) String() string { return strings.Join(f, " ") }

func describeNode(g *provenance.Graph, n *provenance.Node, inReason bool) fields {
	f := fields{n.Kind.String()}
	if n.Args != nil {
		f.add(true, "%s", g.Program.FormatFact(n.Fact))
	} else {
		f.add(n.Time != 0, "@%d", n.Time)
	}
	f.add(n.Rule != provenance.NoRuleID, "rule=%d%v", n.Rule, n.Vars)
	f.add(n.From != datalog.Value{}, "from=%v", n.From)
	f.add(n.To != datalog.Value{}, "to=%v", n.To)
	f.add(n.At != 0, "at=%d", n.At)
	f.add(len(n.Faults()) > 0, "faults=%v", n.Faults())
	f.add(n.Text != "", "%q", n.Text)
	f.add(n.Possible, "possible")
	f.add(n.More != 0, "more=%d", n.More)
	f.add(n.Elided, "elided")
	f.add(inReason, "reason")
	f.add(len(n.Children) > 0, "-> %v", n.Children)
	return f
}

func summaryView(s *provenance.Summary, v view) string {
	var b strings.Builder
	switch v.name {
	case "cause":
		return s.Cause()
	case "timeline": // :lines
		return s.DescribeConflict() + "\n" + s.Timeline(v.args[0])
	case "outline", "hiding": // :lines:tuples:width; hiding omits every second relation
		options := provenance.OutlineOptions{Lines: v.args[0], Tuples: v.args[1], Width: v.args[2]}
		if v.name == "hiding" {
			options.Hide = func(r datalog.RelID) bool { return r%2 == 0 }
			options.Tuple = func(f datalog.Fact, node string) string { return node + "." + s.Program.Relations[f.Relation].Name }
		}
		outline := s.Outline(options)
		for i, m := range outline.Moments {
			fmt.Fprintf(&b, "%d %s@%d <- %s\n", i, m.Node, m.Time, describeLinks(m.Links))
			for _, c := range m.Clauses {
				f := fields{c.Text}
				f.add(len(c.Claims) > 0, "claims=%s", describeClaims(s.Program, c.Claims))
				f.add(len(c.Effects) > 0, "effects=%s", describeClaims(s.Program, c.Effects))
				f.add(len(c.Faults) > 0, "faults=%v", c.Faults)
				f.add(c.Step == nil, "(premise)")
				f.add(c.Redundant, "(redundant)")
				fmt.Fprintf(&b, "  %v\n", f)
			}
		}
		for _, links := range outline.Conflict {
			fmt.Fprintf(&b, "conflict <- %s\n", describeLinks(links))
		}
	case "steps":
		fmt.Fprintf(&b, "conflict=%s rule=%d omitted=%d redundant=%v\n",
			describeClaims(s.Program, s.Conflict), s.Invariant, s.Omitted, s.Redundant)
		for i, step := range s.Steps {
			fmt.Fprintln(&b, i, describeStep(s, step))
		}
	case "changes":
		for _, c := range s.Changes() {
			f := fields{fmt.Sprintf("%s@%d %s", c.Node, c.Time, s.Program.FormatFact(c.Tuple))}
			f.add(c.Lost, "lost")
			f.add(c.Missing, "missing")
			f.add(c.Conflicting, "conflicting")
			fmt.Fprintln(&b, f)
		}
		for _, m := range s.Messages() {
			fmt.Fprintf(&b, "message %s->%s@%d %s\n", m.Node, m.Receiver(), m.Time, m.Kind)
		}
		b.WriteString("rules at lines")
		for _, r := range s.Rules() {
			fmt.Fprint(&b, " ", r.Pos.Line)
		}
	}
	return b.String()
}

func describeStep(s *provenance.Summary, step provenance.Step) fields {
	p := s.Program
	f := fields{fmt.Sprintf("%s %s@%d", step.Kind, step.Node, step.Time)}
	if step.Tuple.Args != nil {
		f.add(true, "%s", p.FormatFact(step.Tuple))
	}
	f.add(true, "rank=%d", step.Rank)
	f.add(s.Position(step).IsValid(), "line=%d", s.Position(step).Line)
	f.add(step.KeptBy != provenance.NoRuleID, "kept=%d", step.KeptBy)
	f.add(len(step.Premises) > 0, "premises=%v", step.Premises)
	if step.ReplacedBy != nil {
		f.add(true, "replaced-by=%s", p.FormatFact(*step.ReplacedBy))
	}
	if step.Replaces != nil {
		f.add(true, "replaces=%s", p.FormatFact(*step.Replaces))
	}
	f.add(step.State, "state")
	f.add(step.View, "view")
	f.add(step.Conflicting, "conflicting")
	f.add(len(step.Faults) > 0, "faults=%v", step.Faults)
	f.add(step.Input != failure.Fault{}, "input=%v", step.Input)
	for _, erased := range step.Erased {
		f.add(true, "erased=%s", p.FormatFact(erased))
	}
	f.add(len(step.Effects) > 0, "effects=%s", describeClaims(p, step.Effects))
	f.add(len(step.Repeats) > 0, "repeats=%v", step.Repeats)
	f.add(len(step.Causes) > 0, "<- %v", step.Causes)
	return f
}

// describeClaims marks the absent tuples with "!".
func describeClaims(p *datalog.Program, claims []provenance.Claim) string {
	var list []string
	for _, c := range claims {
		text := p.FormatFact(c.Fact)
		if !c.Holds {
			text = "!" + text
		}
		list = append(list, text)
	}
	return fmt.Sprint(list)
}

func describeLinks(links []provenance.Link) string {
	var list []string
	for _, l := range links {
		f := fields{fmt.Sprint(l.Moment), string(l.Kind)}
		f.add(l.Indirect, "indirect")
		f.add(l.Prevents, "prevents")
		list = append(list, f.String())
	}
	return "[" + strings.Join(list, ", ") + "]"
}

// clocksView prints the LDFI formulas of the tuples that match the goals.
func clocksView(run *eval.Run, goals []provenance.Goal) string {
	var facts []eval.FactID
	for _, goal := range goals {
		for _, f := range goal.Matches(run) {
			id, _ := run.Find(f.Relation, f.Time, f.Args)
			facts = append(facts, id)
		}
	}
	var b strings.Builder
	for _, negation := range []provenance.Negation{provenance.Ignore, provenance.Conservative} {
		c := circuit.New()
		for _, l := range provenance.Clocks(run, facts, run.Spec, negation, c) {
			fmt.Fprintf(&b, "%v: %s\n", negation, strings.TrimSpace(c.Format(l)))
		}
	}
	return b.String()
}
