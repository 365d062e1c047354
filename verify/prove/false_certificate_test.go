package prove

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/legacy"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/certify"
)

// Each certificate below is written for its own program, so that only its claim can be wrong. As a control,
// the same construction must give a valid certificate for a variant of the program that sends no message.

// falseProperty is violated exactly if its program sends a message.
type falseProperty struct {
	name, rules string
	onlySafety  bool
}

// outsideSteps reports whether the search of interleaved steps refuses the property.
func (q falseProperty) outsideSteps() bool {
	return strings.HasPrefix(q.name, "default") || strings.HasPrefix(q.name, "bounded")
}

var falseProperties = []falseProperty{
	{"never", `never(N) :- got(N);`, true},
	{"pre and post", `pre(N) :- got(N); post(N) :- start(N, 2);`, false},
	{"default invariant", ``, false},
	{"default invariant with a claim", `sometimes("got") :- got(_);`, false},
	{"transient", `transient got;`, false},
	{"bounded transient", `transient got within 1;`, false},
	{"transient with a true never", `transient got; never(N) :- start(N, 2);`, false},
	{"linearizable", `call("b", 1, "read", 0) :- start("b", 1); done(N, 1, 7) :- msg(N);
		linearizable call, done as register from 0;`, true},
}

func (q falseProperty) problem(t *testing.T, violated, queued bool, settings string) (*dedalus.Program, Options) {
	source := `persistent got; msg("b")@async :- start("a", 1); got(N) :- msg(N);` + q.rules
	if violated {
		source += `start("a", 1)@1; start("b", 1)@1;`
	} else {
		source += `start("a", 0)@1;`
	}
	if queued {
		source += `queue msg;`
	}
	if !strings.Contains(settings, "crashes") {
		settings += " crashes=1"
	}
	return problem(t, source, "nodes=a,b "+settings)
}

func wantRejection(t *testing.T, err error, reason string) {
	t.Helper()
	if !isInvalid(err) || !strings.Contains(err.Error(), reason) {
		t.Errorf("got %v, want a rejection with %q", err, reason)
	}
}

func wantVersion(t *testing.T, file []byte, version int) {
	t.Helper()
	if first, _, _ := strings.Cut(string(file), "\n"); !strings.HasSuffix(first, fmt.Sprint(" ", version)) {
		t.Fatalf("line 1 is %q, want version %d", first, version)
	}
}

// checkClaimedProof checks a certificate that has the right state variables and no clause.
func checkClaimedProof(t *testing.T, q falseProperty, version int, violated bool) error {
	settings := map[int]string{2: "pauses=1", 5: "async=reliable", 6: "async=yes", 7: "async=reliable crashes=0"}
	p, o := q.problem(t, violated, version == 3, settings[version])
	invariant := &Invariant{Interleaved: true}
	if version < 5 {
		m, err := newModel(p.Datalog(), o)
		must(t, err)
		s, err := m.closed(t.Context())
		must(t, err)
		invariant = s.export(nil)
	}
	if version >= 4 {
		invariant.States = 1
	}
	r := &Result{Verdict: Proved, Options: o, Invariant: invariant}
	if version == 6 && !q.onlySafety {
		r.Recovery = UnknownRecovery
	} else if version == 7 {
		r.Recovery = 9
	}
	claimed := r.Certificate(p)
	claimed.OldVersion = version
	file := claimed.Bytes()
	wantVersion(t, file, version)
	c, err := ParseCertificate(file)
	must(t, err)
	return c.Check(t.Context(), p)
}

func TestFalseProofCertificates(t *testing.T) {
	reasons := map[int]string{4: "state violates the property", 5: "a sequence of steps violates", 6: "of steps violates", 7: "a sequence of rounds violates"}
	for version := 1; version <= 7; version++ {
		for _, q := range falseProperties {
			t.Run(fmt.Sprint(version, " ", q.name), func(t *testing.T) {
				err := checkClaimedProof(t, q, version, true)
				if version == 7 && q.onlySafety {
					wantRejection(t, err, "a recovery time only for pre, post")
					return
				}
				if version >= 5 && q.outsideSteps() {
					wantRejection(t, err, "interleaved steps do not apply")
					return
				}
				if version == 5 && !q.onlySafety {
					wantRejection(t, err, "only on a reliable network without loss, delay or crashes")
					return
				}
				wantRejection(t, err, cmp.Or(reasons[version], "the clauses do not imply the property"))
				must(t, checkClaimedProof(t, q, version, false))
			})
		}
	}
}

// checkClaimedVerdict checks a bounded certificate. A pass has the right clauses, and a proof of one step.
func checkClaimedVerdict(t *testing.T, q falseProperty, version int, violated bool, verdict string) error {
	settings := map[int]string{2: "delay=1", 5: "pauses=1"}
	p, o := q.problem(t, violated, version == 6, settings[version])
	c := &certify.Certificate{Verdict: verdict, Invariant: certify.InvariantOf(p.Datalog()), Inboxes: version == 6}
	c.Question = certify.Question{
		Program: certify.Identity(p), Nodes: o.Nodes, Spec: o.Bounded(5, 2), Outcomes: certify.AllOutcomes,
	}
	hasNever := strings.Contains(c.Invariant, certify.Never)
	if version == 1 && hasNever {
		t.Skip("version 1 cannot express never")
	}
	c.Vacuous = !violated && !hasNever
	c.OldVersion = version
	if version <= 2 {
		c.Program = legacy.Digests(p)[0]
	}
	if verdict == certify.Certified {
		plain, err := certify.AskPruned(t.Context(), p.Datalog(), &c.Question, nil)
		must(t, err)
		c.CNF = plain.DIMACS()
		c.Proof = "0\n"
	} else {
		c.Violated = []string{`got("b")@5`}
	}
	if version == 4 {
		c.Hints = "\n"
	}
	wantVersion(t, c.Bytes(), version)
	c, err := certify.Parse(c.Bytes())
	must(t, err)
	_, err = legacy.CheckCertificate(t.Context(), p, c, nil)
	return err
}

func TestFalseBoundedCertificates(t *testing.T) {
	for version := 1; version <= 7; version++ {
		for _, q := range falseProperties {
			t.Run(fmt.Sprint(version, " ", q.name), func(t *testing.T) {
				err := checkClaimedVerdict(t, q, version, true, certify.Certified)
				wantRejection(t, err, "does not follow by unit propagation")
				must(t, checkClaimedVerdict(t, q, version, false, certify.Certified))
				if version != 4 { // that version has only passes
					err := checkClaimedVerdict(t, q, version, false, certify.Counterexample)
					wantRejection(t, err, "violates nothing")
				}
			})
		}
	}
}

func TestFailureFreeOutcomesCannotCertifyATransientRelation(t *testing.T) {
	p, o := falseProperty{rules: "transient got;"}.problem(t, true, false, "")
	c := &certify.Certificate{Verdict: certify.Certified, Invariant: certify.InvariantOf(p.Datalog()), Vacuous: true}
	c.Question = certify.Question{
		Program: certify.Identity(p), Nodes: o.Nodes, Spec: o.Bounded(5, 2), Outcomes: certify.FailureFree,
	}
	plain, err := certify.AskPruned(t.Context(), p.Datalog(), &c.Question, nil)
	must(t, err)
	c.CNF, c.Proof = plain.DIMACS(), "0\n"
	wantRejection(t, certify.Check(t.Context(), p, c, nil), "does not cover transient relations")
}

func TestFalsePropertiesAreNotProved(t *testing.T) {
	for _, q := range falseProperties {
		for _, only := range []portfolio.Selection{portfolio.All, portfolio.OnlySteps} {
			p, o := q.problem(t, true, true, "async=reliable")
			o.engines = only
			o.NoSearch = true
			want := Counterexample
			if only == portfolio.OnlySteps && q.outsideSteps() {
				want = Unknown
			}
			if r, err := Prove(t.Context(), p.Datalog(), o); err != nil || r.Verdict != want {
				t.Errorf("%s, engines %v: got %s (%s), want %s", q.name, only, r.Verdict, r.Reason, want)
			}
		}
	}
}
