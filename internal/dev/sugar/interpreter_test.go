package sugar

import (
	"math/bits"
	"slices"
	"strings"

	"molly/failure"
)

// set has one bit per tuple.
type set uint32

func (t tuple) set() set { return 1 << (t[0]<<4 | t[1]<<2 | t[2]) }

// prefix returns all tuples that share the first n columns with t.
func (t tuple) prefix(n int) set {
	clear(t[n:])
	return t.set() * []set{0, 0xffff, 0xf}[n]
}

func (s set) each(yield func(tuple) bool) {
	for ; s != 0; s &= s - 1 {
		if i := bits.TrailingZeros32(uint32(s)); !yield(tuple{i >> 4, i >> 2 & 3, i & 3}) {
			return
		}
	}
}

// write adds tuples, which replace those with the same key.
func (s set) write(tuples set, key int) set {
	for t := range tuples.each {
		s &^= t.prefix(key)
	}
	return s | tuples
}

// trace holds the relations at each time. It has room for messages that arrive after the end.
type trace [8][relations]set

// interpreter runs a program under fixed faults. It explores choices and inputs by backtracking.
type interpreter struct {
	*program
	faults    failure.Scenario
	decisions []decision
	next      int
}

type decision struct{ taken, options int }

// traces returns every behavior of a program under some faults.
func (p *program) traces(faults failure.Scenario, eot int) map[trace]bool {
	all := map[trace]bool{}
	for in := (&interpreter{program: p, faults: faults}); ; in.next = 0 {
		all[in.run(eot)] = true
		for {
			last := len(in.decisions) - 1
			if last < 0 {
				return all
			}
			if in.decisions[last].taken++; in.decisions[last].taken < in.decisions[last].options {
				break
			}
			in.decisions = in.decisions[:last]
		}
	}
}

func (in *interpreter) decide(options int) int {
	if in.next++; in.next > len(in.decisions) {
		in.decisions = append(in.decisions, decision{0, options})
	}
	return in.decisions[in.next-1].taken
}

// down returns the tuples of the nodes that are down.
func (in *interpreter) down(time int) (s set) {
	for i, n := range nodes {
		if _, down := in.faults.OutageAt(n, time); down {
			s |= tuple{i}.prefix(1)
		}
	}
	return s
}

func (in *interpreter) run(eot int) (state trace) {
	var arriving, stored trace
	for _, f := range in.facts {
		for t, left := f.from, f.most; t <= f.until; t++ {
			if f.most == 0 || left > 0 && in.decide(2) == 1 {
				arriving[t][f.relation] |= f.set()
				left--
			}
		}
	}
	for t := 1; t <= eot; t++ {
		now := &state[t]
		for id, d := range in.relations {
			old, written := stored[t][id], arriving[t][id]
			if id < view {
				if written &^= in.down(t); !d.stable {
					old &^= in.down(t)
				}
			}
			now[id] = old.write(written|in.derive(id, "", now, t, ^set(0)), d.key)
		}
		for id, d := range in.relations {
			if t == eot {
				break
			}
			kept := now[id]
			if !d.persistent {
				kept &= in.down(t)
			}
			if id != view {
				stored[t+1][id] = kept.write(in.derive(id, "@next", now, t, ^set(0)), d.key)
			}
			for i, from := range nodes {
				for m := range in.derive(id, "@async", now, t, tuple{i}.prefix(1)).each {
					switch to := nodes[m[0]]; {
					case in.faults.Has(failure.LateBy(from, to, t, 1)):
						arriving[t+2][id] |= m.set()
					case from == to || in.faults.Delivers(from, to, t):
						arriving[t+1][id] |= m.set()
					}
				}
			}
		}
	}
	return state
}

// derive fires the rules of one timing for a relation at some locations.
func (in *interpreter) derive(id int, timing string, now *[relations]set, time int, at set) (out set) {
	for _, u := range in.rules {
		if u.head != id || u.timing != timing {
			continue
		}
		firsts, results := now[u.first]&at, set(0)
		if u.boot && time > 1 {
			firsts &= in.down(time - 1)
		}
		for x := range firsts.each {
			// The second premise is at the rule's node or at the node of member, which must be up.
			for y := range (now[u.second] &^ in.down(time)).each {
				if (x[0] == y[0] || id >= view) && (u.negated < 0 || now[u.negated]&x.prefix(2) == 0) {
					results |= u.fire(x, y)
				}
			}
		}
		out |= in.aggregate(u, results)
	}
	return out
}

func (u rule) fire(x, y tuple) set {
	holds := true
	values := func(terms []term) (list []int) {
		for _, t := range terms {
			v := []int{x[1], x[2], y[1], y[2]}[t.variable]
			holds = holds && (t.form != 2 || v != 0)
			list = append(list, []int{v, (v + 1) % 4, 2 / max(v, 1)}[t.form])
		}
		return list
	}
	for _, c := range u.comparisons {
		order := "<=>"[1+slices.Compare(values(c.left), values(c.right))]
		holds = holds && strings.ContainsRune(c.op, rune(order)) != (c.op == "!=")
	}
	switch head := values(u.args[:]); {
	case !holds, u.aggregates[2] == "count" && head[1] == 3:
		return 0
	case u.timing == "@async" || u.head >= view:
		return tuple{0, head[0], head[1]}.set() | tuple{1, head[0], head[1]}.set()
	default:
		return tuple{x[0], head[0], head[1]}.set()
	}
}

// aggregate keeps one tuple of each group.
func (in *interpreter) aggregate(u rule, results set) (out set) {
	var groups [32][]tuple
	for t := range results.each {
		key := t
		for i, a := range u.aggregates {
			if a != "" {
				key[i] = 0
			}
		}
		i := bits.TrailingZeros32(uint32(key.set()))
		groups[i] = append(groups[i], t)
	}
	for _, g := range groups {
		switch {
		case g == nil:
		case u.aggregates[2] == "choose":
			out |= g[in.decide(len(g))].set()
		case u.aggregates[2] == "count":
			out |= tuple{g[0][0], g[0][1], len(g)}.set()
		case u.aggregates[2] == "max":
			out |= g[len(g)-1].set()
		default:
			out |= g[0].set()
		}
	}
	return out
}

// first returns the first time at which a trace has the tuple that a property is about, or 0.
func (q property) first(t trace) int {
	return max(0, slices.IndexFunc(t[:], func(state [relations]set) bool {
		return state[q.relation]&(0x11111111<<q.value) != 0
	}))
}
