package crosscheck_test

import (
	"testing"

	"molly/dedalus"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
)

// certificateOf verifies a program under its directive and checks the certificate.
func certificateOf(t *testing.T, src string) *certify.Certificate {
	t.Helper()
	p := parse(t, src)
	s, err := p.Setting(dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	return newSample(t, src, p, verify.Options{Spec: s.Spec, Nodes: s.Nodes}).certificate
}

// Each program is correct only because of a limit on its declared faults.
func TestDeclaredFaultsObeyLimits(t *testing.T) {
	const twoHits = `persistent hit; never(N) :- hit(N), hit(M), N < M;`
	for _, src := range []string{
		"// molly: eot=2 eff=2 loss=no nodes=a,b\nfault hit(N) :- boot(N);",
		"// molly: eot=2 eff=2 loss=no nodes=a,b faults=1\nfault hit(N) up to 2 times :- boot(N);",
	} {
		if c := certificateOf(t, src+twoHits); c.Verdict != certify.Certified {
			t.Errorf("%s: %s", src, c.Verdict)
		}
	}
}

func TestEarlyCrashesDoNotCoverLateOnes(t *testing.T) {
	c := certificateOf(t, "// molly: eot=3 eff=0 crashes=1 crash-until=2 nodes=a,b\nnever(N) :- crash(N, _, 3);")
	for until, covered := range map[int]bool{0: false, 1: true, 2: true, 3: false} {
		q := c.Question
		q.Spec.CrashUntil = until
		if err := c.Answers(&q); (err == nil) != covered {
			t.Errorf("crash-until %d: %v", until, err)
		}
		q.Spec.Crashes = 0
		if err := c.Answers(&q); err != nil {
			t.Errorf("crash-until %d without crashes: %v", until, err)
		}
	}
}
