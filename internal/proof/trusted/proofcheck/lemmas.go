package proofcheck

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"reflect"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/check"
	"molly/internal/proof/trusted/limit"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/obstacle"
)

// checkLemmas builds the abstract system for the certificate's tuples, and checks the lemmas.
func (c *Proof) checkLemmas(ctx context.Context, p *datalog.Program) (Checked, error) {
	if err := c.checkLemmaFields(p); err != nil {
		return Checked{}, err
	}
	checked, err := c.checkAbstraction(ctx, p)
	if wrong, is := errors.AsType[*check.InvalidError](err); is {
		return Checked{}, invalid("%v", wrong)
	} else if errors.Is(err, limit.ErrTooLarge) {
		return Checked{}, obstacle.Uncheckable.Because(err)
	}
	return checked, err
}

// checkLemmaFields rejects each claim that the check would not confirm.
func (c *Proof) checkLemmaFields(p *datalog.Program) error {
	rest := c.Invariant
	rest.State, rest.Clauses, rest.Abstraction, rest.Labels, rest.Open = nil, nil, nil, nil, 0
	switch {
	case c.Abstraction.Progress == nil && (!OnlySafety(p) || c.Recovery != 0):
		return invalid("without the field progress, lemmas prove only never invariants")
	case c.Abstraction.Progress != nil && (OnlySafety(p) || c.Recovery != UnknownRecovery):
		return invalid("the field progress needs pre, post or a transient relation, and proves no recovery time")
	case c.Abstraction.timing() < sentset.Untimed:
		return invalid("the timing %q is unknown", c.Abstraction.Timing)
	case c.Abstraction.Timing != "" && c.Abstraction.Progress != nil:
		return invalid("an abstraction with a timing proves no progress")
	case c.Abstraction.Timing == "" && c.Abstraction.Floors != nil:
		return invalid("an abstraction without a timing has no floors")
	case len(c.State) > 0 || !reflect.ValueOf(rest).IsZero():
		return invalid("a proof by lemmas has only clauses and an abstraction")
	case c.Abstraction.ConsumesMessages && !c.Abstraction.CountsRestarts:
		return invalid("an abstraction that consumes messages also counts restarts")
	case c.Abstraction.ConsumesQueued && !c.Abstraction.ConsumesMessages:
		return invalid("an abstraction that consumes queued messages also consumes the others")
	case c.Abstraction.CountsCopies && !c.Abstraction.ConsumesQueued:
		return invalid("an abstraction that counts copies also consumes queued messages")
	}
	return nil
}

func (c *Proof) checkAbstraction(ctx context.Context, p *datalog.Program) (Checked, error) {
	subject, progress, err := c.GroundLemmas(ctx, p)
	if err != nil {
		return Checked{}, err
	}
	inv := check.Invariant{Sets: c.Abstraction.Sets, Clauses: c.Clauses}
	if progress == nil {
		return subject, check.Check(ctx, subject.Abstract, inv)
	}
	return subject, check.Progress(ctx, subject.Abstract, inv, *progress, c.Abstraction.Progress.proof())
}

// GroundLemmas returns the system that a proof by lemmas is about, and its properties of progress or nil.
// It does not check the lemmas.
func (c *Proof) GroundLemmas(ctx context.Context, p *datalog.Program) (Checked, *limit.Properties, error) {
	m, err := LemmaModel(p, c.translation())
	if err != nil {
		return Checked{}, nil, invalid("%v", err)
	}
	var progress *limit.Properties
	var tracked []datalog.RelID
	if c.Abstraction.Progress != nil {
		if progress, err = ProgressProperties(m); err != nil {
			return Checked{}, nil, invalid("lemmas do not prove progress, because %v", err)
		}
		tracked = progress.Relations()
	}
	abstract, err := c.abstractSystem(m, tracked)
	if err != nil {
		return Checked{}, nil, invalid("%v", err)
	}
	system, err := abstract.Ground(ctx)
	return Checked{Program: p, Abstract: system, WithFaults: m.Source}, progress, err
}

// abstractSystem returns the model with the certificate's tuples. Too few cannot hide a run, because
// leaving them is a violation too.
func (c *Proof) abstractSystem(m *translate.Model, tracked []datalog.RelID) (*sentset.Model, error) {
	if len(c.Abstraction.Tuples) > math.MaxUint16 {
		return nil, fmt.Errorf("there are more than %d tuples", math.MaxUint16)
	}
	for _, words := range c.Abstraction.Tuples {
		if t, ok := parseTuple(m.Source, words); ok {
			tracked = append(tracked, t.Relation) // the claims can have added it
		}
	}
	floors := map[string]int64{} // not nil, so that the model does not choose them
	maps.Copy(floors, c.Abstraction.Floors)
	if c.Abstraction.Timing != "" {
		tracked = append(tracked, m.Source.Sometimes()) // their rules can put times in further columns
	}
	abstract, err := Abstract(m, sentset.Options{
		Precision: c.Abstraction.precision(), Timing: c.Abstraction.timing(), Floors: floors,
		LooseParts: !c.Abstraction.TiesParts, IgnoresParts: c.Abstraction.IgnoresParts, Tracked: tracked,
	})
	if err != nil {
		return nil, fmt.Errorf("lemmas do not apply, because %w", err)
	}
	for i, words := range c.Abstraction.Tuples {
		if t, ok := parseTuple(abstract.Program, words); !ok || !abstract.WellFormed(t) || abstract.Add(t) != i {
			return nil, fmt.Errorf("tuple %d is repeated, or does not fit the program: %q", i, strings.Join(words, " "))
		}
	}
	return abstract, nil
}

// parseTuple reads a kind, the name of a relation or "", and values as in a program.
func parseTuple(p *datalog.Program, words []string) (t sentset.Tuple, ok bool) {
	if len(words) < 2 {
		return t, false
	}
	t.Kind = sentset.Kind(words[0])
	if t.Relation, ok = p.Lookup(words[1]); !ok && words[1] != "" {
		return t, false
	}
	for _, word := range words[2:] {
		if n, err := strconv.ParseInt(word, 10, 64); err == nil {
			t.Args = append(t.Args, datalog.Int(n))
		} else if text, err := strconv.Unquote(word); err == nil {
			t.Args = append(t.Args, datalog.String(text))
		} else {
			return t, false
		}
	}
	return t, true
}

func (stored *ProgressProof) proof() limit.Proof {
	proof := limit.Proof{Window: stored.Window, Witnesses: stored.Witnesses, PostHolds: stored.PostHolds}
	for _, n := range stored.Settled {
		proof.Settled = append(proof.Settled, limit.Change{Latch: max(n, -n) - 1, Rises: n > 0})
	}
	return proof
}
