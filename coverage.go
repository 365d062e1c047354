package molly

import (
	"context"

	"molly/verify/coverage"
)

// Coverage deletes each rule, premise and declaration of the protocol in turn and verifies the
// mutants, to show that every invariant can fail. The errors are those of [Question.Verify]. If a
// limit ends the analysis, the result is partial.
func (q *Question) Coverage(ctx context.Context, o coverage.Options) (*coverage.Result, error) {
	return coverage.Analyze(ctx, q.Program.Program, q.options(), o)
}
