package provenance

import "slices"

// link adds the dependency edges of an outline: from each node's round, and each conflicting
// tuple, to the nearest shown rounds that it depends on.
func (o *outliner) link(out *Outline) {
	moments, folds := map[place]int{}, map[int]int{}
	for at, m := range out.Moments {
		moments[place{m.Node, m.Time}] = at + 1
	}
	for at, f := range out.Folds {
		for _, i := range f.Steps {
			folds[i] = at + 1
		}
	}
	momentOf := func(i int) int { return moments[o.placeOf(i)] - 1 }
	type visit struct {
		step     int
		indirect bool
		absent   bool
	}
	nearest := func(self int, queue []visit) (links []Link, folded []int) {
		for seen := map[int]bool{}; len(queue) > 0; queue = queue[1:] {
			v, step := queue[0], &o.Steps[queue[0].step]
			if seen[v.step] {
				continue
			}
			seen[v.step] = true
			if at := folds[v.step] - 1; at >= 0 && !v.indirect && !slices.Contains(folded, at) {
				folded = append(folded, at)
			}
			if at := momentOf(v.step); at >= 0 && at != self && (o.shown[v.step] || step.IsMessage()) {
				// The arrival of a delayed message shows its effect better than its absence does.
				prevents := v.absent && len(step.Faults) > 0
				arrives := prevents && step.Kind == StepDelayed && slices.ContainsFunc(o.effects[v.step], func(e int) bool {
					return o.Steps[e].Kind != StepMissing && momentOf(e) >= 0
				})
				if !arrives && !slices.ContainsFunc(links, func(l Link) bool { return l.Moment == at }) {
					// A node's state is local, so a rule that reads another node observes it indirectly.
					remote := self >= 0 && !step.IsMessage() && len(step.Faults) == 0 && out.Moments[at].Node != out.Moments[self].Node
					links = append(links, Link{at, step.Kind, v.indirect || remote, prevents})
				}
				continue
			}
			for _, cause := range step.Causes {
				indirect := v.indirect || folds[v.step] > 0 || step.IsMessage() && momentOf(v.step) != self
				queue = append(queue, visit{cause, indirect, step.Kind == StepMissing})
			}
		}
		return links, folded
	}
	for at := range out.Moments {
		m := &out.Moments[at]
		var start []visit
		for _, i := range o.at[place{m.Node, m.Time}] {
			if o.shown[i] {
				start = append(start, visit{step: i})
			}
		}
		m.Links, m.Folds = nearest(at, start)
	}
	for at := range out.Folds {
		f := &out.Folds[at]
		var start []visit
		for _, i := range f.Steps {
			for _, cause := range o.Steps[i].Causes {
				start = append(start, visit{step: cause})
			}
		}
		f.Links, _ = nearest(-1, start)
		f.Links = slices.DeleteFunc(f.Links, func(l Link) bool { return out.Moments[l.Moment].Time >= f.First })
	}
	for _, c := range o.Conflict {
		var start []visit
		for i, step := range o.Steps {
			if step.Conflicting && covers(c.Fact, step.Tuple) {
				start = append(start, visit{step: i})
			}
		}
		links, _ := nearest(-1, start)
		out.Conflict = append(out.Conflict, links)
	}
}
