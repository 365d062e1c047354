package reduce

import "slices"

// timed reports whether the world computes the times of the smallest execution.
func (r *reduction) timed() bool {
	return slices.ContainsFunc(r.best, func(s step) bool { return s.Action.Timed })
}

// simplifyTime removes the pauses and the clock skew that the violation does not need.
func (r *reduction) simplifyTime() {
	without := func(from, to int, skew bool) bool {
		steps := slices.Clone(r.best)
		for i := from; i < min(to, len(steps)); i++ {
			if a := &steps[i].Action; skew {
				a.Skew = 0
			} else {
				a.At = 0
			}
		}
		return slices.EqualFunc(steps, r.best, func(a, b step) bool { return a.Action.Equal(b.Action) }) ||
			r.tryExactly(steps)
	}
	r.pauses = false
	for _, skew := range []bool{true, false} {
		if !r.timed() || without(0, len(r.best), skew) {
			continue
		}
		r.pauses = true
		for i := 0; i < len(r.best) && i < longExecution; i++ {
			without(i, i+1, skew)
		}
	}
}

// tryExactly is try for steps whose hashes are out of date.
func (r *reduction) tryExactly(steps []step) bool {
	for i := range steps {
		steps[i].content = contentOf(&steps[i].Step)
	}
	return r.try(steps)
}
