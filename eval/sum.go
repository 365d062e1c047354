package eval

import (
	"fmt"
	"math/big"
	"slices"

	"molly/eval/circuit"
)

// sum is a reachable sum, with its condition.
type sum struct {
	value *big.Int
	lit   circuit.Lit
}

// sums lists the reachable sums of a group. A sum that does not fit in 64 bits has no row and is
// recorded as an overflow.
func (m *machine) sums(r *rule, members []member, column int) []choice {
	steps := m.summands(members, column)
	some := make([]circuit.Lit, len(steps))
	for i, step := range steps {
		some[i] = step.lit
	}
	reached := m.binarySums(steps)
	if reached == nil {
		reached = m.unarySums(steps, len(members))
	}
	if m.err != nil {
		return nil
	}
	nonEmpty := m.circuit.Or(some...)
	if limit := m.options.MaxInteger; limit > 0 && m.magnitude(members, column).Cmp(big.NewInt(limit)) > 0 {
		m.overflows = append(m.overflows, Overflow{Rule: r.ID, Time: m.now, Lit: nonEmpty})
	}
	slices.SortFunc(reached, func(a, b sum) int { return a.value.Cmp(b.value) })
	var out []choice
	for _, s := range reached {
		m.tick(1)
		if m.err != nil {
			return nil
		}
		lit := m.circuit.And(s.lit, nonEmpty)
		switch {
		case lit == circuit.False:
		case !s.value.IsInt64():
			m.overflows = append(m.overflows, Overflow{Rule: r.ID, Time: m.now, Lit: lit})
		default:
			out = append(out, choice{m.values.number(s.value.Int64()), lit})
		}
	}
	return out
}

// magnitude returns the sum of the absolute values of a group's members.
func (m *machine) magnitude(members []member, column int) *big.Int {
	total := new(big.Int)
	for _, b := range members {
		v := big.NewInt(m.values.list[m.group.row[b.columns+column]].Number())
		total.Add(total, v.Abs(v))
	}
	return total
}

// summands merges the bindings with the same condition into one summand, in order of appearance.
func (m *machine) summands(members []member, column int) []sum {
	var steps []sum
	at := map[circuit.Lit]int{}
	for _, b := range members {
		lit := m.firings[b.firing].lit
		i, seen := at[lit]
		if !seen {
			i = len(steps)
			at[lit] = i
			steps = append(steps, sum{new(big.Int), lit})
		}
		v := m.values.list[m.group.row[b.columns+column]].Number()
		steps[i].value.Add(steps[i].value, big.NewInt(v))
	}
	return steps
}

// unarySums has a gate for each value of each partial sum, which suits a SAT solver best.
func (m *machine) unarySums(steps []sum, bindings int) []sum {
	reached := []sum{{new(big.Int), circuit.True}}
	for _, step := range steps {
		reached = m.addSummand(reached, step)
		if len(reached) > m.options.MaxFacts {
			m.fail(m.limitError(fmt.Sprintf("values of sum over %d bindings", bindings)))
		}
		m.tick(len(reached))
		if m.err != nil {
			return nil
		}
	}
	return reached
}

// addSummand extends the reachable sums by one conditional summand, merging equal sums.
func (m *machine) addSummand(reached []sum, step sum) []sum {
	type key struct {
		small int64
		large string // formatting is slow, so only values beyond 64 bits have one
	}
	next, at := make([]sum, 0, 2*len(reached)), make(map[key]int, len(reached))
	add := func(value *big.Int, lit circuit.Lit) {
		if lit == circuit.False {
			return
		}
		name := key{small: value.Int64()}
		if !value.IsInt64() {
			name = key{large: value.String()}
		}
		if i, seen := at[name]; seen {
			next[i].lit = m.circuit.Or(next[i].lit, lit)
			return
		}
		at[name] = len(next)
		next = append(next, sum{value, lit})
	}
	for _, s := range reached {
		m.tick(1)
		if m.err != nil {
			return nil
		}
		if len(next) > m.options.MaxFacts {
			return next // the caller reports the limit
		}
		add(s.value, m.circuit.And(s.lit, step.lit.Not()))
		add(new(big.Int).Add(s.value, step.value), m.circuit.And(s.lit, step.lit))
	}
	return next
}
