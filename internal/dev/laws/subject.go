package laws

import (
	"context"
	"fmt"
	"math/big"
	"math/rand/v2"
	"slices"
	"strings"
	"testing/fstest"

	"molly"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/dedalus/syntax"
	"molly/failure"
)

// A subject is a loaded program with the failure model of its directive.
type subject struct {
	*molly.Question
	faults map[failure.Kind][]failure.Fault // the admissible faults; see faultsOf
	pooled *datalog.Program                 // the program for the reference evaluator, once it is needed
	free   *run                             // the failure-free run, once it is needed
}

// A loader loads programs. Parsing takes most of that time, so it reuses the clauses of the
// previous version of each file.
type loader struct {
	ctx    context.Context
	parsed map[string]*syntax.File
}

func newLoader(ctx context.Context) loader { return loader{ctx, map[string]*syntax.File{}} }

func (l loader) parse(name, text string) *syntax.File {
	if previous := l.parsed[name]; previous != nil {
		l.parsed[name] = previous.Reparse(text)
	} else {
		l.parsed[name] = syntax.Parse(name, text)
	}
	return l.parsed[name]
}

func (l loader) read(f files, define ...string) (*molly.Program, error) {
	fs := fstest.MapFS{}
	for name, text := range f {
		fs[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return molly.Sources{FS: fs, Syntax: l.parse, Define: define}.Load(l.ctx, mainFile)
}

func (l loader) subject(p *program) (*subject, error) {
	loaded, err := l.read(p.files())
	if err != nil {
		return nil, err
	}
	q, err := loaded.Question(molly.Options{})
	return &subject{Question: q}, err
}

// tooLarge reports whether a program exceeds the documented limit on the options of an input.
func tooLarge(err error) bool {
	return err != nil && strings.Contains(err.Error(), "from relations with few values")
}

// faultsOf lists the admissible faults of some kinds.
func (s *subject) faultsOf(kinds ...failure.Kind) (list []failure.Fault) {
	if s.faults == nil {
		s.faults = make(map[failure.Kind][]failure.Fault)
		for _, f := range s.Spec.Faults(s.Nodes) {
			s.faults[f.Kind] = append(s.faults[f.Kind], f)
		}
	}
	for _, k := range kinds {
		list = append(list, s.faults[k]...)
	}
	return list
}

func (s *subject) admits(sc failure.Scenario) bool { return sc.Admissible(s.Spec, s.Nodes) == nil }

// draw returns a random admissible scenario. Each kind of fault is equally likely to occur, and
// inputs are frequent, because most have no effect.
func (s *subject) draw(r *rand.Rand) (sc failure.Scenario) {
	kinds := slices.Collect(failure.AllKinds())
	r.Shuffle(len(kinds), func(i, j int) { kinds[i], kinds[j] = kinds[j], kinds[i] })
	for _, k := range kinds {
		list := s.faultsOf(k)
		attempts := pick(r, 0, 1, 1, 2)
		if k.OfTuple() && !k.OfMessage() {
			attempts = r.IntN(len(list)/2 + 2)
		}
		for range min(attempts, len(list)) {
			larger := failure.NewScenario(append(slices.Clip(sc), pick(r, list...))...)
			if s.admits(larger) {
				sc = larger
			}
		}
	}
	return sc
}

const (
	maxEnumerated = 64 // the most scenarios that are run exhaustively
	sampleSize    = 12 // the number of scenarios that are run otherwise
)

// scenarios returns all admissible scenarios if they are few, and otherwise a sample.
func (s *subject) scenarios(r *rand.Rand) (list []failure.Scenario, all bool) {
	if s.Spec.Scenarios(s.Nodes).Cmp(big.NewInt(maxEnumerated)) <= 0 {
		for sc := range s.Spec.Each(s.Nodes) {
			list = append(list, slices.Clone(sc))
		}
		return list, true
	}
	list = append(list, nil)
	for range sampleSize {
		list = append(list, s.draw(r))
	}
	return list, false
}

// translate returns the scenario of s with the same faults as a scenario of a similar program, and
// the inputs and faults that s does not allow.
func (s *subject) translate(faults []failure.Fault) (sc failure.Scenario, missing []failure.Fault) {
	for _, f := range faults {
		found, err := s.Spec.Inputs.Find(f)
		if err != nil || s.Spec.Allows(found, s.Nodes) != nil {
			missing = append(missing, f)
		} else {
			sc = append(sc, found)
		}
	}
	return failure.NewScenario(sc...), missing
}

// A run is an execution by the reference evaluator.
type run struct {
	*naive.Result
	subject  *subject
	scenario failure.Scenario
}

func (s *subject) run(sc failure.Scenario) *run {
	if len(sc) == 0 && s.free != nil {
		return s.free
	}
	if s.pooled == nil {
		s.pooled = s.Datalog().WithPool(s.Spec)
	}
	r := &run{must(naive.Run(s.pooled, s.Nodes, s.Spec, sc)), s, sc}
	if len(sc) == 0 {
		s.free = r
	}
	return r
}

var builtins = []string{"member", "now", "localtime", "paused", "boot", "crash", "outage"}

// state returns the tuples of the program's own relations at a time, sorted.
func (r *run) state(time int) (tuples []string) {
	p := r.subject.Datalog()
	for i, relation := range p.Relations {
		id := datalog.RelID(i)
		if relation.For == "" && !slices.Contains(builtins, relation.Name) {
			for _, args := range r.At(id, time) {
				tuples = append(tuples, datalog.FormatTuple(relation.Name, args))
			}
		}
	}
	slices.Sort(tuples)
	return tuples
}

// times returns the times at which a relation has a tuple.
func (r *run) times(name string) (times []int) {
	id, ok := r.subject.Datalog().Lookup(name)
	for time := 1; ok && time <= r.EOT; time++ {
		if len(r.At(id, time)) > 0 {
			times = append(times, time)
		}
	}
	return times
}

// violations returns the never tuples and the missing tuples, without their times, sorted.
func (r *run) violations() (list []string) {
	p := r.subject.Datalog()
	tuples := r.Never(p)
	if naive.ByPersistence(p) {
		tuples = r.Lost(p, r.subject.run(nil).Result)
	}
	for _, t := range tuples {
		list = append(list, datalog.FormatTuple(p.Relations[t.Relation].Name, t.Args))
	}
	for _, args := range r.Violated(p) {
		list = append(list, datalog.FormatTuple("post", args))
	}
	slices.Sort(list)
	return list
}

// difference describes the first difference between two runs of equal length, or returns "".
func (r *run) difference(other *run) string {
	for time := 1; time <= r.EOT; time++ {
		if d := difference(r.state(time), other.state(time)); d != "" {
			return fmt.Sprintf("at time %d it %s", time, d)
		}
	}
	return ""
}

// difference describes how the second list of tuples differs from the first, or returns "".
func difference(before, after []string) string {
	if slices.Equal(before, after) {
		return ""
	}
	return fmt.Sprintf("loses %v and gains %v", without(before, after), without(after, before))
}

func without(list, removed []string) []string {
	return slices.DeleteFunc(slices.Clone(list), func(s string) bool { return slices.Contains(removed, s) })
}

// must panics on an error that no generated program should cause. The panic fails the law.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
