// Package obstacle describes why a search has no proof. Code decides on the kind and the fields of an obstacle.
// Only [Obstacle.Error] turns one into text, from the wording of its kind (kinds.go).
package obstacle

import (
	"context"
	"errors"
	"reflect"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
)

// Obstacle is one reason for a missing proof. The wording of its kind shows which fields it has.
type Obstacle struct {
	Kind      Kind
	Relations []string         // as the user has named them
	Pos       datalog.Position // of the clause that is responsible
	Name      string           // of a property, a cap, a tuple or a feature
	Nodes     []string
	// Count is the number that the search has met, and Limit is the largest one that it supports.
	Count, Limit int64
	Cause        error // the obstacle or limit that has led to this one
	// WithoutFaults means that some values are known to keep growing even in the failure-free run.
	WithoutFaults bool
}

// Error words the obstacle.
func (o *Obstacle) Error() string { return o.fill(string(o.Kind)) }

// fill replaces the names of the fields in a text by their values.
func (o *Obstacle) fill(text string) string {
	cause := ""
	if limit := kindOfLimit(o.Cause); limit != "" {
		cause = string(limit)
	} else if o.Cause != nil {
		cause = o.Cause.Error()
	}
	return strings.NewReplacer(
		"{relations}", strings.Join(o.Relations, ", "),
		"{all relations}", numeral.And(o.Relations),
		"{nodes}", numeral.And(o.Nodes),
		"{pos}", o.Pos.Short(),
		"{name}", o.Name,
		"{quoted}", strconv.Quote(o.Name),
		"{count}", strconv.FormatInt(o.Count, 10),
		"{limit}", strconv.FormatInt(o.Limit, 10),
		"{cause}", cause,
	).Replace(text)
}

// Is lets [errors.Is] match obstacles by their kinds.
func (o *Obstacle) Is(target error) bool {
	other, isObstacle := target.(*Obstacle)
	return isObstacle && other.Kind == o.Kind
}

// Kind identifies an obstacle. Its value is the wording, in which braces stand for the fields.
type Kind string

// New returns an obstacle that has no fields.
func (k Kind) New() *Obstacle { return &Obstacle{Kind: k} }

// At returns an obstacle at a clause.
func (k Kind) At(pos datalog.Position) *Obstacle { return &Obstacle{Kind: k, Pos: pos} }

// In returns an obstacle in some relations.
func (k Kind) In(relations ...string) *Obstacle { return &Obstacle{Kind: k, Relations: relations} }

// Named returns an obstacle with a name.
func (k Kind) Named(name string) *Obstacle { return &Obstacle{Kind: k, Name: name} }

// Above returns an obstacle for an exceeded limit.
func (k Kind) Above(limit int) *Obstacle { return &Obstacle{Kind: k, Limit: int64(limit)} }

// Because returns an obstacle with a cause.
func (k Kind) Because(cause error) *Obstacle { return &Obstacle{Kind: k, Cause: cause} }

// Has reports whether an error is an obstacle of this kind.
func (k Kind) Has(err error) bool { return errors.Is(err, k.New()) }

// Of returns the obstacle of an error, or nil if that is nil.
func Of(err error) *Obstacle {
	if err == nil {
		return nil
	}
	if o, found := errors.AsType[*Obstacle](err); found {
		return o
	}
	if limit := kindOfLimit(err); limit != "" {
		return limit.New()
	}
	return Other.Because(err)
}

// OfLimit is [Of] for an error that has ended a search, such as that of its context.
func OfLimit(err error) *Obstacle {
	if limit := kindOfLimit(err); limit != "" {
		return limit.New()
	}
	return Of(err)
}

// kindOfLimit returns the kind for the end of a context, or "" for any other error.
func kindOfLimit(err error) Kind {
	switch {
	case errors.Is(err, meter.ErrExhausted):
		return EffortUsed
	case errors.Is(err, context.DeadlineExceeded):
		return TimedOut
	case errors.Is(err, context.Canceled):
		return Interrupted
	}
	return ""
}

// OrStated returns an obstacle or, if that is nil, the text with which a caller of the Go API has stated one.
func OrStated(o *Obstacle, text string) *Obstacle {
	if o != nil || text == "" {
		return o
	}
	return Stated.Named(text)
}

// Equal reports whether two obstacles are the same. A nil one equals none.
func Equal(a, b *Obstacle) bool { return a != nil && reflect.DeepEqual(a, b) }

// Text words an obstacle, and returns "" for nil.
func Text(o *Obstacle) string {
	if o == nil {
		return ""
	}
	return o.Error()
}

// Set has the obstacles of the searches of one proof attempt. Any may be nil.
type Set struct {
	Proof  *Obstacle // of the attempt as a whole, which is usually that of the circuit
	Ranks  *Obstacle
	Lemmas *Obstacle
	Steps  *Obstacle
}

// Error words the obstacle of the whole attempt.
func (s Set) Error() string { return Text(s.Proof) }

// SetOf returns the set that an error is, or the empty set.
func SetOf(err error) Set {
	s, _ := err.(Set)
	return s
}
