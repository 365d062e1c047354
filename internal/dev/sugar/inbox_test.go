package sugar

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/volume"
)

// This file compares a queue with a list of letters, as docs/language.md defines it. The nodes a and b
// send scripted messages to s: put, which has parts, and get.

type letter struct {
	relation, from string
	value          int
	parts          string
	sent           int  // 0 if it has no place in the order of its link
	due            bool // in the current pass
}

func (l letter) stream() string { return l.relation + l.from }

func (l letter) repeats(m letter) bool { return l.stream() == m.stream() && l.value == m.value }

func (l letter) equal(m letter) bool { return l.repeats(m) && l.parts == m.parts }

// mailbox is the state of the queue at s.
type mailbox struct {
	letters  []letter
	latest   map[string]int // by sender: the latest send time that has arrived
	overtook []string       // the streams that have overtaken in the current pass
	history  string
	unfair   bool
}

// postOffice explores the behaviors of a mailbox under fixed faults.
type postOffice struct {
	spec      failure.Spec
	faults    failure.Scenario
	arrivals  map[int][]letter
	behaviors map[string]bool
}

const mixedParts = "error"

func (o *postOffice) paused(time int) bool {
	return slices.ContainsFunc(o.faults.Of(failure.Pause), func(f failure.Fault) bool {
		return f.Time <= time && time < f.Until && !(f.Unsent && f.Time == time)
	})
}

func newPostOffice(script []letter, spec failure.Spec, faults failure.Scenario) *postOffice {
	o := &postOffice{spec: spec, faults: faults, arrivals: map[int][]letter{}, behaviors: map[string]bool{}}
	for _, l := range script {
		for _, d := range faults.Deliveries(spec, l.from, "s", l.sent) {
			time := d.Time
			for o.paused(time) {
				time++
			}
			if d.Arrived() && !slices.Contains(o.arrivals[time], l) {
				o.arrivals[time] = append(o.arrivals[time], l)
			}
		}
	}
	o.explore(mailbox{latest: map[string]int{}}, 1)
	return o
}

// receive adds the letters of a round, and reports false if two versions of a header would merge.
func (o *postOffice) receive(box *mailbox, arriving []letter) bool {
	ordered := func(l letter) bool { return o.spec.FIFO && l.sent > box.latest[l.from] }
	present := slices.DeleteFunc(slices.Clone(box.letters), func(l letter) bool { return l.sent == 0 })
	present = append(present, slices.DeleteFunc(slices.Clone(arriving), func(l letter) bool { return !ordered(l) })...)
	for _, l := range arriving {
		if ordered(l) {
			if !merges(l, present) {
				box.letters = append(box.letters, l)
			}
			continue
		}
		l.sent = 0
		i := slices.IndexFunc(box.letters, func(m letter) bool { return m.sent == 0 && m.repeats(l) })
		if i < 0 {
			box.letters = append(box.letters, l)
		} else if !box.letters[i].equal(l) {
			return false
		}
	}
	for _, l := range arriving {
		box.latest[l.from] = max(box.latest[l.from], l.sent)
	}
	return true
}

// merges reports whether a letter has an older copy, and all letters from that copy on are sent again.
func merges(l letter, present []letter) bool {
	again := func(m letter) bool {
		return slices.ContainsFunc(present, func(n letter) bool { return n.sent == l.sent && n.equal(m) })
	}
	return slices.ContainsFunc(present, func(old letter) bool {
		return old.repeats(l) && old.sent < l.sent && !slices.ContainsFunc(present, func(m letter) bool {
			return m.from == l.from && old.sent <= m.sent && m.sent < l.sent && !again(m)
		})
	})
}

func (o *postOffice) explore(box mailbox, time int) {
	if time > o.spec.EOT {
		o.behaviors[fmt.Sprint(box.history, box.unfair)] = true
		return
	}
	box.letters, box.latest = slices.Clone(box.letters), maps.Clone(box.latest)
	if _, down := o.faults.OutageAt("s", time); down {
		box.letters, box.latest, box.overtook = nil, map[string]int{}, nil
	} else if !o.receive(&box, o.arrivals[time]) {
		o.behaviors[mixedParts] = true
		return
	}
	if len(box.letters) == 0 || o.paused(time) {
		o.explore(box, time+1)
		return
	}
	for i, l := range box.letters {
		behind := slices.ContainsFunc(box.letters, func(m letter) bool { return m.from == l.from && 0 < m.sent && m.sent < l.sent })
		if !behind {
			o.explore(box.after(i, time, o.spec.EFF), time+1)
		}
	}
}

// after returns the mailbox once its node has handled a letter.
func (box mailbox) after(i, time, eff int) mailbox {
	l := box.letters[i]
	box.history += fmt.Sprintf("%d %s %d %s; ", time, l.relation, l.value, l.parts)
	box.unfair = box.unfair || (time >= eff && !l.due && slices.Contains(box.overtook, l.stream()))
	box.letters = slices.Delete(slices.Clone(box.letters), i, i+1)
	if !slices.ContainsFunc(box.letters, func(m letter) bool { return m.due }) {
		box.overtook = nil
		for j := range box.letters {
			box.letters[j].due = true
		}
	} else if !l.due {
		box.overtook = append(slices.Clip(box.overtook), l.stream())
	}
	return box
}

func randomScript(r *rand.Rand) (script []letter, text string) {
	text = `queue put, get;
		part item(N, _) of put(N, _);
		put("s", V)@async :- puts(_N, V);
		item("s", X)@async :- items(_N, X);
		get("s", V)@async :- gets(_N, V);
		may puts("a", 0)@99; may items("a", 0)@99; may gets("a", 0)@99;
		pre(N) :- now(N, _); post(N) :- now(N, _);
	`
	varies := r.IntN(3) == 0
	for sent := 1; sent <= 4; sent++ {
		for _, from := range nodes {
			if r.IntN(5) < 2 {
				l := letter{relation: "put", from: from, value: r.IntN(2), sent: sent}
				part := l.value + 2*slices.Index(nodes, from)
				if varies {
					part = r.IntN(3)
				}
				text += fmt.Sprintf("puts(%q, %d)@%d;\n", from, l.value, sent)
				if part > 0 {
					l.parts = fmt.Sprint(part)
					text += fmt.Sprintf("items(%q, %d)@%d;\n", from, part, sent)
				}
				script = append(script, l)
			}
			if r.IntN(5) < 2 {
				l := letter{relation: "get", from: from, value: r.IntN(3) / 2, sent: sent}
				script, text = append(script, l), text+fmt.Sprintf("gets(%q, %d)@%d;\n", from, l.value, sent)
			}
		}
	}
	return script, text
}

// inboxRuns runs the rewritten program.
type inboxRuns struct {
	*testing.T
	*eval.Evaluator
	spec failure.Spec
}

// behavior describes a run in the notation of a postOffice.
func (x inboxRuns) behavior(sc failure.Scenario) string {
	run := must(x.Evaluator.Run(x.Context(), x.spec, failure.NewScenario(sc...)))
	if len(run.Overflows()) > 0 {
		return mixedParts
	}
	values := func(name string, time int) (list []string) {
		id, _ := x.Program().Lookup(name)
		for _, f := range run.At(id, time) {
			list = append(list, run.Args(f)[1].String())
		}
		return list
	}
	history := ""
	for time := 1; time <= x.spec.EOT; time++ {
		for _, name := range []string{"put", "get"} {
			for _, value := range values(name, time) {
				history += fmt.Sprintf("%d %s %s %s; ", time, name, value, strings.Join(values("item", time), " "))
			}
		}
	}
	return fmt.Sprint(history, run.Starvation(x.spec.EFF, x.spec.EOT) != nil)
}

// explore finds the behaviors of the scenarios that extend sc by at most one input in each later round.
func (x inboxRuns) explore(sc failure.Scenario, time int, found map[string]bool) {
	found[x.behavior(sc)] = true
	run := must(x.Evaluator.Run(x.Context(), x.spec, failure.NewScenario(sc...)))
	for i, in := range x.Program().Inputs {
		point := x.Program().Relations[in.Relation].Choice
		for _, t := range in.Times {
			if point == nil || t < time {
				continue
			}
			options, _ := x.Program().Lookup(point.Options)
			taken, _ := x.Program().Lookup(point.Taken)
			if x.changes(run, datalog.Fact{Relation: options, Args: in.Args, Time: t}, taken) {
				x.explore(append(slices.Clip(sc), x.Program().InputFault(i, t)), t+1, found)
			}
		}
	}
}

// changes reports whether an input for an option could make a run take another message.
func (x inboxRuns) changes(run *eval.Run, option datalog.Fact, taken datalog.RelID) bool {
	_, offered := run.Find(option.Relation, option.Time, option.Args)
	_, already := run.Find(taken, option.Time, option.Args)
	name := x.Program().SourceName(taken)
	unfair, _ := x.Program().Lookup(name + ".unfair")
	return offered && (!already || len(run.At(unfair, option.Time)) > 0)
}

func TestQueueIsAnInbox(t *testing.T) {
	models := []string{
		"eff=0", "eff=4", "eff=4 delay=2", "eff=4 twice=yes",
		"eff=0 fifo=yes", "eff=4 fifo=yes", "eff=4 fifo=yes delay=2", "eff=4 fifo=yes twice=yes delay=1",
		"eff=5 pauses=1 pausable=s", "eff=5 fifo=yes pauses=1 pausable=s", "eff=5 fifo=yes crashes=1 restarts=1 crashable=s",
	}
	seen := map[string]int{}
	for seed := range uint64(cmp.Or(*programs, volume.Tiered(len(models), 22, 3000))) {
		r := rand.New(rand.NewPCG(*firstSeed+seed, 0))
		script, text := randomScript(r)
		text = fmt.Sprintf("// molly: nodes=a,b,s eot=6 lossy=*->s %s\n%s", models[int(seed)%len(models)], text)
		source, found := dedalus.ParseString("inbox.ded", text)
		if source == nil {
			t.Fatal(found.Errors())
		}
		s := must(source.Setting(dedalus.Settings{}))
		p := must(source.Datalog().WithChoices(t.Context(), s.Nodes, s.Spec))
		if err := p.Check(); err != nil {
			t.Fatal(err)
		}
		drawn := failure.NewSampler(s.Spec, s.Nodes, r.Uint64()).Draw()
		faults := slices.DeleteFunc(slices.Clone(drawn), func(f failure.Fault) bool {
			return f.Kind == failure.Input || (f.Kind.OfLink() && r.IntN(2) == 0)
		})
		want, got := newPostOffice(script, s.Spec, faults).behaviors, map[string]bool{}
		x := inboxRuns{t, must(eval.New(p, s.Nodes, eval.Options{})), s.Spec}
		x.explore(faults, 1, got)
		got[x.behavior(slices.Concat(faults, drawn.Of(failure.Input)))] = true
		if byDefault := x.behavior(faults); strings.HasSuffix(byDefault, "true") {
			t.Fatalf("seed %d: under %v the default order is unfair: %s\n%s", seed, faults, byDefault, text)
		}
		for behavior := range want {
			seen[behavior[strings.LastIndex(behavior, " ")+1:]]++
			if !got[behavior] {
				t.Fatalf("seed %d: under %v the queue lacks %s\n%s", seed, faults, behavior, text)
			}
		}
		for behavior := range got {
			if !want[behavior] {
				t.Fatalf("seed %d: under %v only the queue has %s\n%s", seed, faults, behavior, text)
			}
		}
	}
	t.Log("behaviors by error or unfairness:", seen)
	if seen["true"] == 0 || seen["false"] == 0 || seen[mixedParts] == 0 {
		t.Error("the behaviors do not vary")
	}
}
