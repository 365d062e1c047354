package crosscheck_test

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/dev/corpus"
	"molly/internal/dev/randprog"
	"molly/internal/dev/tier"
	"molly/internal/explain/cause"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/provenance"
)

// TestCorpus compares complete explanations with those in testdata/corpus. A query names a view
// with its numeric arguments, the goals, and the faults of the run:
//
//	brief:20 post("a") & post("b") | omit=a:b:1 | crash=a@2
//
// The views are listed in causeView and graphView. A view that begins with "run-" is built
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

// view is a way to print an explanation, such as "brief:20:3".
type view struct {
	name    string
	args    [2]int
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
	case "cause", "timeline", "steps", "changes":
		c, err := cause.Find(ctx, run, goals[0].Fact, waits.DefaultWork)
		if err != nil {
			return "", err
		}
		return causeView(c, v), nil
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
	return graphView(g, v), nil
}

// graph builds the graph that a view prints.
func (s *subject) graph(run *eval.Run, goals []provenance.Goal, v view) (g *cause.Explanation, err error) {
	var space *eval.Space
	if !v.noSpace {
		if s.space == nil {
			if s.space, err = s.evaluator.Space(context.Background(), s.Spec); err != nil {
				return nil, err
			}
		}
		space = s.space
	}
	if v.name == "violation" {
		return cause.Explain(context.Background(), run, space, goals, waits.DefaultWork)
	}
	return cause.WithoutCause(provenance.Explain(context.Background(), run, space, goals...))
}

func graphView(g *cause.Explanation, v view) string {
	var b strings.Builder
	switch v.name {
	case "tree": // :depth
		return g.Text(provenance.TextOptions{Depth: v.args[0], ASCII: v.args[0]%2 == 1})
	case "brief", "violation": // :lines:depth
		text, all := g.Reason().Brief(v.args[0], provenance.TextOptions{Depth: v.args[1]}, g.Cause.Affected())
		fmt.Fprintf(&b, "%scomplete: %v\n", text, all)
	case "lost": // :limit
		for _, root := range g.Roots {
			list, more, unnamed := g.LostSupports(root, v.args[0])
			for _, l := range list {
				fmt.Fprintln(&b, l)
			}
			fmt.Fprintf(&b, "more: %d %v\n", more, unnamed)
		}
		reason := g.Reason()
		fmt.Fprintf(&b, "in the reason: %v\n%s", reason.Named(), reason.BecauseLost(reason.Roots[0]))
	case "nodes":
		inReason := g.InReason()
		for id := range g.Nodes {
			fmt.Fprintln(&b, id, describeNode(g.Graph, &g.Nodes[id], slices.Contains(inReason, provenance.NodeID(id))))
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

func causeView(c *cause.Cause, v view) string {
	var b strings.Builder
	switch v.name {
	case "cause":
		return c.Text()
	case "timeline":
		return c.DescribeConflict() + "\n" + c.Timeline()
	case "steps":
		fmt.Fprintf(&b, "conflict=%s redundant=%v\n", describeClaims(c.Program, c.Conflict), c.Story.Redundant)
		for i, row := range c.Rows {
			fmt.Fprintln(&b, i, describeRow(c, row))
		}
	case "changes":
		for _, change := range c.Changes() {
			f := fields{fmt.Sprintf("%s@%d %s", change.Node, change.Time, c.Program.FormatFact(change.Tuple))}
			f.add(change.Lost, "lost")
			f.add(change.Missing, "missing")
			f.add(change.Conflicting, "conflicting")
			fmt.Fprintln(&b, f)
		}
		for _, m := range c.Rows {
			if m.Kind == story.Message {
				fmt.Fprintf(&b, "message %s->%s@%d %s\n", m.Node, m.To, m.Time, m.Action)
			}
		}
		b.WriteString("rules at lines")
		for _, r := range c.Rules() {
			fmt.Fprint(&b, " ", r.Pos.Line)
		}
	}
	return b.String()
}

func describeRow(c *cause.Cause, row *cause.Row) fields {
	p := c.Program
	f := fields{fmt.Sprintf("%s %s@%d", row.Action, row.Node, row.Time)}
	if row.Tuple.Args != nil {
		f.add(true, "%s", p.FormatFact(row.Tuple))
	}
	f.add(true, "rank=%d", row.Rank)
	f.add(c.Position(row).IsValid(), "line=%d", c.Position(row).Line)
	if row.KeptBy != nil {
		f.add(true, "kept=%d", row.KeptBy.ID)
	}
	f.add(len(row.Premises) > 0, "premises=%v", row.Premises)
	if row.ReplacedBy != nil {
		f.add(true, "replaced-by=%s", p.FormatFact(*row.ReplacedBy))
	}
	if old := row.Change().Old; old != nil {
		f.add(true, "replaces=%s", p.FormatFact(*old))
	}
	f.add(row.Conflict, "conflicting")
	f.add(len(row.Injected()) > 0, "faults=%v", row.Injected())
	f.add(row.IsChosen(), "input=%v", row.Origin())
	for _, erased := range row.Erased {
		f.add(true, "erased=%s", p.FormatFact(erased))
	}
	f.add(len(c.Effects(row)) > 0, "effects=%s", describeClaims(p, c.Effects(row)))
	return f
}

// describeClaims marks the absent tuples with "!".
func describeClaims(p *datalog.Program, claims []story.Claim) string {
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
