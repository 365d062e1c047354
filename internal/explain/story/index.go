package story

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/facts"
)

// Index turns the facts of a run into steps, and finds what each step reads. It creates each step
// once, on demand, and selects none.
type Index struct {
	*facts.History
	Messages []*Step // every delivery between nodes

	ctx           context.Context
	conflict      *[]Claim                  // the views of the conflict are steps, unlike other views
	byRelation    map[datalog.RelID][]*Step // the messages
	arrivals      map[arrival][]*Step
	sends         map[arrival]*Step       // the first delivery, by the time of sending
	firstArrivals map[arrival]int         // by tuple without its time
	events        map[failure.Fault]*Step // the faults of nodes, and the inputs
	inputs        map[facts.TupleAt]*Step
	steps         map[stepKey]*Step
	collected     map[eval.FactID]*reads
	gains         map[eval.FactID]*Step
	ticks         map[*Step]bool
	// ofGoal is set if the steps explain a goal. They must suffice for it, so a renewal is a Gain too.
	ofGoal    bool
	continued map[[2]eval.FactID]bool // caches [Index.continues]
}

func newIndex(ctx context.Context, run *eval.Run, deliveries fates, conflict *[]Claim) *Index {
	x := &Index{
		History:       facts.NewHistory(ctx, run, facts.NewSchema(run.Program())),
		ctx:           ctx,
		conflict:      conflict,
		byRelation:    map[datalog.RelID][]*Step{},
		arrivals:      map[arrival][]*Step{},
		events:        map[failure.Fault]*Step{},
		inputs:        map[facts.TupleAt]*Step{},
		steps:         map[stepKey]*Step{},
		collected:     map[eval.FactID]*reads{},
		gains:         map[eval.FactID]*Step{},
		sends:         map[arrival]*Step{},
		firstArrivals: map[arrival]int{},
		ticks:         map[*Step]bool{},
		continued:     map[[2]eval.FactID]bool{},
	}
	x.indexScenario()
	x.indexMessages(deliveries)
	return x
}

type stepKey struct {
	kind Kind
	facts.TupleAt
}

// step returns the step of a kind for a tuple, and whether it is new.
func (x *Index) step(kind Kind, tuple datalog.Fact) (*Step, bool) {
	key := stepKey{kind, facts.KeyOf(tuple)}
	if s := x.steps[key]; s != nil {
		return s, false
	}
	x.steps[key] = newStep(kind, x.NodeOf(tuple), tuple.Time, tuple)
	return x.steps[key], true
}

func (x *Index) sortSteps(steps []*Step) {
	slices.SortStableFunc(steps, func(a, b *Step) int {
		return cmp.Or(
			a.Time-b.Time, a.phase()-b.phase(), int(a.Kind)-int(b.Kind), x.Nodes[a.Node]-x.Nodes[b.Node],
			int(a.Tuple.Relation-b.Tuple.Relation), x.Nodes[a.To]-x.Nodes[b.To],
			datalog.CompareTuples(a.Tuple.Args, b.Tuple.Args), a.Message().Arrives-b.Message().Arrives,
			int(a.Timeout().Timer-b.Timeout().Timer),
		)
	})
}
