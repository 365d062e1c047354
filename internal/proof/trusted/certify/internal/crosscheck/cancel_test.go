package crosscheck_test

import (
	"context"
	"errors"
	"testing"

	"molly/failure"
	"molly/internal/dev/tier"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
)

// counted is a context that ends after a given number of checks.
type counted struct {
	context.Context
	left int
}

func (c *counted) Err() error {
	c.left--
	if c.left < 0 {
		return context.Canceled
	}
	return nil
}

// A check that is canceled at any point reports the cancellation, never a valid or invalid certificate.
func TestChecksEnd(t *testing.T) {
	tier.Slow(t, "solves large problems")
	const never = 1 << 40
	abc := []string{"a", "b", "c"}
	for _, s := range []*sample{
		newSample(t, "loopy", parse(t, loopy), verify.Options{Spec: failure.Spec{EOT: 3, EFF: 3}, Nodes: abc}),
		newSample(t, "votes", parse(t, votes), verify.Options{Spec: failure.Spec{EOT: 3, EFF: 2}, Nodes: abc}),
		newSample(t, "delivery/retry", load(t, "delivery/retry"), verify.Options{Spec: failure.Spec{EOT: 4, EFF: 2, Crashes: 1}, Nodes: abc}),
		newSample(t, "delivery/ack", load(t, "delivery/ack"), verify.Options{Spec: failure.Spec{EOT: 8, EFF: 7, Crashes: 1}, Nodes: abc}),
	} {
		whole := &counted{context.Background(), never}
		if err := certify.Check(whole, s.program, s.certificate, nil); err != nil {
			t.Fatalf("%s: %v", s.name, err)
		}
		asked := never - whole.left
		t.Logf("%s: the context is asked %d times", s.name, asked)
		if asked < 50 {
			t.Errorf("%s: the context is asked only %d times", s.name, asked)
		}
		for n := 0; n < asked; n += 1 + asked/400 {
			err := certify.Check(&counted{context.Background(), n}, s.program, s.certificate, nil)
			if !errors.Is(err, context.Canceled) {
				t.Fatalf("%s: it ends at the %dth question, and the check says %v", s.name, n, err)
			}
		}
	}
}
