package sugar

import (
	"bytes"
	"fmt"
	"maps"
	"math/big"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/datalog"
	"molly/datalog/naive"
	"molly/dedalus"
	"molly/dedalus/lint"
	"molly/export/asp"
	"molly/export/text"
	"molly/failure"
	"molly/internal/dev/clingo"
	"molly/internal/dev/volume"
	"molly/provenance"
	"molly/verify"
	"molly/verify/certify"
)

// task is a random program with a failure model that is small enough to enumerate.
type task struct {
	*testing.T
	*program
	random  *rand.Rand
	source  *dedalus.Program
	lowered *datalog.Program
	options verify.Options
}

var models = []string{
	"eot=3 eff=2",
	"eot=4 eff=3 delay=1 faults=1 lossy=a->b",
	"eot=3 eff=3 crashes=1 restarts=1 loss=no crashable=a",
	"eot=4 eff=4 crashes=1 restarts=1 loss=no crashable=a crash-until=2",
}

const maxInputChoices = 32

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func each(t *testing.T, n int, check func(*task)) {
	var text string
	defer func() {
		if text != "" {
			t.Log("\n" + text)
		}
	}()
	choices := 0
	for seed, done := uint64(0), 0; done < n; seed++ {
		r := rand.New(rand.NewPCG(seed, 0))
		p := generate(r, 3)
		text = "// molly: nodes=a,b " + pick(r, models...) + "\n" + p.String()
		source, found := dedalus.ParseString("random.ded", text)
		if source == nil {
			t.Fatal(found.Errors())
		}
		s := must(source.Setting(dedalus.Settings{}))
		k := &task{t, p, r, source, must(source.WithChoices(s)).Datalog(), verify.Options{Spec: s.Spec, Nodes: nodes, Properties: true}}
		if k.inputs().Scenarios(nodes).Cmp(big.NewInt(maxInputChoices)) > 0 {
			continue
		}
		if len(k.lowered.Inputs) > len(source.Datalog().Inputs) {
			choices++
		}
		check(k)
		done++
	}
	text = ""
	if t.Logf("%d programs, %d with alternatives to choose from", n, choices); choices < n/10 {
		t.Error("too few programs make a choice")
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
func (k *task) reference(sc failure.Scenario) (t trace) {
	for _, f := range must(naive.Run(k.lowered, nodes, k.options.Spec, sc)).Tuples {
		if name := k.lowered.Relations[f.Relation].Name; len(name) == 2 {
			t[f.Time][name[1]-'0'] |= tuple{slices.Index(nodes, f.Args[0].Text()), int(f.Args[1].Number()), int(f.Args[2].Number())}.set()
		}
	}
	return t
}

func (k *task) verify(strategy verify.Strategy) *verify.Verdict {
	o := k.options
	o.Strategy = strategy
	return must(verify.Verify(k.Context(), k.source.Datalog(), o))
}

// The desugared program has exactly the behaviors of the source, and the search decides each
// property as they do.
func TestInterpreterAndReferenceAgree(t *testing.T) {
	each(t, volume.Of(60, 20_000), func(k *task) {
		if err := k.lowered.Check(); err != nil {
			k.Fatal(err)
		}
		all, eot := k.faults(), k.options.Spec.EOT
		faults, got := pick(k.random, all...), map[trace]bool{}
		for inputs := range k.inputs().Each(nodes) {
			got[k.reference(failure.NewScenario(slices.Concat(faults, inputs)...))] = true
		}
		if want := k.traces(faults, eot); !maps.Equal(got, want) {
			k.Fatalf("under %v: got %x, want %x", faults, slices.Collect(maps.Keys(got)), slices.Collect(maps.Keys(want)))
		}
		occurs := make([]bool, len(k.properties))
		for _, sc := range all {
			for run := range k.traces(sc, eot) {
				for i, q := range k.properties {
					occurs[i] = occurs[i] || q.first(run) > 0
				}
			}
		}
		v := k.verify(verify.Symbolic)
		for i, q := range k.properties {
			got := v.Properties[i]
			if got.Status == verify.StatusUndecided || occurs[i] != (got.Status == verify.StatusViolated || got.Status == verify.StatusReached) ||
				occurs[i] && q.first(k.reference(got.Scenario)) != got.Time {
				k.Fatalf("got %+v, want occurs = %t", got, occurs[i])
			}
		}
	})
}

func TestStrategiesAndCertificatesAgree(t *testing.T) {
	each(t, volume.Of(15, 1000), func(k *task) {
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
	each(t, volume.Of(15, 2000), func(k *task) {
		var got, want []string
		w := must(verify.NewSearchWorld(k.lowered, k.options))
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
		if slices.Sort(want); !slices.Equal(got, want) {
			k.Fatalf("clingo found %v, want %v", got, want)
		}
	})
}

func TestMessagesNameNoHelpers(t *testing.T) {
	helper := regexp.MustCompile(`.*r\d\.[a-z].*`)
	each(t, volume.Of(15, 500), func(k *task) {
		q := must(must(molly.Parse("random.ded", k.source.String())).Question(molly.Options{}))
		sc := failure.NewSampler(q.Spec, nodes, 1).Draw()
		goal := must(q.Goal(fmt.Sprintf(`r%d("a", 1, 1)`, k.random.IntN(relations))))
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
