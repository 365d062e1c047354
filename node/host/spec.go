package host

import (
	"context"

	"molly/internal/code/conform"
	"molly/node"
)

// Spec describes a check against a Dedalus spec, as the flags --spec, --spec-invariants,
// --spec-define and --waive do.
type Spec = conform.Options

// AddSpec makes a system check each execution against a spec, for example in a test that runs a
// fuzz.Campaign. A confirmed mismatch is a violation, and an unconfirmed one is a gap in the coverage.
func AddSpec(ctx context.Context, system *node.System, spec Spec) error {
	return conform.Add(ctx, system, spec)
}
