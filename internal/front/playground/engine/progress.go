package engine

import (
	"time"

	"molly/internal/base/numeral"
	"molly/verify"
)

// Progress reports the progress of a search.
type Progress struct {
	Words   string  `json:"words"`
	Seconds float64 `json:"seconds"`
}

// progressInterval is the minimum time between progress reports.
const progressInterval = 100 * time.Millisecond

// progress converts search events to rate-limited progress reports.
func progress(tell Tell) func(verify.Event) {
	if tell == nil {
		return nil
	}
	start := time.Now()
	last := start
	return func(e verify.Event) {
		now := time.Now()
		if now.Sub(last) < progressInterval {
			return
		}
		last = now
		words := numeral.Count(e.Executions, "execution")
		if e.Candidates > 0 {
			words += ", " + numeral.Count(e.Candidates, "candidate")
		}
		switch e.Kind {
		case verify.Grounding:
			words = "evaluating all executions: " + e.Growth.String()
		case verify.Encoded:
			words = "solving"
		}
		tell(Progress{words, now.Sub(start).Seconds()})
	}
}

// steps converts the steps of a search without bounds to progress reports.
func steps(tell Tell) func(string) {
	start := time.Now()
	return func(words string) {
		if elapsed := time.Since(start); tell != nil && elapsed >= progressInterval {
			tell(Progress{words, elapsed.Seconds()})
		}
	}
}
