package theorem

import (
	"context"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/dev/laws"
	"molly/internal/dev/randprog"
)

// A program is a generated spec, with the facts that its generator knows about it.
type program struct {
	generator       string
	source, library string
	// patience is longer than every wait that ends, after the faults of a run have stopped.
	patience int
	caps     []string // for prove to choose from
	planted  *script
	flawed   bool      // the planted run violates a property
	late     bool      // only a long search reaches that violation
	boundary *boundary // nil for most programs
	// onlyProve means that the trial runs only prove and check-certificate, which costs far less.
	onlyProve bool
}

// hasBounds reports whether the directive has both EOT and EFF.
func (p program) hasBounds() bool { return len(givenBounds.FindAllString(p.source, -1)) >= 2 }

var givenCrashUntil = regexp.MustCompile(` crash-until=(\d+)`)

// lastCrash returns the crash-until of the directive, or 0.
func (p program) lastCrash() (time int) {
	if match := givenCrashUntil.FindStringSubmatch(p.source); match != nil {
		time, _ = strconv.Atoi(match[1])
	}
	return time
}

// usualPatience suits programs with a few tuples, and timers of a few rounds.
const usualPatience = 80

type generator struct {
	name     string
	generate func(context.Context, *rand.Rand) (program, error)
}

// generators take turns by seed. Those whose programs often have a proof get several turns.
var generators = []generator{
	{"Counting", fromSource(randprog.Counting)},
	{"Recovering", fromSource(randprog.Recovering)},
	{"Messaging", fromSource(randprog.Messaging)},
	{"Late", lateProgram},
	{"FaultyMessaging", fromSource(randprog.FaultyMessaging)},
	{"LosslessProgress", fromSource(losslessProgress)},
	{"laws", combinedProgram},
	{"Program", fromSource(plainProgram)},
	{"Capped", cappedProgram},
	{"Recovering", fromSource(randprog.Recovering)},
	{"Counting", fromSource(randprog.Counting)},
	{"Timed", timedProgram},
	{"LosslessProgress", fromSource(losslessProgress)},
	{"Late", lateProgram},
	{"FaultyMessaging", fromSource(randprog.FaultyMessaging)},
	{"laws", combinedProgram},
	{"Recovering", fromSource(randprog.Recovering)},
	{"Relay", fromSource(randprog.Relay)},
	{"Program", fromSource(plainProgram)},
	{"Slow", slowProgram},
}

// clocked has programs whose safety depends on time.
var clocked = generator{"Clocked", fromSource(func(r *rand.Rand) string { return randprog.Clocked(r).Source() })}

// timedPartsProgram has no timers. Only its proof is special, so few of these programs take the other commands.
func timedPartsProgram(_ context.Context, r *rand.Rand) (program, error) {
	const patience, allCommandsOneIn = 20, 20
	source := randprog.TimedParts(r).Source()
	return program{source: source, patience: patience, onlyProve: r.IntN(allCommandsOneIn) > 0}, nil
}

func generate(ctx context.Context, generators []generator, seed uint64, r *rand.Rand) (program, error) {
	g := generators[seed%uint64(len(generators))]
	p, err := g.generate(ctx, r)
	p.generator = g.name
	return p, err
}

var counterDeclaration = regexp.MustCompile(`persistent (term|epoch|session|laps)\(`)

func fromSource(source func(*rand.Rand) string) func(context.Context, *rand.Rand) (program, error) {
	return func(_ context.Context, r *rand.Rand) (program, error) {
		p := program{source: source(r) + "\n", patience: usualPatience}
		var caps []string
		for _, match := range counterDeclaration.FindAllStringSubmatch(p.source, -1) {
			caps = append(caps, randomCap(match[1], r))
		}
		if caps != nil {
			p.caps = []string{strings.Join(caps, ",")}
		}
		return p, nil
	}
}

func randomCap(counter string, r *rand.Rand) string { return fmt.Sprint(counter, "=", 2+r.IntN(3)) }

// losslessProgress often adds a fault of links, which unlike those of the network can outlast EFF.
func losslessProgress(r *rand.Rand) string {
	source := randprog.LosslessProgress(r)
	if strings.Contains(source, "fifo") { // it excludes them
		return source
	}
	return strings.Replace(source, "\n", pick(r, "", "", " delay=1", " delay=2", " twice=yes")+"\n", 1)
}

func plainProgram(r *rand.Rand) string {
	source := randprog.Program(r, randprog.Options{Nodes: 2, MaxRules: 9, WithInvariant: true, NoOverflow: true})
	return "// molly: nodes=a,b " + pick(r, "", "crashes=1", "delay=1", "loss=no") + "\n" + source
}

var givenBounds = regexp.MustCompile(` e(ot|ff)=\d+`)

// combinedProgram has any language forms and fault kinds. Most lose their bounds.
func combinedProgram(ctx context.Context, r *rand.Rand) (program, error) {
	source, library, err := laws.Source(ctx, uint64(r.Uint32()))
	if r.IntN(4) > 0 {
		source = givenBounds.ReplaceAllString(source, "")
	}
	return program{source: source, library: library, patience: usualPatience}, err
}

func timedProgram(_ context.Context, r *rand.Rand) (program, error) {
	p := randprog.Timed(r)
	return program{source: p.Source, patience: p.Rounds, caps: []string{randomCap("seq", r)}}, nil
}

// slowProgram waits for a known time, and then finishes, stays stuck or violates never.
func slowProgram(_ context.Context, r *rand.Rand) (program, error) {
	side := pick(r, 3, 5, 12)
	property := pick(r, `pre(N) :- peer(N); post(N) :- done(N);`,
		`waits(N) :- peer(N), notin done(N); transient waits;`, `never("late") :- done("a");`)
	livelock := pick(r, "", pick(r, randprog.Livelocks...))
	source := randprog.Slow(pick(r, randprog.Delays...), livelock, property, side, r.IntN(3) == 0)
	return program{source: source + "\n", patience: 2*side*side + usualPatience}, nil
}

var twoNodes = []string{"a", "b"}

func lateProgram(_ context.Context, r *rand.Rand) (program, error) {
	p := randprog.Late(r)
	m := model{failure.Bounds{EOT: p.EOT, EFF: p.EFF}, twoNodes}
	return program{
		source: p.Source, patience: randprog.LatePatience, caps: []string{randomCap(p.Counter, r)},
		planted: &script{"planted", m, p.Faults}, flawed: p.Flawed, late: true,
	}, nil
}

// cappedProgram forbids the last values of a random run. One cap admits that run, and the other does not.
func cappedProgram(ctx context.Context, r *rand.Rand) (program, error) {
	c := randprog.Capped(int(r.Int32()))
	source := "// molly: " + c.Settings + "\n" + c.Source
	p := program{source: source + `never("unreached") :- mark(_, 9);` + "\n", patience: usualPatience}
	parsed, diagnostics := dedalus.ParseString(mainFile, p.source)
	if parsed == nil {
		return p, fmt.Errorf("%v", diagnostics)
	}
	setting, err := parsed.UnlistedSetting(dedalus.Settings{EOT: new(9), EFF: new(6)})
	if err != nil {
		return p, err
	}
	for _, s := range randomScripts(ctx, parsed.Datalog(), model{setting.Spec.Bounds(), twoNodes}, 9, 1, r) {
		drawn, err := evaluate(ctx, parsed.Datalog(), s)
		if err != nil { // such as a part that changes under its header
			continue
		}
		if state, highest := drawn.lastTerms(); state != "" {
			s.origin = "planted"
			p.source = source + `never("reached") :- ` + state + ";\n"
			p.caps = []string{fmt.Sprint("term=", highest), fmt.Sprint("term=", max(highest-1, 1))}
			p.planted, p.flawed = &s, true
		}
	}
	return p, nil
}

// lastTerms returns the last state of a capped program as premises, and its highest term at any time.
func (r *run) lastTerms() (premises string, highest int64) {
	term, _ := r.Program().Lookup("term")
	for time := 1; time <= r.EOT(); time++ {
		for _, args := range r.tuples(term, time) {
			highest = max(highest, args[1].Number())
		}
	}
	var state []string
	for _, name := range []string{"term", "mark"} {
		relation, _ := r.Program().Lookup(name)
		for _, args := range r.tuples(relation, r.EOT()) {
			state = append(state, datalog.FormatTuple(name, args))
		}
	}
	return strings.Join(state, ", "), highest
}
