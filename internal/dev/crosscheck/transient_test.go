package crosscheck

import (
	"math/big"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/dedalus/datalog"
	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify"
	"molly/verify/prove"
)

const retryingClient = `// molly: eot=10 eff=4 crashes=0
role client = "c";
role server = "s";
persistent pending;
may wants(client)@1..;
pending(C)@next :- wants(C), notin pending(C);
req(S, C)@async :- pending(C), server(S);
resp(C)@async :- req(_, C);
delete pending(C)@next :- resp(C);
`

const duellingProposers = `// molly: eot=16 eff=0 crashes=0 loss=no
role proposer = "p1", "p2";
role acceptor = "a";
persistent promised(A, P) key(A), decided;
start("p1")@1;
may start("p2")@1..;
prepare(A, P)@async :- (start(P) or nack(P)), acceptor(A);
promised(A, P), promise(P)@async :- prepare(A, P);
accept(A, P)@async :- promise(P), acceptor(A);
decided(A)@next :- accept(A, P), promised(A, P);
nack(P)@async :- accept(A, P), notin promised(A, P);
undecided(A) :- acceptor(A), notin decided(A);
transient undecided;
`

const unfairServer = `// molly: eot=8 eff=2 crashes=0
role client = "c1", "c2";
role server = "s";
persistent served;
waiting(C) :- client(C), notin served(C);
req(S, C)@async :- client(C), server(S);
grant(choose<C>)@async :- req(_, C);
served(C)@next :- grant(C);
transient waiting;
`

func parsed(t *testing.T, source string) *molly.Program {
	t.Helper()
	p, err := molly.Sources{}.Parse(t.Context(), "spec.ded", source)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func verified(t *testing.T, source string, o molly.Options) (*molly.Question, *verify.Verdict) {
	t.Helper()
	q, err := parsed(t, source).Question(o)
	if err != nil {
		t.Fatal(err)
	}
	v, err := q.Verify(t.Context(), molly.Search{Properties: true})
	if err != nil {
		t.Fatal(err)
	}
	return q, v
}

func TestProveTransient(t *testing.T) {
	sendsOnce := strings.Replace(retryingClient, ":- pending(C), server", ":- wants(C), server", 1)
	slower := "answered(C) :- resp(C); transient answered, pending;"
	for name, c := range map[string]struct {
		source  string
		verdict prove.Verdict
		loops   bool
		within  []int
	}{
		"retries":          {retryingClient + "transient pending;", prove.Proved, false, []int{3}},
		"own bounds":       {retryingClient + "asks(C) :- wants(C); transient asks, pending;", prove.Proved, false, []int{1, 3}},
		"equal bounds":     {retryingClient + slower, prove.Proved, false, []int{3, 3}},
		"least bound":      {retryingClient + "transient pending within 3;", prove.Proved, false, []int{0}},
		"bound too small":  {retryingClient + "transient pending within 2;", prove.Counterexample, false, nil},
		"sends once":       {sendsOnce + "transient pending;", prove.Counterexample, true, nil},
		"duel":             {duellingProposers, prove.Counterexample, true, nil},
		"unfair selection": {unfairServer, prove.Counterexample, true, nil},
	} {
		r, err := parsed(t, c.source).Prove(t.Context(), molly.Options{}, prove.Options{})
		if err != nil {
			t.Fatal(name, err)
		}
		var within []int
		for _, q := range r.Properties {
			within = append(within, q.Within)
		}
		loops := r.Verdict == prove.Counterexample && r.Witness.Loop.To > 0
		if r.Verdict != c.verdict || loops != c.loops || !slices.Equal(within, c.within) {
			t.Errorf("%s: %s, loop %t, bounds %v", name, r.Verdict, loops, within)
		}
	}
}

// A pass in which no tuple could have been overdue is vacuous.
func TestTransientVacuity(t *testing.T) {
	for _, c := range []struct {
		declaration string
		eot, eff    int
		vacuous     bool
	}{
		{"transient pending;", 10, 2, false},
		{"transient pending;", 10, 1, true}, // the first tuple holds at time 2
		{"transient pending within 5;", 9, 4, false},
		{"transient pending within 6;", 9, 4, true},
		{"transient pending within 5;", 7, 1, false},
		{"transient pending within 5;", 6, 1, true},
	} {
		_, v := verified(t, retryingClient+c.declaration, molly.Options{EOT: &c.eot, EFF: &c.eff})
		if v.Kind != verify.Certified || v.Vacuous != c.vacuous {
			t.Errorf("%s under %v: %s, vacuous %t", c.declaration, v.Spec, v.Kind, v.Vacuous)
		}
	}
}

// A post rule that accepts every name must not satisfy a transient relation.
func TestTransientBesidePrePost(t *testing.T) {
	_, v := verified(t, unfairServer+`pre("sane", C) :- client(C); post(Name, C) :- pre(Name, C);`, molly.Options{})
	violated := v.PropertiesWith(verify.StatusViolated)
	if len(violated) != 1 || violated[0].Name != "waiting" || violated[0].Keyword() != datalog.TransientProperty {
		t.Errorf("violated: %v", violated)
	}
}

func TestOutlook(t *testing.T) {
	answered := `pre("answered", C) :- client(C); post("answered", C) :- client(C), notin pending(C);`
	oneRequest := strings.Replace(retryingClient, "may wants(client)@1..", "wants(client)@8", 1)
	lostForever := strings.NewReplacer("@8", "@1", ":- pending(C), server", ":- wants(C), server").Replace(oneRequest)
	notes := []string{"disappears in a longer run", "`transient`", "starves an option", "A longer run may clear"}
	for name, c := range map[string]struct {
		source string
		want   []string
	}{
		"late input":   {retryingClient + answered, notes[:2]},
		"short run":    {oneRequest + answered, notes[:1]},
		"real failure": {lostForever + answered, nil},
		"starvation":   {unfairServer, notes[2:3]},
		"stuck":        {lostForever + "transient pending;", nil}, // the tests of its waits have followed it
		"unexplained":  {lostForever + "transient pending;", notes[3:]},
		"exceeded":     {lostForever + "transient pending within 3;", nil},
	} {
		q, v := verified(t, c.source, molly.Options{})
		why, err := q.Summarized(t.Context(), v)
		if name == "unexplained" {
			why.Cause = nil
		}
		var b strings.Builder
		if err != nil || v.Kind != verify.Counterexample || text.Verdict(&b, text.Style{}, q.Subject(), text.Search{Verdict: v}, why) != nil {
			t.Fatal(name, v.Kind, err)
		}
		for _, note := range notes {
			if strings.Contains(b.String(), note) != slices.Contains(c.want, note) {
				t.Errorf("%s: wrong about %q:\n%s", name, note, &b)
			}
		}
	}
}

func TestNeverRulesWithDifferentColumns(t *testing.T) {
	q, v := verified(t, `// molly: eot=2 eff=0 crashes=0
		p("a", 2)@1; p("a", 0)@1;
		never("one", N, 6 / K) :- p(N, K), K != 0;
		never("two", K) :- p(_, K), K > 1;
		never("none", 1 / K) :- p(_, K), K < 0;`, molly.Options{})
	var got []string
	for _, violation := range v.Findings[0].Violated {
		got = append(got, violation.Describe(q.Datalog()))
	}
	if want := []string{`never("one", "a", 3) holds at time 1`, `never("two", 2) holds at time 1`}; !slices.Equal(got, want) {
		t.Errorf("violated: %q", got)
	}
}

// The clauses that the error for a repeated header shows must fix it.
func TestResentHeaderShowsItsFix(t *testing.T) {
	lines := []string{
		`// molly: eot=5 eff=4 crashes=0 nodes=a,b async=yes`,
		`part item(N, _) of request(N);`,
		`want("a", 1)@1; want("a", 2)@2;`,
		`request("b")@async, item("b", X)@async :- want(N, X), N == "a";`,
		`never("empty") :- request(N), notin item(N, _);`,
	}
	q, err := parsed(t, strings.Join(lines, "\n")).Question(molly.Options{})
	if err != nil {
		t.Fatal(err)
	}
	_, err = q.Verify(t.Context(), molly.Search{})
	resent, ok := err.(*verify.ProgramError)
	if !ok {
		t.Fatal(err)
	}
	d := text.Overflow(q.Program.Program, resent)
	for _, e := range slices.Backward(d.Fixes[0].Edits) {
		line := &lines[e.Pos.Line-1]
		*line = (*line)[:e.Pos.Column-1] + e.Text + (*line)[e.Pos.Column-1:]
	}
	for _, changed := range []string{lines[1], lines[3], lines[4]} {
		if !strings.Contains(d.Hint, changed) {
			t.Errorf("the hint lacks %s:\n%s", changed, d.Hint)
		}
	}
	if _, v := verified(t, strings.Join(lines, "\n"), molly.Options{}); v.Kind != verify.Certified || v.Vacuous {
		t.Errorf("%s after the fix:\n%s", v.Kind, strings.Join(lines, "\n"))
	}
}

// The restriction to failure-free outcomes would hide every violation of a transient relation.
func TestTransientRefusesFailureFreeOutcomes(t *testing.T) {
	p, o := parsed(t, unfairServer), molly.Options{Outcomes: verify.FailureFree}
	q, err := p.Question(o)
	if err != nil {
		t.Fatal(err)
	}
	_, verifying := q.Verify(t.Context(), molly.Search{})
	_, proving := p.Prove(t.Context(), o, prove.Options{})
	_, exporting := q.ASP(t.Context())
	_, tolerating := p.Tolerance(t.Context(), o, molly.ToleranceOptions{})
	_, sweeping := verify.NewHorizons(t.Context(), q.Datalog(), verify.Options{Spec: q.Spec, Nodes: q.Nodes, Outcomes: o.Outcomes})
	for i, err := range []error{verifying, proving, exporting, tolerating, sweeping} {
		if err == nil || !strings.Contains(err.Error(), "cannot be combined with transient waiting (spec.ded:9)") {
			t.Errorf("analysis %d: %v", i, err)
		}
	}
}

func TestCertificateNamesTransient(t *testing.T) {
	for source, want := range map[string]string{
		unfairServer:                          "  violated: transient waiting\n",
		retryingClient + "transient pending;": "  transient relations are checked from EFF to time 10\n",
	} {
		q, v := verified(t, source, molly.Options{})
		c, err := q.Certify(t.Context(), v)
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		err = text.Checked(&out, text.Style{}, "spec.ded", q.Datalog(), c, nil, text.File{}, text.File{})
		if err != nil || !strings.Contains(out.String(), want) || strings.Contains(out.String(), "post") {
			t.Errorf("%v\n%s", err, &out)
		}
	}
}

// A tuple that appears late can hold forever in a certified program, so a pass must state this.
func TestPassesNameLateTuples(t *testing.T) {
	for bound, last := range map[string]string{"": "4", " within 3": "7"} {
		q, v := verified(t, retryingClient+"transient pending"+bound+";", molly.Options{})
		c, err := q.Certify(t.Context(), v)
		if err != nil {
			t.Fatal(err)
		}
		var checked strings.Builder
		err = text.Checked(&checked, text.Style{}, "", q.Datalog(), c, nil, text.File{}, text.File{})
		if err != nil {
			t.Fatal(err)
		}
		dir := t.TempDir()
		if _, err := q.Report(t.Context(), dir, v, molly.ReportOptions{}); err != nil {
			t.Fatal(err)
		}
		report, err := os.ReadFile(filepath.Join(dir, "index.html"))
		if err != nil {
			t.Fatal(err)
		}
		result := wire.NewVerify(q.Datalog(), v, verify.Options{}, (*big.Int).String)
		want := "tuples of pending that appear after time " + last
		for name, output := range map[string]string{
			"certificate": checked.String(), "report": string(report), "JSON": result.Properties[0].Note,
		} {
			if !strings.Contains(output, want) {
				t.Errorf("the %s lacks %q", name, want)
			}
		}
	}
}

// The client retransmits at times 2 to 4, but only the first answer deletes the tuple.
func TestAgainstNamesTheEffectiveRetransmission(t *testing.T) {
	fixed := retryingClient + "transient pending;"
	sendsOnce := strings.Replace(fixed, ":- pending(C), server", ":- wants(C), server", 1)
	q, v := verified(t, sendsOnce, molly.Options{})
	got, err := q.Against(t.Context(), v.Findings[0].Scenario, parsed(t, fixed))
	if err != nil || got.Node != "c" || got.Time != 2 {
		t.Errorf("got %+v, %v; want the step of c at time 2", got, err)
	}
}

// The lost reply is harmless by itself: the bug is that the server ignores the retries.
func TestCauseShowsIgnoredRetry(t *testing.T) {
	const lock = `
		role client = "c";
		role server = "s";
		persistent waiting, owner, holds;
		waiting(client)@1;
		acquire(S, C)@async :- waiting(C), server(S);
		owner(S, C)@next, grant(C)@async :- acquire(S, C), notin owner(S, _);
		delete waiting(C)@next, holds(C)@next :- grant(C);`
	for name, source := range map[string]string{
		"transient": lock + "transient waiting;",
		"queue":     lock + "queue acquire; transient waiting;",
		"async":     " async=yes" + lock + "transient waiting;",
		"post":      lock + "pre(C) :- client(C); post(C) :- holds(C);",
	} {
		q, v := verified(t, "// molly: eot=10 eff=3 crashes=0"+source, molly.Options{})
		const want = `s  ignores acquire from c because owner(c) holds`
		if cause := accountOf(t, q, v).cause; !strings.Contains(cause, want) {
			t.Errorf("%s:\n%s", name, cause)
		}
	}
}
