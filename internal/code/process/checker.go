package process

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"

	"molly/internal/base/jsonfile"
	"molly/node"
	"molly/node/trace"
)

// AddChecker adds an invariant checker that runs as a process. It receives a start request for
// each execution and a check request after each event; docs/nodes.md has the protocol.
// The returned function stops its processes.
func AddChecker(s *node.System, command []string, limit Limits) (closeAll func()) {
	source := newProgramSource([]Program{{Name: "checker", Command: command}}, limit)
	s.AddOracle(func() node.Oracle { return &checker{source: source} })
	s.Remote = true
	if s.StepLimit >= 0 {
		s.StepLimit = cmp.Or(s.StepLimit, node.DefaultStepLimit) + source.limit.Answer
	}
	return source.close
}

type checker struct {
	source    *programSource
	c         *connection
	stateless bool
}

type checkerReply struct {
	Kind        string `json:"msgtype"`
	Violation   string `json:"violation"`
	Fingerprint string `json:"fingerprint"`
	Stateless   bool   `json:"stateless"` // in reply to start
}

func (o *checker) Check(w *node.World, e *node.Event) *node.Violation {
	if w.Err() != nil {
		return nil
	}
	reply, err := o.check(w, e)
	if err != nil {
		w.Fail(fmt.Errorf("the checker process failed at event %d: %w", e.Index, err))
	}
	if err != nil || reply.Violation == "" {
		return nil
	}
	return &node.Violation{Fingerprint: cmp.Or(reply.Fingerprint, "checker"), Text: reply.Violation}
}

func (o *checker) check(w *node.World, e *node.Event) (reply checkerReply, err error) {
	names := w.System.Nodes
	if o.c == nil {
		if o.c, err = o.source.open(0, ""); err != nil {
			return reply, err
		}
		w.Cleanup(func() {
			if o.c != nil {
				o.source.release(0, o.c)
			}
		})
		if reply, err = o.ask(request{Kind: "start", Nodes: names}); err != nil {
			return reply, err
		}
		o.stateless = reply.Stateless
	}
	r := request{
		Kind: "check", Event: new(trace.RecordOf(names, e)),
		States: map[string]json.RawMessage{}, Status: map[string]string{},
	}
	for i, name := range names {
		r.Status[name] = w.Status(i).String()
		if w.Status(i) == node.Up {
			r.States[name] = w.VisibleState(i)
		}
	}
	return o.ask(r)
}

func (o *checker) ask(r request) (reply checkerReply, err error) {
	line, err := o.c.ask(r)
	if err == nil {
		if err = decodeStrictly(line, &reply); err == nil && line[0] != '{' {
			err = errors.New("not an object")
		}
		if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
			err = fmt.Errorf("unexpected %s", wrong.Value)
		}
		if err != nil {
			err = fmt.Errorf(`invalid reply %s: expected {} or {"violation": TEXT}: %w`, excerpt(line),
				jsonfile.WithToken(line, err))
		}
	}
	if err != nil {
		err, o.c = o.c.abandon(err), nil
	}
	return reply, err
}

// Memory implements node.Inspectable. A process that says it is stateless is trusted.
func (o *checker) Memory() any { return nil }

func (o *checker) Visibility(*node.Event, []node.Action) node.Visibility {
	if o.stateless {
		return node.Invisible
	}
	return node.Ordered
}

// decodeStrictly is like json.Unmarshal, but rejects unknown keys.
func decodeStrictly(line []byte, into any) error {
	decoder := json.NewDecoder(bytes.NewReader(line))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(into); err != nil {
		return err
	}
	if len(bytes.TrimSpace(line[decoder.InputOffset():])) > 0 {
		return errors.New("unexpected text after the object")
	}
	return nil
}
