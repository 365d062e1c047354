package coverage

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/mutate"
	"molly/verify"
)

// Deletions cannot invent data, so they miss a lacking validity property. The mutants of this file
// put a new constant into a head. Only a few runs judge them: a search would often find a violation
// of another invariant, such as agreement, and so hide the gap.

const (
	// quietRounds follow a run, so that the value can spread and the invariants can notice it.
	quietRounds = 48
	// inventionWork limits one run.
	inventionWork = meter.Second / 4
)

// Invention is a run of an edited spec that violates no invariant, although it leaves a value from
// nowhere in a relation that a property reads. Other runs of that spec may violate one.
type Invention struct {
	Variable Excerpt // the argument that the edit replaces
	Head     Excerpt // the head that has it
	Value    string  // the constant that replaces it, without quotes
	Tuple    string  // it has the value, and holds at the end of the run
	Spec     failure.Spec
	Scenario failure.Scenario
}

// column identifies the place at which an invented value arrives.
type column struct {
	relation string
	index    int
}

type arrival struct {
	column
	Invention
}

// inventor tries the edits of one spec.
type inventor struct {
	source    *mutate.Source
	search    verify.Options
	witnesses []decide.Witness
	roles     mutate.Roles
	value     string
}

// invent sets Invented, with one finding for each column.
func (a *analysis) invent(search verify.Options) error {
	if len(a.source.Program.Datalog().Invariants()) == 0 {
		return nil
	}
	in := &inventor{source: a.source, search: search, value: unusedText(a.source)}
	var runs []*eval.Run
	for _, w := range a.witnesses(search) {
		w.Spec.EOT += quietRounds
		w.Spec.Inputs = nil
		if run := in.passingRun(a.ctx, a.source.Program, w); run != nil {
			runs = append(runs, run)
			in.witnesses = append(in.witnesses, w)
		}
	}
	if runs == nil {
		return context.Cause(a.ctx)
	}
	in.roles = a.source.RolesInRuns(runs)
	a.roles = in.roles // a large spec has no other source of them
	sites := in.sites()
	arrivals := make([][]arrival, len(sites))
	progress := func(done int) { a.progress("inventing values", done, len(sites)) }
	err := mutate.Each(len(sites), progress, func(i int) error {
		arrivals[i] = in.try(a.ctx, sites[i])
		return context.Cause(a.ctx)
	})
	skipped := in.addresses(a.ctx)
	for _, found := range slices.Concat(arrivals...) {
		if !skipped[found.column] {
			skipped[found.column] = true
			a.Invented = append(a.Invented, found.Invention)
		}
	}
	return err
}

// witnesses returns a run for each claim that has one or, without claims, the failure-free run.
func (a *analysis) witnesses(search verify.Options) (list []decide.Witness) {
	p := a.source.Program.Datalog()
	if len(p.Claims()) == 0 {
		return []decide.Witness{{Spec: search.Spec}}
	}
	if !a.TooLarge && a.Verdict.Kind == verify.Certified {
		for _, q := range a.Verdict.PropertiesWith(verify.StatusReached) {
			list = append(list, decide.Witness{Claim: q.Name, Spec: search.Spec, Scenario: q.Scenario})
		}
		return list
	}
	problem := decide.Problem{Program: p, Options: search, OpenEOT: true, OpenEFF: true}
	for i, q := range p.Claims() {
		a.progress("sampling claims", i, len(p.Claims()))
		if w := decide.SampleClaim(a.ctx, problem, q.Name); w != nil {
			list = append(list, *w)
		}
	}
	return list
}

// unusedText returns a string that is no constant of the spec.
func unusedText(source *mutate.Source) string {
	text := "invented"
	uses := func(s dedalus.Source) bool { return strings.Contains(s.Text, strconv.Quote(text)) }
	for slices.ContainsFunc(source.Program.Sources(), uses) {
		text += "!"
	}
	return text
}

// site is a text variable in the head of a protocol rule, other than its location.
type site struct{ head, variable mutate.Span }

func (in *inventor) sites() (list []site) {
	p := in.source.Program.Datalog()
	for _, r := range in.source.Rules {
		id, known := p.Lookup(r.Head.Name)
		if !known || in.roles.Frozen[r.Head.Name] || r.Keyword != "" {
			continue
		}
		types := p.Relations[id].Types
		for i := 1; i < min(len(types), len(r.Head.Args)); i++ {
			text := in.source.Text(r.Head.Args[i])
			if types[i] == datalog.Text && strings.IndexFunc(text, unicode.IsUpper) == 0 {
				list = append(list, site{r.Head.Span, r.Head.Args[i]})
			}
		}
	}
	return list
}

// try returns the tuples in which the value of one edit remains unnoticed.
func (in *inventor) try(ctx context.Context, at site) (list []arrival) {
	edited, _ := in.source.Apply(ctx, mutate.Edit{Span: at.variable, Text: strconv.Quote(in.value)})
	if edited == nil {
		return nil
	}
	for _, w := range in.witnesses {
		run := in.passingRun(ctx, edited, w)
		if run != nil {
			list = append(list, in.arrivals(run, Invention{
				Variable: excerptOf(in.source, at.variable), Head: excerptOf(in.source, at.head),
				Value: in.value, Spec: w.Spec, Scenario: w.Scenario,
			})...)
		}
	}
	return list
}

// addresses returns the columns that name a node even in a run without inputs. They hold the
// topology or a sender, not data.
func (in *inventor) addresses(ctx context.Context) map[column]bool {
	columns := map[column]bool{}
	free := in.replay(ctx, in.source.Program, decide.Witness{Spec: in.witnesses[0].Spec})
	if free == nil {
		return columns
	}
	for f := range eval.FactID(free.Run.Facts()) {
		name := free.Run.Program().Relations[free.Run.Relation(f)].Name
		for i, v := range free.Run.Args(f) {
			if v.Type() == datalog.Text && slices.Contains(in.search.Nodes, v.Text()) {
				columns[column{name, i}] = true
			}
		}
	}
	return columns
}

// arrivals completes a finding with each final tuple that has the value, and that a property reads.
func (in *inventor) arrivals(run *eval.Run, found Invention) (list []arrival) {
	for id, relation := range run.Program().Relations {
		if !in.roles.Outcomes[relation.Name] {
			continue
		}
		for _, f := range run.At(datalog.RelID(id), run.EOT()) {
			if i := slices.Index(run.Args(f), datalog.String(in.value)); i >= 0 {
				found.Tuple = datalog.FormatTuple(relation.Name, run.Args(f))
				list = append(list, arrival{column{relation.Name, i}, found})
			}
		}
	}
	return list
}

// replay returns nil after an error or a limit.
func (in *inventor) replay(ctx context.Context, p *dedalus.Program, w decide.Witness) *verify.Judged {
	ctx, cancel := meter.WithLimit(ctx, inventionWork)
	defer cancel()
	o := in.search
	o.Spec = w.Spec
	judged, err := decide.Replay(ctx, p.Datalog(), o, w.Scenario)
	if err != nil {
		return nil
	}
	return judged
}

// passingRun returns the run of a witness if it reaches its claim without a violation, or nil.
func (in *inventor) passingRun(ctx context.Context, p *dedalus.Program, w decide.Witness) *eval.Run {
	judged := in.replay(ctx, p, w)
	if judged == nil || len(judged.Violated) > 0 {
		return nil
	}
	if reaches(judged.Run, w.Claim) || (w.Claim == "" && !judged.Vacuous) {
		return judged.Run
	}
	return nil
}

func reaches(run *eval.Run, claim string) bool {
	for _, q := range run.Program().Claims() {
		satisfies := func(f eval.FactID) bool { return q.Has(run.Args(f)) }
		for time := 1; q.Name == claim && time <= run.EOT(); time++ {
			if slices.ContainsFunc(run.At(q.Relation, time), satisfies) {
				return true
			}
		}
	}
	return false
}
