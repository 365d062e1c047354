package summary

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/intlist"
)

// suggestRanges advises a table around the durations of the spec, because their present values can mask a flaw.
func (s *Summary) suggestRanges(spec failure.Spec, hasDoubts bool) {
	if s.subject.Variable == nil || hasDoubts {
		return
	}
	// The last constants are those of the file that includes the others, and margins follow their timeouts.
	constants := s.subject.Variable.Constants()
	isOther := func(k dedalus.Constant) bool { return !s.subject.Variable.TimesSafety(k) }
	if timeouts := slices.DeleteFunc(slices.Clone(constants), isOther); len(timeouts) > 0 {
		constants = timeouts
	}
	var flags []string
	for _, k := range slices.Backward(constants) {
		hasRoom := len(flags) == 0 || (len(flags) == 1 && spec.Skew == 0 && spec.Delay == 0)
		if k.Use != dedalus.DurationUse || k.Value.Type() != datalog.Integer || !hasRoom {
			continue
		}
		if values := valuesAround(s.subject.Variable, k); len(values) > 1 {
			flags = append(flags, "-D "+k.Name+"="+intlist.Format(values))
		}
	}
	switch {
	case flags == nil:
		return
	case spec.Skew > 0:
		flags = append(flags, fmt.Sprintf("--skew %d..%d", spec.Skew-1, spec.Skew+1))
	case spec.Delay > 0:
		flags = append(flags, fmt.Sprintf("--delay %d..%d", spec.Delay, spec.Delay+2))
	}
	step := "to find the safe durations"
	if !s.Grade.Passes() { // the other cells will hardly pass either
		step = "to look for a flaw that the durations mask"
	}
	s.Add(NextRow, "%s, add %s", step, strings.Join(flags, " "))
}

// valuesAround returns a few values near that of a constant. The spec is valid with each.
func valuesAround(p *dedalus.Program, k dedalus.Constant) (values []int) {
	const longest = 1 << 20 // no search reaches such a time
	present := int(k.Value.Number())
	if present < 0 || present > longest {
		return nil
	}
	step := max(present/4, 1)
	for v := present - 2*step; v <= present+2*step; v += step {
		values = append(values, v)
	}
	// A timer needs a positive length. Loading takes time, so only the ends are tested.
	isValid := func(v int) bool {
		if v < 0 || v == present {
			return v == present
		}
		k.Value = datalog.Int(int64(v))
		other, _ := p.WithConstants(context.Background(), k)
		return other != nil
	}
	for !isValid(values[0]) {
		values = values[1:]
	}
	for !isValid(values[len(values)-1]) {
		values = values[:len(values)-1]
	}
	return values
}
