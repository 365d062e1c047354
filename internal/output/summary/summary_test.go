package summary

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/decide/claim"
	"molly/verify"
	"molly/verify/prove"
)

const terms = `const Max = 9;
	persistent term(N, T) key(N) default 0;
	term(N, T + 1)@next :- term(N, T), T < Max;
	low(N) :- term(N, 0);
	never("negative") :- term(_, T), T < 0;
	never("too large") :- term(_, T), T > 20;
	transient low;
	sometimes("grows") :- term(_, 1);`

func subjectOf(t *testing.T, source string) Subject {
	t.Helper()
	program, found := dedalus.ParseString("terms.ded", source)
	if found.HasErrors() {
		t.Fatal(found)
	}
	return Subject{Name: "terms.ded", Program: program.Datalog()}
}

// decided returns some properties of a program as a proof has them.
func decided(p *datalog.Program, names ...string) (list []prove.Property) {
	for _, q := range slices.Concat(p.Invariants(), p.Claims()) {
		if slices.Contains(names, q.Name) {
			list = append(list, prove.Property{Property: q, Reached: true})
		}
	}
	return list
}

func results(s *Summary) string {
	var rows []string
	for _, q := range s.Properties {
		rows = append(rows, fmt.Sprint(q.Name, " = ", q.Label, q.Detail))
	}
	return strings.Join(rows, "\n")
}

func TestTheFirstLineStatesWhatIsProvedAndWhatIsOpen(t *testing.T) {
	subject := subjectOf(t, terms)
	p := subject.Program
	progress := &prove.Result{Verdict: prove.Proved, Recovery: 2, Properties: decided(p, "low")}
	capped := prove.Options{Caps: prove.Caps{"term": 2}}
	for want, r := range map[string]prove.Result{
		"no violation was found in terms.ded, but the search is incomplete": {Safety: decided(p, "negative")},
		"terms.ded is safe in every run, but Molly could not decide whether it recovers": {
			Safety: decided(p, "negative", "too large"),
		},
		"under the cap term=2, terms.ded is safe in every run, but Molly could not decide whether it recovers": {
			Safety: decided(p, "negative", "too large"), Options: capped,
		},
		"terms.ded recovers in every run, but Molly could not decide whether it is safe": {OnlyProgress: progress},
		"a run of terms.ded violates its invariant, but a longer run might recover":      {Witness: &prove.Witness{}},
	} {
		r.Verdict = prove.Unknown
		if got := OfProof(subject, &r, nil).FirstLine(); got != "inconclusive: "+want {
			t.Errorf("FirstLine() = %q, want %q after the keyword", got, want)
		}
	}
}

// A cap ends with the faults only in a proof of a recovery time, and never for safety.
func TestATheoremStatesWhereACapApplies(t *testing.T) {
	mixed := subjectOf(t, terms).Program
	progress, err := mixed.Select("low")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		program  *datalog.Program
		recovery int
		want     string
	}{
		{mixed, 0, "under the cap term=2, it satisfies its 3 invariants in every run, of any length"},
		{mixed, 4, "under the cap term=2, it is safe in every run, and recovers within 4 rounds after faults stop"},
		{progress, 4, "if faults stop within the cap term=2, it recovers within 4 rounds"},
		{progress, prove.UnknownRecovery, "under the cap term=2, it eventually recovers after faults stop, in every run"},
	} {
		proof := &prove.Result{Options: prove.Options{Caps: prove.Caps{"term": 2}}, Recovery: c.recovery}
		if got := claim.OfProof(c.program, proof, claim.Part{}).Sentence("it"); got != c.want {
			t.Errorf("Theorem with the recovery time %d = %q, want %q", c.recovery, got, c.want)
		}
	}
}

func TestAVacuousInvariantIsNotCalledSafe(t *testing.T) {
	subject := subjectOf(t, terms)
	safety := decided(subject.Program, "negative", "too large")
	safety[1].Reached = false
	s := OfProof(subject, &prove.Result{Verdict: prove.Unknown, Safety: safety}, nil)
	if strings.Contains(s.Sentence, "is safe") || s.Properties[1].Label != Vacuous {
		t.Errorf("got %q with\n%s\nwant no claim of safety, and a vacuous second invariant", s.Sentence, results(s))
	}
}

func TestAProofForSmallValuesIsNotLabelledProved(t *testing.T) {
	subject := subjectOf(t, terms)
	subject.Prove = func(c *claim.Claim) string {
		_, part := c.Request()
		return fmt.Sprint("prove ", part.Constants)
	}
	s := newSummary(subject)
	part := claim.Part{Constants: []string{"Max=3"}, Properties: []string{"negative", "grows"}}
	proof := &prove.Result{Options: prove.Options{Caps: prove.Caps{"term": 2}}}
	s.partlyProved([]*decide.Theorem{
		{Goal: decide.Safety, Smaller: true, Part: part, Proof: proof, Claim: claim.OfProof(subject.Program, proof, part)},
	})
	const want = `negative = undecided as written; proved for small values
too large = undecided
low = undecided
grows = reached in the proof for small values`
	if got := results(s); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	statement := Statement{
		Text:    "safety in runs of any length, with Max=3, the cap term=2; larger values can have a bug",
		Command: "prove [Max=3]",
	}
	if got := s.Rows(ProvedRow); len(got) != 1 || got[0].Statements[0] != statement {
		t.Errorf("the rows of the proof are %q, want %q", got, statement)
	}
}

func TestAGrowingValueHasAPositionAndOneNextStep(t *testing.T) {
	r := &prove.Result{
		Verdict: prove.Unknown, Reason: "integers grow", Growing: []string{"term"}, Cap: "term", SuggestedCap: "term=3",
	}
	subject := subjectOf(t, terms)
	subject.Prove = func(c *claim.Claim) string {
		o, part := c.Request()
		return fmt.Sprint(part.Properties, o.Caps)
	}
	part := claim.Part{Properties: []string{"negative", "too large"}}
	proof := &prove.Result{Options: prove.Options{Caps: prove.Caps{"term": 3}}}
	capped := &decide.Theorem{Goal: decide.Safety, Smaller: true, Part: part, Proof: proof}
	capped.Claim = claim.OfProof(subject.Program, proof, part)
	got := fmt.Sprint(OfProof(subject, r, &decide.Answer{Theorems: []*decide.Theorem{capped}}).Remarks())
	const want = "[{Obstacle [{there is no proof: integers grow (term changes at terms.ded:3) }]} " +
		"{Next [{to prove only that smaller instance, which can hide a flaw, run: [negative too large] term=3}]}]"
	if got != want {
		t.Errorf("Remarks() = %s, want %s", got, want)
	}
}

func TestOnlyATimeoutIsAnsweredWithALongerOne(t *testing.T) {
	v := &verify.Verdict{Kind: verify.Unknown, Reason: "stopped", Spec: failure.Spec{EOT: 4, EFF: 2}}
	for cause, want := range map[error]bool{context.DeadlineExceeded: true, errors.New("too large"): false} {
		next := fmt.Sprint(OfVerdict(subjectOf(t, terms), v, nil, cause).Rows(NextRow))
		if strings.Contains(next, "--timeout") != want {
			t.Errorf("after %q, the next step is %s", cause, next)
		}
	}
}

func TestTheWitnessIsProminentOnlyWithoutInvariants(t *testing.T) {
	const claim = `on(*)@1; sometimes("on") :- on(_);`
	for source, want := range map[string]bool{claim: true, claim + `never("off") :- on(N), notin on(N);`: false} {
		subject := subjectOf(t, source)
		subject.Run = func(failure.Spec, failure.Scenario) string { return "molly run terms.ded" }
		properties := decided(subject.Program, "on", "off")
		properties[len(properties)-1].Witness = &prove.Witness{}
		s := OfProof(subject, &prove.Result{Verdict: prove.Proved, Properties: properties}, nil)
		if got := fmt.Sprint(s.Remarks()); strings.Contains(got, "molly run terms.ded") != want {
			t.Errorf("%s has the remarks %s", source, got)
		}
	}
}

func TestTheManualDefinesEachLabel(t *testing.T) {
	page, err := os.ReadFile("../../../docs/checking.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "| Label | Meaning |")
	table, _, _ = strings.Cut(table, "\n\n")
	var defined []Label
	for _, row := range regexp.MustCompile("(?m)^\\| `([a-z ]+)` \\|").FindAllStringSubmatch(table, -1) {
		defined = append(defined, Label(row[1]))
	}
	want := []Label{Proved, NoViolation, Violated, Vacuous, Undecided, Reached, Unreached}
	if !slices.Equal(defined, want) {
		t.Errorf("the manual defines %q, want %q", defined, want)
	}
	for _, status := range []verify.Status{
		verify.StatusHolds, verify.StatusViolated, verify.StatusVacuous,
		verify.StatusReached, verify.StatusUnreached, verify.StatusUndecided,
	} {
		if !slices.Contains(want, LabelOf(status)) {
			t.Errorf("LabelOf(%q) = %q, which the manual does not define", status, LabelOf(status))
		}
	}
}
