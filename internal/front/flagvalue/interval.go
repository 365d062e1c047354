package flagvalue

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"molly/viz/scene"
)

// Interval is a number, or a range such as 0..1.
type Interval struct{ From, To int }

// Set implements pflag.Value.
func (s *Interval) Set(text string) error {
	from, to, two := strings.Cut(text, "..")
	if !two {
		to = from
	}
	a, errA := strconv.Atoi(from)
	b, errB := strconv.Atoi(to)
	switch {
	case errA != nil || errB != nil:
		return errors.New("expected a number or a range, such as 0..1")
	case a < 0 || b < a:
		return errors.New("expected a range FROM..TO with 0 ≤ FROM ≤ TO")
	}
	s.From, s.To = a, b
	return nil
}

// String implements pflag.Value.
func (s *Interval) String() string {
	if s.From == s.To {
		return strconv.Itoa(s.From)
	}
	return fmt.Sprintf("%d..%d", s.From, s.To)
}

// Type implements pflag.Value.
func (s *Interval) Type() string { return "from..to" }

// Times is a range of rounds, such as 3..9, or the word all.
type Times struct {
	First, Last int // 0 if not set
	All         bool
}

// Set implements pflag.Value.
func (t *Times) Set(text string) error {
	if text == "all" {
		*t = Times{All: true}
		return nil
	}
	var over Interval
	if over.Set(text) != nil || over.From < 1 || over.From == over.To {
		return errors.New("expected all, or a range of positive times such as 3..9")
	}
	*t = Times{First: over.From, Last: over.To}
	return nil
}

// String implements pflag.Value.
func (t *Times) String() string {
	switch {
	case t.All:
		return "all"
	case t.Last == 0:
		return ""
	}
	return fmt.Sprintf("%d..%d", t.First, t.Last)
}

// Type implements pflag.Value.
func (t *Times) Type() string { return "from..to" }

// Shift mirrors sweep.Shift, so that users of this package do not link the verifier.
type Shift struct {
	Relation string
	From, To int
}

// Shifts is a repeatable flag such as bcast@1..4: a relation, and the times over which its first
// fact is swept.
type Shifts struct{ List []Shift }

// Set implements pflag.Value.
func (s *Shifts) Set(text string) error {
	relation, times, ok := strings.Cut(text, "@")
	var over Interval
	if !ok || relation == "" || over.Set(times) != nil || over.From < 1 {
		return errors.New("expected a relation and a range of positive times, such as 'bcast@1..4'")
	}
	for _, other := range s.List {
		if other.Relation == relation {
			return fmt.Errorf("the times of %s are already set", relation)
		}
	}
	s.List = append(s.List, Shift{Relation: relation, From: over.From, To: over.To})
	return nil
}

// String implements pflag.Value.
func (s *Shifts) String() string { return "" }

// Type implements pflag.Value.
func (s *Shifts) Type() string { return "relation@from..to" }

// Length is a length in points, written with its unit, such as 84mm.
type Length struct {
	Points float64
	text   string
}

// Set implements pflag.Value.
func (l *Length) Set(text string) (err error) {
	l.Points, err = scene.ParseLength(text)
	l.text = text
	return err
}

// String implements pflag.Value.
func (l *Length) String() string { return l.text }

// Type implements pflag.Value.
func (l *Length) Type() string { return "length" }
