package main

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"

	"molly"
)

// expiring is a context that ends after its error has been read some number of times.
type expiring struct {
	context.Context
	cancel func()
	left   atomic.Int64
}

func (e *expiring) Err() error {
	if e.left.Add(-1) < 0 {
		e.cancel()
	}
	return e.Context.Err()
}

// These certificates are valid only for an earlier meaning of their spec, which is tried last.
func TestALimitDoesNotInvalidateAnOldCertificate(t *testing.T) {
	const base = "testdata/manifests/verdicts/ghost-timer-pause"
	program, err := molly.Load(t.Context(), base+".ded")
	if err != nil {
		t.Fatal(err)
	}
	bounded, err := molly.ReadCertificate(base + ".cert")
	if err != nil {
		t.Fatal(err)
	}
	stored, err := readStored(base + "-prove.cert")
	if err != nil {
		t.Fatal(err)
	}
	for name, check := range map[string]func(context.Context) error{
		"bounded": func(ctx context.Context) error {
			_, err := new(certificateCheck).check(ctx, program, bounded, nil)
			return err
		},
		"unbounded": func(ctx context.Context) error {
			_, err := new(certificateCheck).checkProof(ctx, program, stored.proof)
			return err
		},
	} {
		for reads := int64(0); ; reads += 1 + reads/8 {
			ctx := &expiring{}
			ctx.Context, ctx.cancel = context.WithCancel(t.Context())
			ctx.left.Store(reads)
			err := check(ctx)
			if err == nil && reads > 0 {
				break
			}
			if !errors.Is(err, context.Canceled) {
				t.Fatalf("%s, after %d reads: got %v, want the limit", name, reads, err)
			}
		}
	}
}
