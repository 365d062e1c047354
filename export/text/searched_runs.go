package text

import (
	"errors"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/front/render/scope"
	"molly/verify"
)

// labelWidth is the indent of the statements of [printer.searchedRuns].
const labelWidth = len("Sampled  ")

// searchedRuns prints the failure model, and the runs that each kind of search covers.
func (p *printer) searchedRuns(s Subject, r Search) {
	p.labelled("Model", p.packed(scope.Model(s.pass(r))))
	p.labelled("Proved", provedRuns(s, decide.CoverageOf(r.Choice), r.Choice.Safe))
	p.labelled("Exact", append(p.exactRuns(s, r), exactLimit(r)...))
	p.labelled("Sampled", sampledRuns(r))
}

func (p *printer) labelled(label string, lines []string) {
	label = p.Paint(Title, label)
	for _, line := range lines {
		p.wrapf(padded(label, labelWidth), "%s", line)
		label = ""
	}
}

// packed returns the lines of a scope. Statements with the same caveat share a line if they fit.
func (p *printer) packed(s scope.Scope) (lines []string) {
	for i, line := range s.Lines {
		if i > 0 && line.Caveat != "" && line.Caveat == s.Lines[i-1].Caveat {
			joined := lines[len(lines)-1] + "; " + line.Text
			if labelWidth+columns(joined) <= screenWidth {
				lines[len(lines)-1] = joined
				continue
			}
		}
		lines = append(lines, p.statement(line))
	}
	return lines
}

// provedRuns describes the proofs for small values, and of some safe invariants.
func provedRuns(s Subject, coverage decide.Coverage, safe []string) (lines []string) {
	const anyLength = "every run, of any length"
	if small := coverage.Scope; small != nil {
		subject := ""
		if coverage.Recovery != nil {
			subject = "for the never rules, "
		}
		lines = append(lines, subject+anyLength+", "+scope.SmallValues(s.Program, small), s.scopeCommand(small))
	}
	if len(safe) > 0 {
		lines = append(lines, s.forInvariants(safe)+anyLength+scope.WithLimits(s.Program))
	}
	if small := coverage.Recovery; small != nil {
		recovers := s.forInvariants(small.Properties) + "every run recovers " + scope.RecoveryUnderCaps(s.Program, small)
		lines = append(lines, recovers, s.scopeCommand(small))
	}
	return lines
}

// forInvariants begins a statement on only some properties.
func (s Subject) forInvariants(names []string) string {
	if slices.Equal(names, decide.NeverNames(s.Program)) {
		return "for the never rules, "
	}
	return "for " + quotedList(names) + ", "
}

// scopeCommand returns the command that repeats a proof for small values.
func (s Subject) scopeCommand(small *decide.Scope) string {
	s.Define = scope.Override(s.Define, small.Constants)
	return s.withRoles(small.Roles).selecting(small.Properties).ProveCommand(small.Proof.Options)
}

// exactRuns describes the certified bounds, and what they leave out.
func (p *printer) exactRuns(s Subject, r Search) (lines []string) {
	if r.Kind == verify.Certified {
		lines = append(lines, everyRun(r.Spec))
		if text := shallow(r.Choice); text != "" {
			lines = append(lines, p.Paint(Doubt, "Shallow:")+" "+text)
		}
		lines = append(lines, p.packed(scope.OfChosenBounds(s.pass(r)))...)
	}
	lines = append(lines, otherBounds(s, r)...)
	if lines == nil {
		return []string{"no result"}
	}
	return lines
}

// otherBounds describes the bounds of the invariants that do not have those of the verdict.
func otherBounds(s Subject, r Search) (lines []string) {
	var stated, also string
	if r.Kind == verify.Certified {
		stated, also = everyRun(r.Spec), "also "
	}
	invariants := map[string][]string{}
	for _, q := range decide.CoverageOf(r.Choice).Results {
		if runs := everyRun(q.Bounds); q.Bounds.EOT > 0 && runs != stated {
			if stated != "" && r.Spec.EFF < r.Spec.EOT && q.Bounds.EFF >= q.Bounds.EOT {
				runs += ", with faults throughout"
			}
			invariants[runs] = append(invariants[runs], q.Name)
		}
	}
	for _, runs := range slices.Sorted(maps.Keys(invariants)) {
		lines = append(lines, s.forInvariants(invariants[runs])+also+runs)
	}
	return lines
}

func everyRun(spec failure.Spec) string {
	return fmt.Sprintf("every run of %s ⟨%d,%d,%d⟩", rounds(spec), spec.EOT, spec.EFF, spec.Crashes)
}

// rounds spells out EOT and EFF.
func rounds(spec failure.Spec) string {
	length := numeral.Count(spec.EOT, "round")
	switch {
	case spec.EFF >= spec.EOT:
		return length
	case spec.EFF <= 1:
		return length + ", without message faults"
	}
	return fmt.Sprintf("%s, if faults stop by round %d", length, spec.EFF)
}

// exactLimit names the limit that has ended the exact search, unless that is the effort.
func exactLimit(r Search) (lines []string) {
	a := r.Choice
	if a.Limit != nil && a.Unresolved == nil && !errors.Is(a.Limit, meter.ErrExhausted) {
		limit := decide.DescribeLimit(a.Limit)
		inHeadline := strings.HasSuffix(r.Reason, limit) || strings.HasSuffix(r.Insufficient, limit)
		if !inHeadline {
			lines = append(lines, "The search stopped here: "+limit+".")
		}
	}
	if largest := largestRelation(r); largest != "" && tooLarge(r) {
		lines = append(lines, largest)
	}
	return lines
}

// tooLarge reports whether the size of the spec is the main reason for the answer.
func tooLarge(r Search) bool { return r.Kind != verify.Certified || decide.TooLarge(r.Choice.Limit) }

// shallow counts the rules that cannot fire under the bounds of the verdict, or returns "".
func shallow(a *decide.Answer) string {
	unfinished := decide.CoverageOf(a).Unfinished != nil
	switch {
	case len(a.OutOfReach) == 0 && unfinished:
		return "the search for rules that cannot fire did not finish"
	case len(a.OutOfReach) == 0:
		return ""
	}
	count := numeral.Count(len(a.OutOfReach), "rule")
	if unfinished {
		count = "at least " + count
	}
	examples := ruleName(a, a.OutOfReach[0])
	if len(a.OutOfReach) == 2 {
		examples += ", " + ruleName(a, a.OutOfReach[1])
	} else if len(a.OutOfReach) > 2 {
		examples += ", …"
	}
	return fmt.Sprintf("%s cannot fire: %s", count, examples)
}

func ruleName(a *decide.Answer, r *datalog.Rule) string {
	return fmt.Sprintf("%s (%s)", a.Asked.Program.SourceName(r.Head.Relation), r.Pos.Short())
}

// sampledRuns describes the random runs, unless they add nothing to the exact search.
func sampledRuns(r Search) (lines []string) {
	coverage, runs := decide.CoverageOf(r.Choice), r.Choice.Simulated
	isSampled := func(q decide.Result) bool { return q.Strength == decide.Sampled }
	cited := coverage.Witnesses != nil || slices.ContainsFunc(coverage.Results, isSampled)
	if runs.Runs == 0 || (coverage.Rules == 0 && r.Simulated == nil && !cited) {
		return nil
	}
	text := fmt.Sprintf("%s of up to %s",
		numeral.CountBig(big.NewInt(int64(runs.Runs)), "random run"), numeral.Count(runs.Rounds, "round"))
	if coverage.Rules > 0 {
		text += fmt.Sprintf(" fired %d of %s", coverage.Fired, numeral.Count(coverage.Rules, "rule"))
	}
	lines = append(lines, text+"; they can miss rare bugs")
	if coverage.Unguided != nil {
		lines = append(lines, fmt.Sprintf("Guided runs, which find deeper bugs, do not apply: %v.", coverage.Unguided))
	}
	return lines
}
