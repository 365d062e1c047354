package prove

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"molly/datalog"
	"molly/dedalus"
	"molly/internal/induction/check"
	"molly/internal/induction/lemmas"
	"molly/internal/induction/limit"
	"molly/internal/induction/sentset"
	"molly/internal/spec/obstacle"
)

// Abstraction describes the system of a proof by lemmas. Unless its fields restrict that, any message that was
// ever sent can arrive again, and a node that can restart or pause can do so any number of times. A timer can
// expire at any time, unless Timing says otherwise.
type Abstraction struct {
	// CountsRestarts means that the limit on restarts applies.
	CountsRestarts bool `json:"counts_restarts,omitempty"`
	// ConsumesMessages means that the failure model's network applies too.
	ConsumesMessages bool `json:"consumes_messages,omitempty"`
	// ConsumesQueued means that queued messages are no exception to that.
	ConsumesQueued bool `json:"consumes_queued,omitempty"`
	// CountsCopies means that the network is reliable, and the state counts the copies of each message. A
	// message can arrive any number of times once more than 8 of its copies were in flight together.
	CountsCopies bool `json:"counts_copies,omitempty"`
	// Timing is empty, or one of these, each of which includes the previous ones:
	//
	//   - "clocks": the state has times relative to the current round, and localtime obeys the skew.
	//   - "timeouts": all nodes move in each round, and the timers with `after` expire on time.
	//   - "timers": so do the others. FIFO links keep their order, and a queue of consumed messages must deliver one.
	Timing string `json:"timing,omitempty"`
	// Floors has, for each column of times, such as "promised/2", the value that stands for all earlier times too.
	Floors map[string]int64 `json:"floors,omitempty"`
	// Tuples lists all that a state can have. Each has a kind, the name of a relation or "", and values as in a
	// program.
	Tuples [][]string `json:"tuples"`
	// Sets has indexes of Tuples, from 0. A set holds in a state that has one of its tuples.
	Sets [][]uint16 `json:"sets"`
	// Progress is set if the proof also covers progress.
	Progress *ProgressProof `json:"progress,omitempty"`
}

// exactCopies is part of the meaning of [Abstraction.CountsCopies], so it cannot change. Flow control with
// a window of N needs N.
const exactCopies = 8

var timingNames = []string{
	sentset.Untimed: "", sentset.Clocks: "clocks", sentset.Timeouts: "timeouts", sentset.AllTimers: "timers",
}

// level returns that of the abstraction. An unknown timing is negative.
func (a *Abstraction) level() level {
	return level{a.precision(), sentset.Timing(slices.Index(timingNames, a.Timing))}
}

func (a *Abstraction) precision() sentset.Precision {
	switch {
	case a.CountsCopies:
		return sentset.CountedCopies
	case a.ConsumesQueued:
		return sentset.Consumed
	case a.ConsumesMessages:
		return sentset.Punctual
	case a.CountsRestarts:
		return sentset.CountedRestarts
	}
	return sentset.EverSent
}

// names returns a name for each set, for a certificate, which lacks the patterns.
func (a *Abstraction) names() (list [][]string) {
	for i := range a.Sets {
		list = append(list, []string{fmt.Sprintf("[set %d]", i+1)})
	}
	return list
}

func (x *induction) export(found *lemmas.Invariant) *Invariant {
	a := &Abstraction{
		CountsRestarts:   x.abstract.Precision >= sentset.CountedRestarts,
		ConsumesMessages: x.abstract.Precision >= sentset.Punctual,
		ConsumesQueued:   x.abstract.Precision >= sentset.Consumed,
		CountsCopies:     x.abstract.Precision == sentset.CountedCopies,
		Timing:           timingNames[x.abstract.Timing],
		Tuples:           [][]string{}, Sets: append([][]uint16{}, found.Sets...),
	}
	if x.abstract.Times != nil {
		a.Floors = x.abstract.Times.Floors()
	}
	for _, t := range x.abstract.Universe {
		words := []string{string(t.Kind), ""}
		if t.Relation != datalog.NoRelation {
			words[1] = x.abstract.Program.Relations[t.Relation].Name
		}
		for _, v := range t.Args {
			words = append(words, v.String())
		}
		a.Tuples = append(a.Tuples, words)
	}
	inv := &Invariant{State: [][]string{}, Clauses: append([][]int{}, found.Clauses...), Abstraction: a}
	for _, form := range found.Forms {
		inv.labels = append(inv.labels, []string{x.label(form)})
	}
	return inv
}

// parseTuple is the inverse of the notation in [Abstraction.Tuples].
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

// checkLemmas builds the abstract system for the certificate's tuples, and checks the lemmas.
func (c *Certificate) checkLemmas(ctx context.Context, source *dedalus.Program) error {
	if err := c.checkClaim(source); err != nil {
		return invalid("%v", err)
	}
	// Reject each claim that the check would not confirm.
	p, rest := source.Datalog(), c.Invariant
	rest.State, rest.Clauses, rest.Abstraction, rest.labels = nil, nil, nil, nil
	switch {
	case c.Abstraction.Progress == nil && (!onlySafety(p) || c.Recovery != 0):
		return invalid("without the field progress, lemmas prove only never invariants")
	case c.Abstraction.Progress != nil && (onlySafety(p) || c.Recovery != UnknownRecovery):
		return invalid("the field progress needs pre, post or a transient relation, and proves no recovery time")
	case c.Abstraction.level().timing < sentset.Untimed:
		return invalid("the timing %q is unknown", c.Abstraction.Timing)
	case c.Abstraction.Timing != "" && c.Abstraction.Progress != nil:
		return invalid("an abstraction with a timing proves no progress")
	case c.Abstraction.Timing == "" && c.Abstraction.Floors != nil:
		return invalid("an abstraction without a timing has no floors")
	case len(c.State) > 0 || !reflect.ValueOf(rest).IsZero():
		return invalid("a proof by lemmas has only clauses and an abstraction")
	case c.Inboxes != (p.Queues != nil):
		return invalid("the field inboxes does not match the program's queues")
	case c.Abstraction.ConsumesMessages && !c.Abstraction.CountsRestarts:
		return invalid("an abstraction that consumes messages also counts restarts")
	case c.Abstraction.ConsumesQueued && !c.Abstraction.ConsumesMessages:
		return invalid("an abstraction that consumes queued messages also consumes the others")
	case c.Abstraction.CountsCopies && !c.Abstraction.ConsumesQueued:
		return invalid("an abstraction that counts copies also consumes queued messages")
	}
	err := c.checkAbstraction(ctx, p)
	if wrong, is := errors.AsType[*check.InvalidError](err); is {
		return invalid("%v", wrong)
	} else if errors.Is(err, limit.ErrTooLarge) {
		return unsupported(obstacle.Uncheckable.Because(err))
	}
	return err
}

func (c *Certificate) checkAbstraction(ctx context.Context, p *datalog.Program) error {
	m, err := newLemmaModel(p, c.Options())
	if err != nil {
		return invalid("%v", err)
	}
	var progress *limit.Properties
	var tracked []datalog.RelID
	if c.Abstraction.Progress != nil {
		if progress, err = m.progressProblem(); err != nil {
			return invalid("lemmas do not prove progress, because %v", err)
		}
		tracked = progress.Relations()
	}
	abstract, err := c.abstractSystem(m, tracked)
	if err != nil {
		return invalid("%v", err)
	}
	system, err := abstract.Ground(ctx)
	if err != nil {
		return err
	}
	inv := check.Invariant{Sets: c.Abstraction.Sets, Clauses: c.Clauses}
	if progress == nil {
		err = check.Check(ctx, system, inv)
	} else {
		err = check.Progress(ctx, system, inv, *progress, c.Abstraction.Progress.proof())
	}
	if err != nil {
		return err
	}
	return c.validate(ctx, p, abstractBasis(m.Source, system))
}

// abstractSystem returns the model with the certificate's tuples. Too few cannot hide a run, because
// leaving them is a violation too.
func (c *Certificate) abstractSystem(m *model, tracked []datalog.RelID) (*sentset.Model, error) {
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
	abstract, err := m.abstraction(c.Abstraction.level(), floors, tracked)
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
