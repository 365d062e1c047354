package relative

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/clock"
	"molly/internal/spec/linear"
	"molly/internal/spec/obstacle"
)

// Column is an argument position of a relation.
type Column = clock.Column

// Problem is a program whose times are to be made relative.
type Problem struct {
	// Program is edited in place, so it must own its lists of relations and rules.
	Program *datalog.Program
	// Rules has the IDs of the rules that matter. The others keep their text.
	Rules []int
	// Clocks have a node and a time. The caller supplies their images, which must not be negative.
	Clocks []datalog.RelID
	// Links are the pairs of columns between which the caller copies values.
	Links [][2]Column
	// Floors is the result of an earlier [Times.Floors], or nil to choose them.
	Floors map[string]int64
	// Depths has the rounds for which the times in some relations should stay exact, if floors are chosen.
	Depths map[datalog.RelID]int64
	// Outages means that a node can go down.
	Outages bool
}

// Times describes the times of a rewritten program.
type Times struct {
	// Origin has the location 0 and the image of time 0. The caller supplies it.
	Origin datalog.RelID
	// Vague has a tuple in a round whose image the rules cannot derive.
	Vague datalog.RelID

	program *datalog.Program
	clocks  []datalog.RelID
	// linked has an earlier column for each one that shares its floor. Only the earliest is in floors.
	linked map[Column]Column
	floors map[Column]int64

	earliest int64 // at most 0, and at most each time that a fact states
	outages  bool
}

// clockFloor is below all readings, so they are never old.
const clockFloor = -1

// Rewrite makes the times of a program relative. The error is an obstacle, or describes unfit floors.
func Rewrite(problem Problem) (*Times, error) {
	p := problem.Program
	t := &Times{program: p, clocks: problem.Clocks, linked: map[Column]Column{}, floors: map[Column]int64{}}
	t.outages = problem.Outages
	integers := []datalog.Type{datalog.Integer, datalog.Integer}
	t.Origin = t.declare(datalog.Relation{Name: "#origin", For: "now", Types: integers})
	t.Vague = t.declare(datalog.Relation{For: "now", Types: integers[:1]})
	for _, pair := range slices.Concat(problem.Links, t.extremeLinks()) {
		t.link(pair[0], pair[1])
	}
	t.findColumns(problem.Rules)
	if err := t.checkColumns(); err != nil {
		return nil, err
	}
	for id := range datalog.RelID(len(p.Relations)) {
		t.earliest = min(t.earliest, slices.Min(t.statedTimes(id)))
	}
	rules, err := t.normalize(problem.Rules)
	if err != nil {
		return nil, err
	}
	if problem.Floors == nil {
		t.chooseFloors(rules, problem.Depths)
	} else if err := t.adoptFloors(problem.Floors); err != nil {
		return nil, err
	}
	p.Facts = slices.Clone(p.Facts)
	for i, f := range p.Facts {
		p.Facts[i].Args = t.Later(f.Relation, f.Args, int64(f.Time))
	}
	return t, t.replace(rules)
}

func (t *Times) link(a, b Column) {
	a, b = t.first(a), t.first(b)
	if compareColumns(a, b) > 0 {
		a, b = b, a
	}
	if a != b {
		t.linked[b] = a
	}
}

// first returns the earliest of the columns that are linked with one.
func (t *Times) first(c Column) Column {
	if earlier, found := t.linked[c]; found {
		return t.first(earlier)
	}
	return c
}

// Floor returns the floor of a column, and whether it holds times. A nil receiver has none.
func (t *Times) Floor(c Column) (floor int64, isTime bool) {
	if t == nil {
		return 0, false
	}
	floor, isTime = t.floors[t.first(c)]
	return floor, isTime
}

func (t *Times) isTime(c Column) bool {
	_, isTime := t.Floor(c)
	return isTime
}

func (t *Times) isClock(c Column) bool { return slices.Contains(t.clocks, c.Relation) }

// In reports whether a relation has a column of times.
func (t *Times) In(id datalog.RelID) bool {
	for i := 0; t != nil && id != datalog.NoRelation && i < t.program.Relations[id].Arity(); i++ {
		if t.isTime(Column{Relation: id, Index: i}) {
			return true
		}
	}
	return false
}

// Later returns the image of a tuple some rounds later. It keeps any values after the relation's columns.
func (t *Times) Later(id datalog.RelID, args []datalog.Value, rounds int64) []datalog.Value {
	args = slices.Clone(args)
	for i, v := range args {
		if floor, isTime := t.Floor(Column{Relation: id, Index: i}); isTime {
			args[i] = datalog.Int(max(v.Number(), floor+rounds) - rounds)
		}
	}
	return args
}

// IsOld reports whether a tuple has an old time, so that it can be the image of several.
func (t *Times) IsOld(id datalog.RelID, args []datalog.Value) bool {
	for i, v := range args {
		if floor, isTime := t.Floor(Column{Relation: id, Index: i}); isTime && v.Number() <= floor {
			return true
		}
	}
	return false
}

// findColumns follows the readings of the clocks through heads and negated atoms.
func (t *Times) findColumns(rules []int) {
	for _, id := range append(slices.Clip(t.clocks), t.Origin) {
		t.floors[Column{Relation: id, Index: 1}] = clockFloor
	}
	for known := 0; known < len(t.floors); {
		known = len(t.floors)
		for _, id := range rules {
			r := t.newRule(&t.program.Rules[id])
			r.eachTarget(func(term *datalog.Term, c Column) {
				if r.mentionsTime(*term) && !t.isTime(c) {
					t.floors[t.first(c)] = 0
				}
			})
		}
	}
}

// checkColumns refuses the times that get into a relation, or matter, in a way that no rule shows.
func (t *Times) checkColumns() error {
	if err := t.checkParts(); err != nil {
		return err
	}
	for id := range datalog.RelID(len(t.program.Relations)) {
		if !t.In(id) {
			continue
		}
		if use := t.fixedUse(id); use != "" {
			return &obstacle.Obstacle{Kind: obstacle.FixedTimes, Relations: []string{t.program.SourceName(id)}, Name: use}
		}
	}
	return nil
}

// checkParts refuses times in a message with parts. Two old headers have one image, which would not identify their parts.
func (t *Times) checkParts() error {
	p := t.program
	for _, d := range p.Parts {
		for _, id := range []datalog.RelID{d.Header, d.Relation} {
			if t.In(id) {
				return &obstacle.Obstacle{
					Kind: obstacle.TimedPart, Pos: d.Pos, Name: p.SourceName(d.Header), Relations: []string{p.SourceName(id)},
				}
			}
		}
	}
	return nil
}

// fixedUse names a use of a relation that needs the exact values of its times, or returns "".
func (t *Times) fixedUse(id datalog.RelID) string {
	p := t.program
	choice := p.Relations[id].Choice
	optional := choice != nil && choice.Optional
	switch {
	case optional && !choice.Fault.IsDeclared() && choice.Repeats < failure.Unlimited:
		return "an input with a limit"
	case slices.ContainsFunc(p.Lasting, func(f datalog.Fact) bool { return f.Relation == id }):
		return "also stated by a lasting fact"
	case choice == nil && slices.ContainsFunc(p.Inputs, func(in datalog.Input) bool { return in.Relation == id }):
		return "also a may fact"
	case t.isTime(Column{Relation: id}):
		return "located by one of them"
	case p.BuiltIn(id):
		return "built in"
	case slices.Max(t.statedTimes(id)) >= linear.Limit:
		return "also stated by a fact with a very large time"
	}
	return ""
}

// statedTimes returns 0, and the times that the facts of a relation state.
func (t *Times) statedTimes(id datalog.RelID) []int64 {
	times := []int64{0}
	for _, f := range t.program.Facts {
		for i, v := range f.Args {
			if f.Relation == id && t.isTime(Column{Relation: id, Index: i}) {
				times = append(times, v.Number())
			}
		}
	}
	return times
}

// adjustable lists the columns with floors of their own, except those of the clocks.
func (t *Times) adjustable() []Column {
	return slices.DeleteFunc(slices.SortedFunc(maps.Keys(t.floors), compareColumns), t.isClock)
}

func compareColumns(a, b Column) int {
	if a.Relation != b.Relation {
		return int(a.Relation - b.Relation)
	}
	return a.Index - b.Index
}
