// Package workload defines Maelstrom's workloads: their requests, replies and checkers.
package workload

import (
	"encoding/json"
	"fmt"
	"strings"

	"molly/history"
	"molly/internal/code/live/check"
)

// Op is a client operation before it is encoded as a request.
type Op struct {
	F     string          `json:"f"`
	Key   json.RawMessage `json:"key,omitempty"`
	Value json.RawMessage `json:"value,omitempty"`
}

// KeyName returns the key as histories have it.
func (o Op) KeyName() string { return strings.Trim(string(o.Key), `"`) }

func (o Op) String() string {
	return strings.Join(strings.Fields(o.F+" "+o.KeyName()+" "+string(o.Value)), " ")
}

// History is the input of a checker.
type History struct {
	Ops []history.Operation
	// Final has the latest successful final reads. Their Client is the name of the node.
	Final    []history.Operation
	Nodes    int      // running
	Refusing int      // those of them that have answered every final read with an error
	Models   []string // for transactions, from check.Models

	Accepted *check.Acceptance // set by the Check of Accepting
}

// A Checker returns an anomaly, or nil. It returns an error if it cannot decide.
type Checker func(History) (*check.Anomaly, error)

// Workload is a kind of service under test.
type Workload struct {
	Name string
	// Final is sent to every node after the faults end, unless there are written keys to read.
	Final Op
	// Converges marks eventual consistency: Final repeats until its results pass Check.
	Converges bool
	// Set marks a workload that adds values to a set.
	Set bool
	// Sessions marks a checker that needs client names. The others get the names of the nodes.
	Sessions bool
	// Unchecked marks a Check that accepts every history.
	Unchecked bool
	Check     Checker

	lags     bool // stale reads are accepted
	generate func(*Generator) Op
	readAll  func([]history.Operation) []finalRead // of the written keys
	calls    map[string]call
	bind     func(op Op, client string, earlier []history.Operation) Op
	// updates returns one of each kind, which succeed in this order. The key is a name in a history.
	updates func(key string, value int, earlier []history.Operation) []Op
}

// Eventual reports whether the first final reads may be stale, although time alone must make them current.
func (w *Workload) Eventual() bool { return w.Converges || w.lags }

// A call names the fields that carry the argument and the result of a function, if it has them.
type call struct {
	argument, result string
	takes, returns   shape
}

// A shape is the type of a JSON value. The zero shape accepts everything.
type shape struct {
	name  string
	valid func(json.RawMessage) bool
	// object marks a shape whose empty value Maelstrom does not accept as null, unlike that of a list.
	object bool
}

func (s shape) accepts(text json.RawMessage) bool { return s.valid == nil || s.valid(text) }

func is[T any](text json.RawMessage) bool { return json.Unmarshal(text, new(T)) == nil }

var (
	list    = shape{name: "a list", valid: is[[]json.RawMessage]}
	integer = shape{name: "an integer", valid: func(v json.RawMessage) bool {
		return is[int](v) && string(v) != "null"
	}}
	pair = shape{name: "[from, to]", valid: func(v json.RawMessage) bool {
		return is[[]int](v) && len(check.Decode[[]int](history.Value(v))) == 2
	}}
)

// Names lists the workloads.
func Names() (names []string) {
	for _, w := range all {
		names = append(names, w.Name)
	}
	return names
}

// Find returns the workload with a name, or nil.
func Find(name string) *Workload {
	if name == Custom {
		return custom
	}
	for _, w := range all {
		if w.Name == name {
			return w
		}
	}
	return nil
}

// Validate checks an operation from a trace file.
func (w *Workload) Validate(op Op) error {
	c, ok := w.calls[op.F]
	if !ok && w.Name != Custom {
		return fmt.Errorf("workload %s has no operation %q", w.Name, op.F)
	}
	if op.Key == nil && (w.Final.Key != nil || op.F == "send") {
		return fmt.Errorf("%s needs a key", op.F)
	}
	if !c.takes.accepts(op.Value) {
		return fmt.Errorf("the value of %s must be %s", op.F, c.takes.name)
	}
	return nil
}

// Request fills in the arguments that depend on the client's earlier results, and returns the
// operation with its message body.
func (w *Workload) Request(op Op, client string, earlier []history.Operation) (Op, map[string]any) {
	if w.bind != nil {
		op = w.bind(op, client, earlier)
	}
	body := map[string]any{"type": op.F}
	if op.Key != nil {
		body["key"] = op.Key
	}
	if w.Name == Custom {
		body["value"] = op.Value
	} else if op.F == history.CAS {
		values := check.Decode[[2]int](history.Value(op.Value))
		body["from"], body["to"] = values[0], values[1]
	} else if field := w.calls[op.F].argument; field != "" {
		body[field] = op.Value
	}
	return op, body
}

// Maelstrom's error codes that Molly sends or interprets.
const (
	NotSupported       = 10
	MalformedRequest   = 12
	KeyDoesNotExist    = 20
	PreconditionFailed = 22
)

// definite has the codes of errors after which the operation never takes effect.
var definite = map[int]bool{
	1: true, 10: true, 11: true, 12: true, 14: true, 20: true, 21: true, 22: true, 30: true,
}

// Reply interprets the body of a reply. It returns an error if the reply is malformed.
func (w *Workload) Reply(op Op, body json.RawMessage) (history.Type, json.RawMessage, error) {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(body, &fields); err != nil {
		return "", nil, err
	}
	c := w.calls[op.F]
	kind := check.Decode[string](history.Value(fields["type"]))
	code := check.Decode[int](history.Value(fields["code"]))
	result, present := fields[c.result]
	switch {
	case kind == "error" && code == KeyDoesNotExist && op.F == history.Read && op.Key != nil:
		return history.OK, encode(nil), nil
	case kind == "error" && definite[code]:
		return history.Fail, nil, nil
	case kind == "error":
		return history.Unknown, nil, nil
	case kind != op.F+"_ok":
		return "", nil, fmt.Errorf("expected type %q", op.F+"_ok")
	case w.Name == Custom:
		return history.OK, fields["value"], nil
	case c.result == "":
		return history.OK, nil, nil
	case !present:
		return "", nil, fmt.Errorf("field %q is missing", c.result)
	case !c.returns.accepts(result):
		return "", nil, fmt.Errorf("field %q must be %s", c.result, c.returns.name)
	case op.F == "txn" && !sameSteps(op.Value, result):
		return "", nil, fmt.Errorf("expected the steps of the request, %s", op.Value)
	}
	return history.OK, result, nil
}

func encode(v any) json.RawMessage {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return text
}
