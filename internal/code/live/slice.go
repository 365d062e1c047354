package live

import (
	"maps"
	"slices"

	"molly/history"
	"molly/internal/code/live/workload"
)

// A Slice is the part of a trace that its violation probably depends on. Minimization, the report,
// the figure and the debugger all use it. It is a guess, because the nodes are black boxes.
type Slice struct {
	// Operations has Invoke events: the witnesses, and then the earlier operations of their keys and
	// clients, nearest first.
	Operations []int
	Witnesses  int // the number of witnesses in Operations
	End        int // the index of the last event that can matter

	trace *Trace
}

// An operation is a vertex of the dependency graph.
type operation struct {
	workload.Access
	needs []int // the operations that it directly depends on
	// rivals are the nearest earlier and later updates that overlap it. They may have other keys,
	// because a program may store several keys together.
	rivals     []int
	contention int // for an update: the updates that were outstanding at its invocation
}

// Slice selects the operations that the violation depends on. Without witnesses, these are all
// operations, latest first.
func (t *Trace) Slice() Slice {
	end := t.LastWitness()
	if t.Violation == nil || len(t.Violation.Witnesses) == 0 {
		s := Slice{End: end, trace: t}.Whole()
		slices.Reverse(s.Operations)
		return s
	}
	s := slicer{
		End: end, trace: t,
		violation: t.Violation,
		graph:     t.dependencies(end),
		keys:      map[string]bool{},
		selected:  map[int]bool{},
	}
	s.addWitnesses()
	s.addMostContended()
	s.addRivals()
	s.addDependencies()
	s.addRestOfKeys()
	return s.Slice
}

// A slicer builds a Slice. The order of its rules ranks the operations.
type slicer struct {
	Slice
	violation *Violation
	graph     map[int]*operation
	keys      map[string]bool // those of the violation
	selected  map[int]bool    // the members of Operations
}

func (s *slicer) add(ops ...int) {
	for _, op := range ops {
		if !s.selected[op] {
			s.selected[op] = true
			s.Operations = append(s.Operations, op)
		}
	}
}

func (s *slicer) hasKey(op int) bool {
	return slices.ContainsFunc(s.graph[op].Keys, func(key string) bool { return s.keys[key] })
}

func (s *slicer) latestFirst() []int {
	ops := slices.Sorted(maps.Keys(s.graph))
	slices.Reverse(ops)
	return ops
}

// addWitnesses also determines the keys of the violation.
func (s *slicer) addWitnesses() {
	v := s.violation
	for _, witness := range slices.Backward(slices.Sorted(slices.Values(v.Witnesses))) {
		s.add(witness)
		for _, key := range s.graph[witness].Keys {
			s.keys[key] = v.Key == "" || key == v.Key
		}
	}
	s.Witnesses = len(s.Operations)
}

// addMostContended guesses which update went wrong if the witnesses are final reads, which do not
// show it. A race is likeliest under contention.
func (s *slicer) addMostContended() {
	related := filter(s.latestFirst(), s.hasKey)
	if len(s.violation.Inputs) > 0 || len(related) == 0 {
		return
	}
	byContention := func(a, b int) int { return s.graph[a].contention - s.graph[b].contention }
	s.add(slices.MaxFunc(related, byContention))
}

// addRivals adds the updates that overlap a selected one, but not their rivals in turn.
func (s *slicer) addRivals() {
	for _, op := range s.Operations {
		s.add(s.graph[op].rivals...)
	}
}

// addDependencies follows the graph within the keys of the violation, breadth first.
func (s *slicer) addDependencies() {
	matters := func(op int) bool { return s.hasKey(op) || s.graph[op].ReadOnly }
	for i := 0; i < len(s.Operations); i++ {
		if op := s.Operations[i]; s.hasKey(op) {
			s.add(filter(s.graph[op].needs, matters)...)
		}
	}
}

// addRestOfKeys adds the other operations on those keys, unless they only observe the violation.
func (s *slicer) addRestOfKeys() {
	for _, op := range s.latestFirst() {
		finalRead := s.trace.Events[op].Input == 0
		later := op > s.Operations[0]
		onlyObserves := finalRead || (s.graph[op].ReadOnly && (later || s.violation.Transient))
		if !onlyObserves && s.hasKey(op) {
			s.add(op)
		}
	}
}

// dependencies returns the operations up to an event, by their Invoke events. An update needs the
// previous one of its type on each of its keys, and a read or cas needs that of each type. An operation
// whose arguments come from its client's previous read also needs that read.
func (t *Trace) dependencies(end int) map[int]*operation {
	w, inputs := workload.Find(t.Config.Workload), ByID(t.Inputs)
	graph := map[int]*operation{}
	updates := map[string][]int{} // by key: the latest of each type, latest first
	reads := map[int]int{}        // by client: the latest
	var outstanding []int         // updates
	for i, e := range t.Events[:end+1] {
		if e.Kind == Complete {
			outstanding = slices.DeleteFunc(outstanding, func(op int) bool { return op == e.Ref })
		}
		if e.Kind != Invoke {
			continue
		}
		op, in := &operation{Access: w.Access(e.Text)}, inputs[e.Input]
		graph[i] = op
		if in != nil && w.Sessions {
			if read, ok := reads[in.Client]; ok && in.Op.Value == nil {
				op.needs = append(op.needs, read)
			}
			if op.ReadOnly {
				reads[in.Client] = i
			}
		}
		for _, key := range op.Keys {
			op.needs = append(op.needs, filter(updates[key], func(update int) bool {
				return op.ReadOnly || op.F == history.CAS || op.F == graph[update].F
			})...)
		}
		if in == nil || op.ReadOnly {
			continue
		}
		for _, key := range op.Keys {
			otherTypes := filter(updates[key], func(other int) bool { return graph[other].F != op.F })
			updates[key] = append([]int{i}, otherTypes...)
		}
		op.contention = len(outstanding)
		if op.contention > 0 {
			rival := outstanding[op.contention-1]
			op.rivals = append(op.rivals, rival)
			if len(graph[rival].rivals) < 2 {
				graph[rival].rivals = append(graph[rival].rivals, i)
			}
		}
		outstanding = append(outstanding, i)
	}
	return graph
}

// Nearest keeps the witnesses and the n nearest other operations.
func (s Slice) Nearest(n int) Slice {
	s.Operations = s.Operations[:min(len(s.Operations), s.Witnesses+n)]
	return s
}

// Whole appends all other operations of the workload, and extends the slice to the end of the trace.
func (s Slice) Whole() Slice {
	selected := s.InputIDs()
	s.Operations, s.End = slices.Clone(s.Operations), len(s.trace.Events)-1
	for i, e := range s.trace.Events {
		if e.Kind == Invoke && e.Input != 0 && !selected[e.Input] {
			s.Operations = append(s.Operations, i)
		}
	}
	return s
}

// InputIDs returns the inputs of the slice: its operations, and the faults that begin before its end.
func (s Slice) InputIDs() map[int]bool {
	ids := map[int]bool{}
	for _, op := range s.Operations {
		ids[s.trace.Events[op].Input] = true
	}
	delete(ids, 0) // final reads
	for _, e := range s.trace.Events[:s.End+1] {
		if e.Kind == Begin {
			ids[e.Input] = true
		}
	}
	return ids
}

func filter(indices []int, wanted func(int) bool) []int {
	return slices.DeleteFunc(slices.Clone(indices), func(i int) bool { return !wanted(i) })
}
