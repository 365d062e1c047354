package molly

import (
	"context"

	"molly/verify/repair"
)

// Repair searches for small edits of the protocol after which it is certified. It changes no file.
// The errors are those of [Question.Verify]. If a limit ends the search, the result is partial.
func (q *Question) Repair(ctx context.Context, o repair.Options) (*repair.Result, error) {
	return repair.Search(ctx, q.Program.Program, q.options(), o)
}
