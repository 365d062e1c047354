package dedalus

import (
	"context"
	"errors"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
)

// WithoutKey is the name of the flag, and the key of an expectation, that removes a guard.
const WithoutKey = "without"

// WithoutPrefix begins the removal of a guard in a list of definitions, as in "without 42:notin fenced".
const WithoutPrefix = WithoutKey + " "

// RejectRemoval returns an error if one of a user's definitions removes a guard. Only the flag may do that, because a
// command without it does not name the guard in its result.
func RejectRemoval(definitions ...string) error {
	if slices.ContainsFunc(definitions, func(d string) bool { return strings.HasPrefix(d, WithoutPrefix) }) {
		return errors.New("a definition cannot remove a guard; use --without with verify, prove or draw")
	}
	return nil
}

// removal is the difference between a program and the spec as written.
type removal struct {
	guard datalog.RemovedGuard
	// caused has the static warnings that the spec as written lacks, such as a variable that is now used once.
	caused Diagnostics
}

// Without is [Program.Reload] for files that lack a guard, and have all else on the same lines. The program and
// its reloaded versions name the guard, and have only the static warnings of the spec as written.
func (p *Program) Without(ctx context.Context, guard datalog.RemovedGuard, files []*syntax.File) (*Program, Diagnostics) {
	marked := *p
	marked.removal = &removal{guard: guard}
	q, found := marked.Reload(ctx, files)
	if q == nil {
		return nil, found
	}
	q.removal.caused = withoutSimilar(q.AllFindings(), p.AllFindings())
	return q, q.withoutCaused(found)
}

// withoutCaused drops the warnings that the removal of a guard has caused.
func (p *Program) withoutCaused(found Diagnostics) Diagnostics {
	if p.removal == nil {
		return found
	}
	return withoutSimilar(found, p.removal.caused)
}

// withoutSimilar drops each diagnostic that has the code and the line of one of some others.
func withoutSimilar(list, others Diagnostics) Diagnostics {
	return slices.DeleteFunc(slices.Clone(list), func(d Diagnostic) bool {
		return slices.ContainsFunc(others, func(o Diagnostic) bool {
			return d.Code == o.Code && d.Pos.File == o.Pos.File && d.Pos.Line == o.Pos.Line
		})
	})
}
