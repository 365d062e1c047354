package translate_test

import (
	"errors"
	"testing"

	"molly/failure"
	"molly/hazard/solver"
	"molly/verify"
)

// The failure-free run of each program goes wrong only because of the exact value of a timer, or
// overflows. The system may escape instead of following the run, but it must reach a bad state.
func TestNoValueHidesAViolation(t *testing.T) {
	const (
		// t counts from round 1, and u from round 2.
		timers = `t("a", 0)@1;  t(N, T + 1)@next :- t(N, T);  u("a", 0)@2;  u(N, U + 1)@next :- u(N, U);
			five("a", 5)@1..;  late("a")@9;`
		largest = `big("a", 9223372036854775807)@2;  never(N) :- out(N, 0);`
	)
	for name, source := range map[string]string{
		"constant":   timers + `never(N) :- t(N, 7);`,
		"comparison": timers + `never(N) :- t(N, T), T > 7;`,
		"join":       timers + `never(N) :- five(N, K), t(N, K);`,
		"negation": timers + `differs(N) :- five(N, K), notin t(N, K);
			never(N) :- five(N, _), notin differs(N);`,
		"negated constant": timers + `differs(N) :- five(N, _), notin t(N, 5);
			never(N) :- five(N, _), notin differs(N);`,
		"two timers": timers + `never(N) :- t(N, T), u(N, U), T > U, late(N);`,
		"count":      timers + `t("a", 0)@2;  n(N, count<T>) :- t(N, T);  never(N) :- n(N, 2), late(N);`,
		"sum": timers + `t("a", 0)@2;  n(N, sum<K>) :- t(N, _), five(N, K);
			never(N) :- n(N, 10), late(N);`,
		"group": timers + `t("a", 0)@2;  n(N, T, count<K>) :- t(N, T), five(N, K);
			never(N) :- n(N, T, _), n(N, U, _), T < U, late(N);`,
		"maximum":             timers + `top(N, max<T>) :- t(N, T);  never(N) :- top(N, 7);`,
		"subtraction":         timers + `less(N, T - 5) :- t(N, T);  never(N) :- less(N, 2);`,
		"negative increment":  timers + `less(N, T + -5) :- t(N, T);  never(N) :- less(N, 2);`,
		"remainder":           timers + `never(N) :- t(N, T), T % 8 == 7;`,
		"overflow in a round": largest + `out(N, X + 1) :- big(N, X);`,
		"overflow of state":   largest + `out(N, X + 1)@next :- big(N, X);`,
		"overflow of message": largest + `out("b", X + 1)@async :- big(_, X);`,
	} {
		t.Run(name, func(t *testing.T) {
			program, spec := parse(t, source), failure.Spec{EOT: 10, NoLoss: true}
			judged, err := verify.Judge(t.Context(), program, verify.Options{Spec: spec, Nodes: nodes}, nil)
			if overflows := errors.As(err, new(*verify.ProgramError)); !overflows {
				must(t, err)
				if len(judged.Violated) == 0 {
					t.Fatal("the run has no violation")
				}
			}
			system, err := translateProbe(t, program, spec)
			must(t, err)
			if !system.reachesBadState(t, spec.EOT) {
				t.Error("no path reaches a bad state")
			}
		})
	}
}

func (s *translated) reachesBadState(t *testing.T, rounds int) bool {
	var enabled []solver.Literal
	for time := 1; time <= rounds; time++ {
		if s.paths.exists(t, append(enabled, s.paths.at(time, s.Bad(0)))) {
			return true
		}
		enabled = append(enabled, s.paths.at(time, s.Enabled))
	}
	return false
}
