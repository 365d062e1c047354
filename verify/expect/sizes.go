package expect

import (
	"context"
	"slices"
	"strings"
	"sync"

	"molly/dedalus"
	"molly/internal/decide/idle"
	"molly/internal/spec/roles"
	"molly/verify/prove"
)

// readSizes parses the words of a line. With sizes=ROLE=3,5 it has one expectation for each size, as if it listed those nodes.
func (l *line) readSizes(ctx context.Context, p *dedalus.Program, words []word) (list []Expectation) {
	const key = "sizes="
	i := slices.IndexFunc(words, func(w word) bool { return strings.HasPrefix(w.text, key) })
	arrow := slices.IndexFunc(words, func(w word) bool { return isArrow(w.text) })
	if i < 0 || i > arrow {
		return []Expectation{l.read(ctx, p, words)}
	}
	at, rest := words[i], slices.Delete(slices.Clone(words), i, i+1)
	sizes, err := roles.ParseSizes(strings.TrimPrefix(at.text, key))
	if err != nil {
		l.fail(at, err.Error(), "write `sizes=server=3,5,7`")
		return nil
	}
	own := l.read(ctx, p, rest)
	if len(l.found) == 0 && own.Verdict != Proved && own.Verdict != Certified {
		l.fail(at, "sizes needs the verdict proved or certified", "for a size that fails, list its nodes with role=")
	}
	var smaller *sharedProof
	for _, size := range sizes.Counts {
		if len(l.found) > 0 {
			break
		}
		e, err := own.resized(ctx, p, sizes.Role, size)
		if err != nil {
			if ctx.Err() == nil { // otherwise the line may well be correct
				l.fail(at, err.Error(), "")
			}
			break
		}
		if e.Unbounded() {
			e.smaller = smaller
			smaller = &sharedProof{expectation: e}
		} else {
			l.inputs(ctx, &e, p, at, nil)
		}
		list = append(list, e)
	}
	return list
}

// resized returns the expectation for another size of a role, given the program of its file.
func (e Expectation) resized(ctx context.Context, p *dedalus.Program, name string, size int) (Expectation, error) {
	role, err := roles.Named(e.Program(p), name)
	if err != nil {
		return e, err
	}
	instance, err := roles.Instance{Source: e.Program(p), Nodes: e.Nodes, Spec: e.Spec}.Resize(ctx, role, size)
	if err != nil {
		return e, err
	}
	isResized := func(r dedalus.Role) bool {
		return slices.ContainsFunc(instance.Resized, func(other dedalus.Role) bool { return other.Name == r.Name })
	}
	e.Roles = append(slices.DeleteFunc(slices.Clone(e.Roles), isResized), instance.Resized...)
	e.resizedRole = &role
	e.variant, e.Nodes, e.Spec = instance.Source, instance.Nodes, instance.Spec
	e.Spec.Inputs = nil // they were listed for other nodes
	e.given.Nodes = e.Nodes
	e.given.Crashable, e.given.Pausable, e.given.Lossy = new(e.Spec.Crashable), new(e.Spec.Pausable), new(e.Spec.Lossy)
	return e, nil
}

// idleNodes returns the mismatch for a pass at a size whose new nodes take no part, or "".
func (e Expectation) idleNodes(ctx context.Context, found Outcome) string {
	if e.resizedRole == nil || (found.Verdict != Proved && found.Verdict != Certified) {
		return ""
	}
	instance := roles.Instance{Source: e.variant, Nodes: e.Nodes, Spec: e.Spec}
	instance.Spec.Inputs = nil // they were listed for the bounds of the expectation
	if why := idle.Nodes(ctx, *e.resizedRole, instance, 0); why != "" {
		return "no verdict: " + why
	}
	return ""
}

// sharedProof is the proof of one size, whose lemmas seed the larger ones. Expectations can run in any order, in
// parallel or in different shards, so the first of those searches for it.
type sharedProof struct {
	expectation Expectation

	lock  sync.Mutex
	known bool
	proof *prove.Result // nil if that size is not proved
}

// get returns the proof, or nil. The receiver can be nil too.
func (s *sharedProof) get(ctx context.Context) *prove.Result {
	if s == nil {
		return nil
	}
	s.lock.Lock()
	defer s.lock.Unlock()
	if !s.known {
		a, err := s.expectation.runProof(ctx, s.expectation.variant.Datalog())
		if err == nil && a.Attempt.Verdict == prove.Proved {
			s.proof = a.Attempt
		}
		s.known = ctx.Err() == nil
	}
	return s.proof
}
