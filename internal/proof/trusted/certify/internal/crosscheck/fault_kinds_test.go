package crosscheck_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus/datalog/naive"
	"molly/failure"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
)

// violates reports, by running every scenario with the reference evaluator, whether one of
// them violates the invariant.
func violates(t *testing.T, s *sample, q *certify.Question) bool {
	t.Helper()
	p := s.program.Datalog()
	q.Spec.Inputs = p.Choices()
	free, err := naive.Run(p, q.Nodes, q.Spec, nil)
	if err != nil {
		t.Fatal(err)
	}
	for sc := range q.Spec.Each(q.Nodes) {
		run, err := naive.Run(p, q.Nodes, q.Spec, sc)
		if err != nil {
			t.Fatal(err)
		}
		if run.Breaks(p, free) || len(run.Overflows) > 0 {
			return true
		}
	}
	return false
}

// Under all fault kinds, every verdict has a certificate and agrees with enumeration. A certificate
// with an edited failure model is rejected unless its claim is still true.
func TestWideVerdicts(t *testing.T) {
	n := volume.Tiered(10, 40, 150)
	verdicts := map[string]int{}
	tried, still := 0, 0
	for seed := range uint64(n) {
		r := rand.New(rand.NewPCG(seed, 33))
		task := randprog.NewTask(r, randprog.Options{}, 700)
		p := parse(t, task.Source)
		spec := randprog.ShortSpec(r, task.Nodes, p.Datalog().Choices(), int64(volume.Of(500, 3000)))
		s := newSample(t, fmt.Sprintf("seed %d, %v: %v", seed, spec, task), p, verify.Options{Spec: spec, Nodes: task.Nodes})
		if s == nil {
			continue
		}
		verdict := s.certificate.Verdict
		verdicts[verdict]++
		q := s.certificate.Question
		if violates(t, s, &q) != (verdict == certify.Counterexample) {
			t.Errorf("%s is %s", s.name, verdict)
		}
		if verdict == certify.Counterexample {
			continue
		}
		for name, change := range changes {
			c := *s.certificate
			change(&c.Spec)
			if c.Spec == s.certificate.Spec {
				continue
			}
			tried++
			if s.check(c.Bytes()) != "" {
				continue
			}
			still++
			if violates(t, s, &c.Question) {
				t.Errorf("%s: it is valid with another %s: %v", s.name, name, c.Spec)
			}
		}
	}
	t.Logf("%v; %d specifications changed, %d are as true as before", verdicts, tried, still)
	if verdicts[certify.Certified] < n/10 || verdicts[certify.Counterexample] < n/10 || 2*still > tried {
		t.Error("that says too little")
	}
}

// changes lists edits that make a failure model allow more or different faults.
var changes = map[string]func(s *failure.Spec){
	"EFF":         func(s *failure.Spec) { s.EFF = min(s.EFF+1, s.EOT) },
	"crashes":     func(s *failure.Spec) { s.Crashes++ },
	"delay":       func(s *failure.Spec) { s.Delay++ },
	"less delay":  func(s *failure.Spec) { s.Delay = max(0, s.Delay-1) },
	"loss":        func(s *failure.Spec) { s.NoLoss = !s.NoLoss },
	"twice":       func(s *failure.Spec) { s.Twice = !s.Twice },
	"fifo":        func(s *failure.Spec) { s.FIFO = !s.FIFO },
	"restarts":    func(s *failure.Spec) { s.Restarts = min(s.Restarts+1, s.Crashes) },
	"faults":      func(s *failure.Spec) { s.MaxFaults++ },
	"any faults":  func(s *failure.Spec) { s.MaxFaults = 0 },
	"lossy":       func(s *failure.Spec) { s.Lossy = "" },
	"crashable":   func(s *failure.Spec) { s.Crashable = "" },
	"crash until": func(s *failure.Spec) { s.CrashUntil++ },
}

// A certificate's link sets and node sets must be in canonical form and name known nodes.
func TestLinkAndNodeSetsAreCanonical(t *testing.T) {
	s := newSample(t, "delivery/ack", load(t, "delivery/ack"), verify.Options{
		Spec: failure.Spec{EOT: 5, EFF: 3, Crashes: 1, Delay: 1, Lossy: "a->b,b->*", Crashable: "a,b"}, Nodes: []string{"a", "b", "c"},
	})
	for _, change := range []func(s *failure.Spec){
		func(s *failure.Spec) { s.Lossy = "b->*,a->b" },
		func(s *failure.Spec) { s.Lossy = "a->b,a->b,b->*" },
		func(s *failure.Spec) { s.Lossy = "a->b, b->*" },
		func(s *failure.Spec) { s.Lossy = "a" },
		func(s *failure.Spec) { s.Lossy = "a->d,b->*" },
		func(s *failure.Spec) { s.Crashable = "b,a" },
		func(s *failure.Spec) { s.Crashable = "a,b," },
		func(s *failure.Spec) { s.Crashable = "a,d" },
		func(s *failure.Spec) { s.CrashUntil = -1 },
		func(s *failure.Spec) { s.Delay = -1 },
		func(s *failure.Spec) { s.Restarts = 2 },
		func(s *failure.Spec) { s.MaxFaults = -1 },
	} {
		c := *s.certificate
		change(&c.Spec)
		if _, err := certify.Parse(c.Bytes()); err == nil {
			t.Errorf("%v is read", c.Spec)
		}
	}
}

// A new certificate has the current version, and a later one is refused.
func TestVersions(t *testing.T) {
	o := verify.Options{Spec: failure.Spec{EOT: 5, EFF: 3, Crashes: 1}, Nodes: []string{"a", "b", "c"}}
	file := string(newSample(t, "delivery/ack", load(t, "delivery/ack"), o).certificate.Bytes())
	rest, isCurrent := strings.CutPrefix(file, "molly certificate 9\n")
	if !isCurrent {
		t.Fatalf("the file begins with %.20q", file)
	}
	for _, version := range []string{"10", "0", "09", "+9", "-1", ""} {
		if _, err := certify.Parse([]byte("molly certificate " + version + "\n" + rest)); err == nil {
			t.Errorf("the version %q is accepted", version)
		}
	}
}

// Under all fault kinds, a search gives the certificate's verdict for each problem that the
// certificate covers.
func TestWideAnswers(t *testing.T) {
	n := volume.Tiered(7, 20, 60)
	answers := map[string]int{}
	for seed := range uint64(n) {
		r := rand.New(rand.NewPCG(seed, 34))
		task := randprog.NewTask(r, randprog.Options{}, 700)
		p := parse(t, task.Source)
		spec := randprog.ShortSpec(r, task.Nodes, nil, 3000)
		s := newSample(t, task.String(), p, verify.Options{Spec: spec, Nodes: task.Nodes})
		if s == nil {
			continue
		}
		for range volume.Of(20, 40) {
			q := s.certificate.Question
			for _, name := range slices.Sorted(maps.Keys(changes)) {
				if r.IntN(4) == 0 {
					changes[name](&q.Spec)
				}
			}
			q.Spec.EFF = max(0, q.Spec.EFF-r.IntN(3))
			q.Spec.Crashes = r.IntN(len(q.Nodes) + 1)
			q.Spec.Restarts = min(q.Spec.Restarts, q.Spec.Crashes)
			if s.certificate.Answers(&q) != nil || q.Spec.Scenarios(q.Nodes).BitLen() > volume.Of(7, 9) {
				continue
			}
			answers[s.certificate.Verdict]++
			if violates(t, s, &q) != (s.certificate.Verdict == certify.Counterexample) {
				t.Errorf("seed %d: the certificate says %s under %v, which is wrong under %v\n%s", seed, s.certificate.Verdict, s.certificate.Spec, q.Spec, task)
			}
		}
	}
	t.Log(answers)
	if answers[certify.Certified] < n || answers[certify.Counterexample] < n {
		t.Error("that is too few")
	}
}
