package perf

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"molly/node"
)

// Distribution is a distribution of durations, given by evenly spaced quantiles in ascending order.
// One value is a constant and two are a uniform range. Its text form is "1ms..2ms..10ms".
type Distribution []time.Duration

// MarshalText implements encoding.TextMarshaler.
func (d Distribution) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

func (d Distribution) String() string {
	parts := make([]string, len(d))
	for i, q := range d {
		parts[i] = strings.Replace(q.String(), "µ", "u", 1)
	}
	return strings.Join(parts, "..")
}

// UnmarshalText implements encoding.TextUnmarshaler.
func (d *Distribution) UnmarshalText(text []byte) error {
	*d = nil
	for part := range strings.SplitSeq(string(text), "..") {
		q, err := time.ParseDuration(strings.TrimSpace(part))
		if err != nil {
			return durationError(string(text), "expected a value such as 5ms or a range such as 1s..2s")
		}
		*d = append(*d, q)
	}
	return d.validate()
}

func durationError(text, problem string) error {
	return fmt.Errorf("invalid duration %.80q: %s", text, problem)
}

func (d Distribution) validate() error {
	if !slices.IsSorted(d) {
		return durationError(d.String(), "the values must ascend")
	}
	if len(d) > 0 && (d[0] < 0 || d[len(d)-1] > node.MaxDuration) {
		return durationError(d.String(), "it must be between 0 and a year")
	}
	return nil
}

// quantile interpolates the distribution at p in [0, 1). An empty distribution is zero.
func (d Distribution) quantile(p float64) time.Duration {
	switch len(d) {
	case 0:
		return 0
	case 1:
		return d[0]
	}
	at := p * float64(len(d)-1)
	i := min(int(at), len(d)-2)
	return d[i] + time.Duration((at-float64(i))*float64(d[i+1]-d[i]))
}

// nanoseconds converts to a duration that is safe to add to a clock.
func nanoseconds(n float64) time.Duration { return time.Duration(min(n, float64(node.MaxDuration))) }
