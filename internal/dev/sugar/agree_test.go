package sugar

import (
	"bytes"
	"cmp"
	"context"
	"flag"
	"fmt"
	"maps"
	"math/big"
	"math/rand/v2"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/tier"

	"molly"
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/dedalus/format"
	"molly/failure"
	"molly/internal/dev/clingo"
	"molly/internal/dev/volume"
	"molly/internal/lint"
	"molly/internal/output/asp"
	"molly/internal/output/text"
	"molly/internal/proof/trusted/certify"
	"molly/provenance"
	"molly/verify"
	"molly/verify/prove"
)

// task is a random program with a failure model that is small enough to enumerate.
type task struct {
	*testing.T
	*program
	text    string
	random  *rand.Rand
	source  *dedalus.Program
	lowered *datalog.Program
	pooled  *datalog.Program // lowered, with the rules of an asynchronous network
	options verify.Options
	fixed   failure.Scenario // see drawFaults
	free    failure.Spec
}

// family is a distribution of programs and failure models.
type family struct {
	models []string
	faults bool             // see generator
	fits   func(*task) bool // whether the task is small enough
	// messages skips, before parsing them, the programs without messages or with many inputs.
	messages bool
}

var plain = family{models: models, fits: func(k *task) bool {
	return k.inputs().Scenarios(nodes).Cmp(big.NewInt(maxInputChoices)) <= 0
}}

var models = []string{
	"eot=3 eff=2",
	"eot=4 eff=3 delay=1 faults=1 lossy=a->b",
	"eot=3 eff=3 crashes=1 restarts=1 loss=no crashable=a",
	"eot=4 eff=4 crashes=1 restarts=1 loss=no crashable=a crash-until=2",
	"eot=3 eff=3 crashes=2 restarts=2 loss=no crash-until=2",
	"eot=4 eff=4 crashes=2 restarts=2 loss=no crashable=a",
}

const maxInputChoices = 64

var (
	firstSeed = flag.Uint64("seed", 0, "the seed of the first random program")
	programs  = flag.Int("programs", 0, "the number of random programs in each family")
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func each(t *testing.T, n int, check func(*task)) {
	plain.each(t, n, check)
	faulty.each(t, n/2, check)
}

func (f family) each(t *testing.T, n int, check func(*task)) {
	var text string
	defer func() {
		if text != "" {
			t.Log("\n" + text)
		}
	}()
	n, choices, used := cmp.Or(*programs, n), 0, map[string]int{}
	for seed, done := *firstSeed, 0; done < n; seed++ {
		r := rand.New(rand.NewPCG(seed, 0))
		text = fmt.Sprintf("// molly: nodes=a,b %s\n// seed %d\n%s", pick(r, f.models...), seed, generate(r, f.faults))
		if f.messages && (!strings.Contains(text, "@async") || len(nondeterministic.FindAllString(text, -1)) > 1) {
			continue
		}
		k := newTask(t, r, text)
		if !f.fits(k) {
			continue
		}
		k.lower()
		for form, pattern := range forms {
			if pattern.MatchString(text) {
				used[form]++
			}
		}
		if len(k.lowered.Inputs) > len(k.source.Datalog().Inputs) {
			choices++
		}
		check(k)
		done++
	}
	text = ""
	t.Logf("%d programs, %d with alternatives to choose from", n, choices)
	least := n / 10
	if *programs == 0 && n >= 3 {
		least = max(least, 1)
	}
	if choices < least {
		t.Errorf("%d of %d programs make a choice, want at least %d", choices, n, least)
	}
	t.Log("programs by form:", used)
	for form := range forms {
		if n >= 200 && used[form] < n/200 && (f.faults || !strings.HasPrefix(form, "faults: ")) {
			t.Errorf("%d of %d programs use the form %q", used[form], n, form)
		}
	}
}

var nondeterministic = regexp.MustCompile(`(?m)^(may |fault |.*choose<).*`)

// forms recognizes the additions that the generator must produce.
var forms = map[string]*regexp.Regexp{
	"open window":       regexp.MustCompile(`may .*@\d\.\.[ ;]`),
	"may rule":          regexp.MustCompile(`may .*:-`),
	"default":           regexp.MustCompile(` default `),
	"delete":            regexp.MustCompile(`delete `),
	"max column":        regexp.MustCompile(`(persistent|ghost) .*max<`),
	"min column":        regexp.MustCompile(`(persistent|ghost) .*min<`),
	"count":             regexp.MustCompile(`count<\w+ :`),
	"every node":        regexp.MustCompile(`\(\*`),
	"role premise":      regexp.MustCompile(`:-.*(left|right|both)\(`),
	"role location":     regexp.MustCompile(`:- right\(Other\)`),
	"role fact":         regexp.MustCompile(`\((left|right|both),`),
	"role default":      regexp.MustCompile(` at (left|right|both)`),
	"two defaults":      regexp.MustCompile(` at left default `),
	"queue":             regexp.MustCompile(`queue r\d;`),
	"queue of several":  regexp.MustCompile(`queue r\d,`),
	"several heads":     regexp.MustCompile(`(\)|next|async), (delete )?r\d\(.* :- `),
	"optional heads":    regexp.MustCompile(`(may|fault) .*(\)|next|async), (delete )?r\d\(.* :- `),
	"extreme head":      regexp.MustCompile(`(max|min)<\w, \w>\)(@next)? :-`),
	"extreme message":   regexp.MustCompile(`(max|min)<\w, \w>\)@async`),
	"extreme columns":   regexp.MustCompile(`(max|min)<K, V>`),
	"named argument":    regexp.MustCompile(`:- .*amount: `),
	"named head":        regexp.MustCompile(`amount: .*slot: .* :- `),
	"omitted column":    regexp.MustCompile(`r\d\(N(, amount: \w+)?\)`),
	"or":                regexp.MustCompile(` or `),
	"nested or":         regexp.MustCompile(` or \(r\d.* or `),
	"optional or":       regexp.MustCompile(`(may|fault) .* or `),
	"choose with or":    regexp.MustCompile(`choose<.* or `),
	"aggregate with or": regexp.MustCompile(`(min|max|count)<.* :- .* or `),
	"heads with or":     regexp.MustCompile(`(\)|next|async), (delete )?r\d\(.* :- .* or `),
	"wildcard sender":   regexp.MustCompile(`@async :- \(?r0\(_`),
	"faults: rule":      regexp.MustCompile(`fault .*:-`),
	"faults: synced by": regexp.MustCompile(`synced by`),
	"faults: localtime": regexp.MustCompile(`localtime`),
	"faults: paused":    regexp.MustCompile(`paused`),
}

// The tests allocate quickly and keep little, so the default setting spends a third of their time
// in the garbage collector.
func init() { debug.SetGCPercent(1000) }

func newTask(t *testing.T, r *rand.Rand, text string) *task {
	source, found := dedalus.ParseString("random.ded", text)
	if source == nil {
		t.Fatal(found.Errors())
	}
	s := must(source.Setting(dedalus.Settings{}))
	return &task{
		T: t, text: text, random: r, source: source,
		options: verify.Options{Spec: s.Spec, Nodes: nodes, Properties: true},
	}
}

// lower prepares the program for both evaluators. Tasks that are too large never need it.
func (k *task) lower() {
	if k.lowered == nil {
		k.program = parse(k.text)
		k.lowered = must(k.source.Datalog().WithChoices(context.Background(), nodes, k.options.Spec))
		k.pooled = k.lowered.WithPool(k.options.Spec)
	}
}

// inputs is the failure model that has only the inputs.
func (k *task) inputs() failure.Spec {
	return failure.Spec{EOT: k.options.Spec.EOT, Inputs: k.options.Spec.Inputs}
}

// faults lists the scenarios without inputs.
func (k *task) faults() []failure.Scenario {
	spec := k.options.Spec
	spec.Inputs = nil
	return slices.Collect(spec.Each(nodes))
}

// reference runs the desugared program with the reference evaluator.
func (k *task) reference(sc failure.Scenario) trace {
	t := trace{}
	for _, f := range must(naive.Run(k.pooled, nodes, k.options.Spec, sc)).Tuples {
		if name := k.pooled.Relations[f.Relation].Name; k.byName[name] != nil {
			t[slot{name, f.Time}] = append(t[slot{name, f.Time}], f.Args)
		}
	}
	return t
}

func (k *task) verify(strategy verify.Strategy) *verify.Verdict {
	o := k.options
	o.Strategy = strategy
	return must(verify.Verify(k.Context(), k.source.Datalog(), o))
}

// first returns the first time at which a trace has a tuple of a property, or 0.
func (t trace) first(property string) (time int) {
	for at, tuples := range t {
		if slices.ContainsFunc(tuples, func(u tuple) bool { return u.node() == property }) && (time == 0 || at.time < time) {
			time = at.time
		}
	}
	return time
}

// sameBehaviors compares the interpreter with the desugared program under some faults.
func (k *task) sameBehaviors(faults failure.Scenario, explored failure.Spec) {
	got, want := map[string]bool{}, map[string]bool{}
	for run := range k.traces(faults, k.options.Spec) {
		want[k.settled(run, faults).String()] = true
	}
	for inputs := range explored.Each(nodes) {
		run := k.settled(k.reference(failure.NewScenario(slices.Concat(faults, inputs)...)), faults).String()
		got[run] = true
		if !want[run] {
			k.Fatalf("under %v and %v the interpreter lacks:\n%s\nIt has:\n%s", faults, inputs, run, slices.Min(slices.Collect(maps.Keys(want))))
		}
	}
	for run := range want {
		if !got[run] {
			k.Fatalf("under %v only the interpreter has:\n%s", faults, run)
		}
	}
}

// The desugared program has exactly the behaviors of the source, and the search decides each
// property as they do.
func TestInterpreterAndReferenceAgree(t *testing.T) {
	plain.each(t, volume.Tiered(10, 30, 20_000), func(k *task) {
		if err := k.lowered.Check(); err != nil {
			k.Fatal(err)
		}
		all := k.faults()
		k.sameBehaviors(pick(k.random, all...), k.inputs())
		properties, occurs := k.verify(verify.Symbolic).Properties, map[string]bool{}
		for _, sc := range all {
			if len(occurs) == len(properties) {
				break
			}
			for run := range k.traces(sc, k.options.Spec) {
				for _, q := range properties {
					if !occurs[q.Name] && run.first(q.Name) > 0 {
						occurs[q.Name] = true
					}
				}
			}
		}
		for _, q := range properties {
			found := q.Status == verify.StatusViolated || q.Status == verify.StatusReached
			if len(properties) != 3 || q.Status == verify.StatusUndecided || found != occurs[q.Name] ||
				(found && k.reference(q.Scenario).first(q.Name) != q.Time) {
				k.Fatalf("got %+v, want occurs = %t", q, occurs[q.Name])
			}
		}
	})
}

// A choice covers every option, also if the node that its head names is down.
func TestChoicesAtNodesThatAreDown(t *testing.T) {
	for _, rule := range []string{
		`stable persistent disk; disk(N, X)@next :- option(N, _, X); pick(N, choose<X>) :- disk(N, X);`,
		`ghost seen; seen(N, X) :- option(N, _, X); pick(N, choose<X>) :- seen(N, X);`,
		`pick(M, choose<X>) :- option(N, M, X);`,
		`pick(M, choose<X>)@next :- option(N, M, X);`,
	} {
		k := newTask(t, nil, `// molly: nodes=a,b eot=3 eff=3 crashes=1 restarts=1 loss=no
			option("a", "b", 0)@1..; option("a", "b", 1)@1..;`+rule)
		k.lower()
		for _, faults := range k.faults() {
			k.sameBehaviors(faults, k.inputs())
		}
	}
}

// A rule that only a role locates fires at a node that is down, unless its head is stored or sent.
func TestRoleRulesAtNodesThatAreDown(t *testing.T) {
	for _, rules := range []string{
		`p(N, 1) :- left(N);`,
		`ghost p; p(N, 1) :- left(N);`,
		`persistent p; p(N, 1) :- left(N);`,
		`p(N, 1) :- left(N), N != "b"; p(N, 2)@next :- left(N);`,
		`p(N, 1) :- left(N); p("b", 2)@async :- left(N);`,
	} {
		k := newTask(t, nil, `// molly: nodes=a,b eot=3 eff=3 crashes=1 restarts=1 loss=no
			role left = "a";`+rules)
		k.lower()
		for _, faults := range k.faults() {
			k.sameBehaviors(faults, k.inputs())
		}
	}
}

// prove refutes a program if the interpreter finds a violation. Its witnesses are confirmed anyway.
func TestProveAgrees(t *testing.T) {
	plain.each(t, volume.Of(10, 1000), func(k *task) {
		spec := k.options.Spec
		r := must(prove.Prove(k.Context(), k.source.Datalog(), prove.Options{Spec: spec, Nodes: nodes}))
		for _, sc := range k.faults() {
			for run := range k.traces(sc, k.inputs()) {
				if r.Verdict != prove.Counterexample && run.first("p0")+run.first("p1") > 0 {
					k.Fatalf("%s, but %v violates the invariant", r.Verdict, sc)
				}
			}
		}
	})
}

// Formatting changes no token, and a second pass changes nothing.
func TestFormatting(t *testing.T) {
	plain.each(t, volume.Of(10, 2000), func(k *task) {
		once := must(format.Source("random.ded", k.text))
		same := dedalus.Source{Text: once}.Identity() == dedalus.Source{Text: k.text}.Identity()
		if !same || must(format.Source("random.ded", once)) != once {
			k.Fatal(once)
		}
	})
}

func TestStrategiesAndCertificatesAgree(t *testing.T) {
	each(t, volume.Tiered(3, 8, 1000), func(k *task) {
		want := k.verify(verify.Symbolic)
		for _, strategy := range []verify.Strategy{verify.LDFI, verify.Exhaustive} {
			if got := k.verify(strategy); fmt.Sprint(got.Properties) != fmt.Sprint(want.Properties) {
				k.Fatalf("%v: got %+v, want %+v", strategy, got.Properties, want.Properties)
			}
		}
		for _, q := range want.Properties {
			got := must(verify.Verify(k.Context(), must(k.lowered.Select(q.Name)), k.options)).Properties
			if len(got) != 1 || got[0].Status != q.Status || !slices.Equal(got[0].Scenario, q.Scenario) {
				k.Fatalf("selected: got %+v, want %+v", got, q)
			}
		}
		file := must(verify.Certificate(k.Context(), k.source, k.options, want)).Bytes()
		if err := certify.Check(k.Context(), k.source, must(certify.Parse(file)), nil); err != nil {
			k.Fatal(err)
		}
	})
}

// Clingo's answer sets are the violating scenarios, which the decision diagram counts.
func TestClingoAgrees(t *testing.T) {
	each(t, volume.Of(8, 2000), func(k *task) {
		var got, want []string
		w := must(verify.NewSearchWorld(t.Context(), k.lowered, k.options))
		for sc := range k.options.Spec.Each(nodes) {
			if len(must(w.Judge(k.Context(), sc)).Violated) > 0 {
				want = append(want, sc.String())
			}
		}
		if n := verify.Total(must(w.Count(k.Context(), k.options, 0)).Violating); n.Int64() != int64(len(want)) {
			k.Fatalf("counted %v violating scenarios, want %d", n, len(want))
		}
		output := clingo.Run(t, asp.Question{Program: k.lowered, Nodes: nodes, Spec: k.options.Spec}.Text(), "0")
		for _, answer := range strings.Split(string(output), "\nAnswer: ")[1:] {
			got = append(got, must(asp.ReadScenario([]byte("Answer: "+answer+"\nSATISFIABLE\n"))).String())
		}
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			k.Fatalf("clingo found %v, want %v", got, want)
		}
	})
}

func TestMessagesNameNoHelpers(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	helper := regexp.MustCompile(`.*r\d\.[a-z].*`)
	each(t, volume.Tiered(3, 12, 500), func(k *task) {
		q := must(must(molly.Parse("random.ded", k.source.String())).Question(molly.Options{}))
		sc := failure.NewSampler(q.Spec, nodes, 1).Draw()
		name := fmt.Sprint("r", 1+k.random.IntN(history))
		id, _ := q.Datalog().Lookup(name)
		goal := must(q.Goal(name + `("a"` + strings.Repeat(", 1", q.Datalog().Relations[id].Arity()-1) + ")"))
		out := bytes.NewBufferString(must(q.Explain(k.Context(), sc, goal)).Text(provenance.TextOptions{}))
		v := must(q.Verify(k.Context(), molly.Search{}))
		err := text.Verdict(out, text.Style{}, q.Subject(), text.Search{Verdict: v}, must(q.Explained(k.Context(), v)))
		if err != nil || helper.Match(out.Bytes()) {
			k.Fatal(err, helper.FindAllString(out.String(), -1))
		}
		for _, d := range must(lint.Program(k.Context(), k.source)) {
			if helper.MatchString(fmt.Sprint(d.Message, d.Hint, d.Notes, d.Fixes)) {
				k.Fatal(d.Message, d.Hint, d.Notes)
			}
		}
	})
}
