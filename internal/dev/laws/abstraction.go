package laws

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/spec/obstacle"
)

// Abstraction is the law that each admissible run has an image in the system of package sentset:
// rounds with the same tracked tuples and the same violations, each of which is a sequence of moves.
// That also holds under caps which the run obeys.
func Abstraction() Law { return abstraction(abstractionBug{}) }

// An abstractionBug damages the abstract system. Its functions can be nil.
type abstractionBug struct {
	spec   func(*failure.Spec)
	system func(*sentset.System)
	lowers int64 // the caps are too low by this much
}

var precisionNames = []string{
	sentset.EverSent:        "ever sent",
	sentset.CountedRestarts: "counted restarts",
	sentset.Punctual:        "punctual",
	sentset.Consumed:        "consumed",
	sentset.CountedCopies:   "counted copies",
}

// allLevels has each untimed system, and the coarsest and the finest timed ones.
var allLevels = []level{
	{precision: sentset.EverSent}, {precision: sentset.CountedRestarts}, {precision: sentset.Punctual},
	{precision: sentset.Consumed}, {precision: sentset.CountedCopies},
	{sentset.CountedRestarts, sentset.Clocks}, {sentset.CountedRestarts, sentset.Timeouts},
	{sentset.Consumed, sentset.AllTimers},
}

// checkAbstractions returns the check of some levels.
func checkAbstractions(levels []level, bug abstractionBug) func(*trial) {
	return func(t *trial) {
		if s := t.load(t.program); s != nil {
			t.checkAbstraction(s, levels, bug)
		}
		if len(t.cases) > 0 {
			return
		}
		// Many generated invariants and choices read p(…)@k, which the system refuses.
		if s := t.load(t.edited(dropAbsoluteTimes)); s != nil {
			t.checkAbstraction(s, levels, bug)
		}
	}
}

func abstraction(bug abstractionBug) Law {
	check := checkAbstractions(allLevels, bug)
	evidence := slices.Concat(precisionNames, timingNames, []string{
		"never", "overflow", "abort by parts", "abort by timer", "abort by linearizable",
		"escape", "single moves", "joint moves", "arbitrary universe", "caps",
		"given omit", "given late", "given twice", "given lose", "given arrive", "given hold",
		"given crash", "given outage", "given pause", "given fault", "given input",
	})
	refused := []string{
		"@async aggregates", "p@k", "synced by", "lost writes",
	}
	prefer := preferences{
		excluded: refused, favored: "never", violated: true,
		additions: slices.Concat(runErrors, rareRules),
	}
	return Law{
		preferences: prefer, check: check, share: 1, decides: 0.6, evidence: evidence,
		sample: 50, sampleDecides: 25,
	}
}

func dropAbsoluteTimes(p *program) {
	for _, c := range p.clauses {
		for i, premise := range c.premises {
			c.premises[i], _, _ = strings.Cut(premise, "@")
		}
	}
}

func (t *trial) checkAbstraction(s *subject, levels []level, bug abstractionBug) {
	o := sentset.Options{Nodes: s.Nodes, Spec: s.Spec}
	o.Spec.EOT, o.Spec.EFF = 0, 0
	p := must(s.Source().Datalog().WithFaults(o.Nodes, o.Spec))
	if bug.spec != nil {
		bug.spec(&o.Spec)
	}
	var runs []*run
	derived := map[bool][]datalog.RelID{} // by whether the system is timed
	for _, l := range levels {
		o.Precision, o.Timing, o.Tracked = l.precision, l.timing, nil
		_, err := sentset.New(p, o)
		if obstacle.TimedPart.Has(err) {
			o.IgnoresParts = true
			_, err = sentset.New(p, o)
		}
		if err != nil {
			continue
		}
		for len(runs) < 6 {
			draw := pick(t.Rand, s.draw, s.drawDense)
			runs = append(runs, s.run(draw(t.Rand)))
		}
		timed := l.timing > sentset.Untimed
		if derived[timed] == nil {
			derived[timed] = trackable(p, o)
		}
		for _, o.Tracked = range [][]datalog.RelID{derived[timed], nil} {
			t.checkImages(p, o, runs, bug)
		}
	}
}

// checkImages checks some runs against one system, with random caps, floors and further tuples.
func (t *trial) checkImages(p *datalog.Program, o sentset.Options, runs []*run, bug abstractionBug) {
	o.ExactCopies = 1 + t.IntN(3) // so that short runs saturate some counts
	if p.Parts != nil {
		variant := t.IntN(4)
		o.LooseParts, o.IgnoresParts = variant == 0, o.IgnoresParts || variant == 1
	}
	model, err := sentset.New(p, o)
	if err != nil {
		return
	}
	if t.IntN(3) == 0 {
		o.Caps, o.HeldCaps = t.obeyedCaps(p, runs, bug.lowers)
		maps.DeleteFunc(o.Caps, func(c sentset.Column, _ int64) bool {
			_, isTime := model.Times.Floor(c)
			return isTime
		})
		if model, err = sentset.New(p, o); err != nil {
			return
		}
	}
	if model.Times != nil && t.IntN(3) == 0 {
		model = t.withRandomFloors(p, model, o)
	}
	if t.IntN(3) == 0 {
		t.addArbitraryTuples(model)
	}
	search := &imageSearch{trial: t, model: model, damage: bug.system}
	search.ground()
	for _, r := range runs {
		search.check(r)
	}
	t.checked(precisionNames[o.Precision])
	t.checked(timingNames[o.Timing])
	t.recordIgnoredParts(p, model)
	if len(o.Caps) > 0 {
		t.checked("caps")
	}
}

// obeyedCaps caps each integer column of the source at its largest value in some runs, less lowered.
// It skips messages, because the relation of a message lacks those that were lost.
func (t *trial) obeyedCaps(
	p *datalog.Program, runs []*run, lowered int64,
) (caps map[sentset.Column]int64, held []sentset.Column) {
	caps = map[sentset.Column]int64{}
	for _, id := range comparedRelations(p) {
		sends := func(r datalog.Rule) bool {
			return r.Timing == datalog.Asynchronous && p.Delivered(r.Head.Relation) == id
		}
		if slices.ContainsFunc(p.Rules, sends) {
			continue
		}
		for i, columnType := range p.Relations[id].Types {
			if columnType != datalog.Integer {
				continue
			}
			column := sentset.Column{Relation: id, Index: i}
			caps[column] = largestValue(p, column, runs) - lowered
			if t.IntN(2) == 0 {
				held = append(held, column)
			}
		}
	}
	return caps, held
}

// largestValue returns the largest value of a column in some runs, and at least 0.
func largestValue(p *datalog.Program, column sentset.Column, runs []*run) (largest int64) {
	for _, r := range runs {
		for time := 1; time <= r.EOT; time++ {
			for _, args := range r.tuplesOf(p, column.Relation, time) {
				largest = max(largest, args[column.Index].Number())
			}
		}
	}
	return largest
}

// comparedRelations lists the relations of the source, except for the built-in ones with times. It
// also omits pre and post, to which transient declarations add rules that the system lacks.
func comparedRelations(p *datalog.Program) (list []datalog.RelID) {
	for id := range datalog.RelID(len(p.Relations)) {
		hasTimes := id == p.Now || id == p.Crash || id == p.Outage
		isProgress := id == p.Pre || id == p.Post
		if (p.Relations[id].For == "" && !hasTimes && !isProgress) || id == p.Never {
			list = append(list, id)
		}
	}
	return list
}

// trackable lists the relations that a model agrees to track.
func trackable(p *datalog.Program, o sentset.Options) []datalog.RelID {
	return slices.DeleteFunc(comparedRelations(p), func(id datalog.RelID) bool {
		o.Tracked = []datalog.RelID{id}
		_, err := sentset.New(p, o)
		return err != nil
	})
}

// addArbitraryTuples adds well-formed tuples to the universe, as a damaged certificate could.
func (t *trial) addArbitraryTuples(m *sentset.Model) {
	suffixes := map[sentset.Kind][]datalog.Type{}
	suffixes[sentset.Sent] = []datalog.Type{datalog.Text}
	suffixes[sentset.Due] = []datalog.Type{datalog.Text, datalog.Integer}
	suffixes[sentset.Copies] = suffixes[sentset.Due]
	suffixes[sentset.Several] = suffixes[sentset.Sent]
	suffixes[sentset.Uses] = []datalog.Type{datalog.Integer}
	for range 60 {
		kind := pick(t.Rand,
			sentset.Stored, sentset.Stored, sentset.Sent, sentset.Due, sentset.Copies, sentset.Uses,
			sentset.Several, sentset.Behind, sentset.Origin)
		tuple := sentset.Tuple{Kind: kind, Relation: datalog.RelID(t.IntN(len(m.Program.Relations)))}
		types := slices.Concat(m.Program.Relations[tuple.Relation].Types, suffixes[kind])
		if kind == sentset.Sent {
			types = append(types, m.TiedTypes(tuple.Relation)...)
		}
		if t.IntN(3) == 0 {
			tuple.Kind = pick(t.Rand,
				sentset.Time, sentset.Running, sentset.WasDown, sentset.Faults, sentset.Outages, sentset.Ahead)
			tuple.Relation = pick(t.Rand, tuple.Relation, datalog.NoRelation)
			types = []datalog.Type{datalog.Text, datalog.Integer}[:1+t.IntN(2)]
		}
		for _, column := range types {
			value := datalog.Int(pick[int64](t.Rand, 0, 0, 1, 1, 2, 3, -1, math.MaxInt64))
			if column == datalog.Text {
				value = datalog.String(pick(t.Rand, "a", "a", "b", "b", "elsewhere"))
			}
			tuple.Args = append(tuple.Args, value)
		}
		if m.WellFormed(tuple) {
			m.Add(tuple)
			t.checked("arbitrary universe")
		}
	}
}

// ambiguousPart is the name of a part that its header may not identify.
const ambiguousPart = "loose"

// runErrors lists additions to a program with which some runs overflow or abort. No property reads
// their relations.
var runErrors = []func(*generator){
	func(g *generator) {
		head := fmt.Sprintf("huge(N, V + %d)%s", int64(math.MaxInt64), g.timing())
		g.add("%s :- %s", head, g.protocolRelation().atom("N", "V"))
	},
	func(g *generator) {
		duration := g.of("after V - 1", "every V")
		g.add("alarm(N)@next :- %s %s", g.protocolRelation().atom("N", "V"), duration)
	},
	addAmbiguousPart,
	func(g *generator) {
		g.add(`asks(N, V, "read", 0) :- %s`, g.protocolRelation().atom("N", "V"))
		g.add("answers(N, V, 0)@next :- asks(N, V, _, _), V > 0")
		g.add("linearizable asks, answers as register from 0 up to 1 open")
	},
}

// rareRules lists additions with the timers and locations that no form generates.
var rareRules = []func(*generator){
	func(g *generator) {
		g.add("ghost overdue")
		g.add("overdue(%s, V)%s :- %s %s", g.of("N", `"a"`), g.of("", "@next"),
			g.protocolRelation().atom("N", "V"), g.of("after 1", "every 2", "after V % 2"))
	},
	func(g *generator) {
		g.add("ghost witnessed")
		g.add("witnessed(N, V)@next :- %s, %s", g.protocolRelation().atom("N", "V"),
			g.of("crash(_, N, _)", "notin crash(_, _, _)", "paused(_)", `notin member("b", _)`))
	},
	func(g *generator) {
		g.add(`outside("elsewhere", 1)@%s`, g.timeRange())
		g.add("outside(N, V) :- %s", g.protocolRelation().atom("N", "V"))
		g.add("astray(%s, V)%s :- outside(N, V)", g.of("N", `"a"`, `"elsewhere"`), g.timing())
	},
}
