package dedalus

import "fmt"

// Lowered is a bound of the directive that is reduced to fit a bound that the caller gave.
type Lowered struct {
	Key, Limit string // the reduced setting and the one that limits it, such as eff and eot
	From, To   int
}

// Lowered lists the bounds that [Program.Setting] reduces for the given settings.
func (p *Program) Lowered(given Settings) []Lowered {
	_, list := p.settings.within(given)
	return list
}

// within reduces each bound that exceeds a given limit. It takes the largest valid value, so that
// every fault that s allows within that limit remains. If both bounds are given, or neither, their
// conflict remains an error.
func (s Settings) within(given Settings) (_ Settings, list []Lowered) {
	lower := func(key string, own, override *int, limitKey string, limit *int) *int {
		if own == nil || override != nil || limit == nil || *limit < 0 || *own <= *limit {
			return own
		}
		list = append(list, Lowered{Key: key, Limit: limitKey, From: *own, To: *limit})
		return limit
	}
	s.EFF = lower("eff", s.EFF, given.EFF, "eot", given.EOT)
	s.Restarts = lower("restarts", s.Restarts, given.Restarts, "crashes", given.Crashes)
	return s, list
}

// Diagnostic describes the change. It is not a warning, so --werror accepts it.
func (l Lowered) Diagnostic() Diagnostic {
	return Diagnostic{
		Severity: Info, Code: "lowered-bound", Width: 1,
		Message: fmt.Sprintf("%s is lowered from the directive's %d to %d, because %s is %d",
			setName(l.Key), l.From, l.To, setName(l.Limit), l.To),
	}
}
