package dedalus

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/excerpt"
	"molly/node"
)

// oracle checks the invariant: never after each step, over the latest facts of all nodes; pre and
// post once, when all nodes that are up have taken their last step. Later events do not affect pre
// and post.
type oracle struct {
	target  *target
	faults  []failure.Fault // crashes and outages so far, by the clocks of their nodes
	judged  bool
	preHeld bool
	// downSince has the start of the outage of each node that has taken no step since its restart.
	downSince map[string]int
}

// Causal holds for pre and post, which read only the last steps, unless a node restarts or changes
// its clock.
func (o *oracle) Causal(outside []node.Action) bool {
	return o.target.program.Never == datalog.NoRelation && !slices.ContainsFunc(outside, resumes)
}

func resumes(a node.Action) bool {
	return a.Kind == node.Restart || (a.Kind == node.Command && (a.Type == SetClock || a.Type == Resume))
}

// Visibility implements node.Reducible. Deliveries only fill inboxes, which no invariant reads.
func (o *oracle) Visibility(e *node.Event, externals []node.Action) (v node.Visibility) {
	p := o.target.program
	if e.Kind == node.Fire && p.Never != datalog.NoRelation {
		v = node.Checked // never is evaluated at the local time of the node that ticks
	}
	moves := e.Node >= 0 && e.Kind != node.Deliver
	if moves && p.Pre != datalog.NoRelation && slices.ContainsFunc(externals, resumes) {
		v |= node.Ordered // post is evaluated once, which may be before or after a restart
	}
	return v
}

// Cover implements node.Coverer.
func (o *oracle) Cover(c *node.Coverage) {
	if why := o.target.options.Unchecked; why != "" {
		c.Require("properties", false, func() string { return why })
	}
	if !c.Single {
		o.requireInputs(c)
	}
	if o.target.program.HasChoices() {
		c.Require("choose", c.Single, func() string {
			if slices.ContainsFunc(o.target.program.Relations, func(r datalog.Relation) bool { return r.Choice != nil && r.Choice.Optional }) {
				return "may and fault rules do not fire in asynchronous runs: use molly verify to cover them"
			}
			if slices.ContainsFunc(o.target.program.Relations, func(r datalog.Relation) bool { return r.Queue > 0 }) {
				return "messages that wait together in a queue were handled only in the default order: use molly verify to cover the others"
			}
			return "choose took only its smallest option: use molly verify to cover the others"
		})
	}
	if p := o.target.program; p.Pre != datalog.NoRelation && o.target.options.Until > 0 {
		c.Conditions["pre"] = c.Conditions["pre"] || o.preHeld
		c.Require("post", o.judged || (c.Single && p.Never != datalog.NoRelation), func() string {
			return "no execution reached EOT, so pre and post were not evaluated: raise the bounds"
		})
	} else if p.Pre != datalog.NoRelation {
		c.Warnings["pre and post are not evaluated without an EOT"] = true
	}
}

// requireInputs requires a command for each relation with may inputs, because nodes do not supply them.
func (o *oracle) requireInputs(c *node.Coverage) {
	p, until := o.target.program, o.target.options.Until
	for _, in := range p.Inputs {
		r, at := &p.Relations[in.Relation], in.Args[0].Text()
		if r.For != "" || (until > 0 && in.Times[0] > until) {
			continue
		}
		c.RequireCommand(r.Name, func() string {
			body, _ := json.Marshal(in.Args) // integers and strings always encode
			return fmt.Sprintf("may input %s is never supplied: use molly verify, or add it as a command "+
				"(explore --do 'command %s %s %s', or fuzz --plan)", r.Name, at, r.Name, excerpt.JSON(body))
		})
	}
}

func (o *oracle) Check(w *node.World, e *node.Event) *node.Violation {
	o.note(w, e)
	p := o.target.program
	if e.Kind == node.Fire && p.Never != datalog.NoRelation {
		if v := o.never(w, Of(w, e.Node).Time()); v != nil {
			return v
		}
	}
	if o.target.options.Until == 0 || o.judged || p.Pre == datalog.NoRelation || !o.done(w) {
		return nil
	}
	o.judged = true
	return o.owed(w)
}

// note records crashes for rules that read crash and outage. A restart turns a crash into an
// outage, which lasts until the node's next step.
func (o *oracle) note(w *node.World, e *node.Event) {
	if e.Node < 0 {
		return
	}
	name, time := o.target.nodes[e.Node], max(1, Of(w, e.Node).next.Time)
	is := func(command string) bool { return e.Kind == node.Command && e.Type == command }
	switch {
	case e.Kind == node.Crash || e.Broken != nil || is(Silence):
		if until := o.target.options.Until; until == 0 || time <= until {
			o.faults = append(o.faults, failure.CrashAt(name, time))
		}
	case e.Kind == node.Fire:
		delete(o.downSince, name)
	case e.Kind == node.Restart:
		for _, f := range o.faults {
			if _, known := o.downSince[name]; !known && f.Kind == failure.Crash && f.Node == name {
				o.downSince[name] = f.Time
			}
		}
		o.endOutage(name, time)
	case is(SetClock):
		o.endOutage(name, time)
	}
}

// endOutage sets the end of the outage of a node that has restarted and taken no step since. A node
// that missed no step has no outage.
func (o *oracle) endOutage(name string, time int) {
	since, restarted := o.downSince[name]
	if !restarted {
		return
	}
	o.faults = slices.DeleteFunc(o.faults, func(f failure.Fault) bool { return f.Node == name && f.Time >= since })
	if since < time {
		o.faults = append(o.faults, failure.OutageOf(name, since, time))
	}
}

// done reports whether all nodes that are up have done their last step.
func (o *oracle) done(w *node.World) bool {
	up := false
	for i := range o.target.nodes {
		switch w.Status(i) {
		case node.New:
			return false
		case node.Down:
			up = up || Of(w, i).Time() >= o.target.options.Until
		case node.Up:
			up = true
			if Of(w, i).Time() < o.target.options.Until {
				return false
			}
		}
	}
	return up
}

// Of returns node i of a world that runs a Dedalus program.
func Of(w *node.World, i int) *Node { return w.Node(i).(*Node) }

// observe passes the facts that the invariant reads at a time to use.
func (o *oracle) observe(w *node.World, time int, use func(facts []datalog.Fact)) {
	err := o.evaluate(w, time, o.target.observed, func(at int, done *eval.Step) {
		if at == time {
			use(done.Facts())
		}
	})
	if err != nil {
		w.Fail(fmt.Errorf("cannot evaluate the invariant: %w", err))
	}
}

// evaluate applies the observer rules to the latest facts of all nodes that are up or have finished.
// As in a run, the stable and ghost facts of a node remain visible while it is down. It first applies
// them at those of the earlier times that precede time, and passes each result to use.
func (o *oracle) evaluate(w *node.World, time int, earlier []int, use func(at int, done *eval.Step)) error {
	var all []datalog.Fact
	for i := range o.target.nodes {
		n := Of(w, i)
		all = append(all, n.past...)
		facts := n.closed
		finished := o.target.options.Until > 0 && n.Time() >= o.target.options.Until
		if facts == nil || (w.Status(i) != node.Up && !finished) {
			facts = n.durable()
		}
		for _, f := range facts {
			f.Time = time
			all = append(all, f)
		}
	}
	before, _ := slices.BinarySearch(earlier, time)
	return o.target.with(func(s *eval.Stepper) error {
		for _, at := range append(earlier[:before:before], time) {
			done, err := s.Observe(context.Background(), at, until(all, at), o.faults)
			if err != nil {
				return err
			}
			use(at, done)
			if at < time {
				all = append(all, done.Facts()...)
			}
		}
		return nil
	})
}

// until returns the facts up to a time, sorted. A node's clock may be ahead of that time.
func until(all []datalog.Fact, time int) []datalog.Fact {
	return sorted(slices.DeleteFunc(slices.Clone(all), func(f datalog.Fact) bool { return f.Time > time }))
}

func (o *oracle) never(w *node.World, time int) (v *node.Violation) {
	p := o.target.program
	o.observe(w, time, func(facts []datalog.Fact) {
		for _, f := range facts {
			if f.Relation == p.Never && f.Time == time {
				tuple := Fingerprint(p, f)
				v = &node.Violation{Fingerprint: tuple, Text: tuple + " holds", Nodes: o.witnesses(f)}
				return
			}
		}
	})
	return v
}

func (o *oracle) owed(w *node.World) (v *node.Violation) {
	p, time := o.target.program, o.target.options.Until
	o.observe(w, time, func(facts []datalog.Fact) {
		for _, f := range facts {
			if f.Relation != p.Pre || f.Time != time {
				continue
			}
			o.preHeld = true
			met := slices.ContainsFunc(facts, func(g datalog.Fact) bool {
				return g.Relation == p.Post && g.Time == time && datalog.CompareTuples(f.Args, g.Args) == 0
			})
			if !met {
				missing := Fingerprint(p, datalog.Fact{Relation: p.Post, Args: f.Args})
				v = &node.Violation{Fingerprint: missing, Text: missing + ", which pre requires", Nodes: o.witnesses(f)}
				return
			}
		}
	})
	return v
}

// Fingerprint identifies a violation: a tuple of never, or a required tuple that is missing.
func Fingerprint(p *datalog.Program, f datalog.Fact) string {
	tuple := datalog.FormatTuple(p.Relations[f.Relation].Name, f.Args)
	if f.Relation == p.Never {
		return tuple
	}
	return "no " + tuple
}

// witnesses are the nodes that a tuple names.
func (o *oracle) witnesses(f datalog.Fact) []int {
	var list []int
	for i, name := range o.target.nodes {
		if slices.Contains(f.Args, datalog.String(name)) {
			list = append(list, i)
		}
	}
	return list
}
