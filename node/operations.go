package node

import (
	"cmp"
	"fmt"

	"molly/history"
	"molly/internal/base/jsontype"
)

var register = history.Register()

// Operations returns the client operations that the nodes have reported so far.
func (w *World) Operations() []history.Operation {
	w.needsPast("Operations")
	return w.history.Operations()
}

// checkOperations adds the client operations of an event to the history and checks it.
func (w *World) checkOperations(e *Event) {
	for _, reported := range e.Ops {
		if err := w.checkOperation(e, reported); err != nil {
			w.Fail(fmt.Errorf("%s: %w", w.describe(e), err))
			return
		}
	}
}

func (w *World) checkOperation(e *Event, reported history.Event) error {
	model := cmp.Or(w.System.Model, register)
	op, err := w.history.Add(w.System.Nodes[e.Node], reported)
	if err != nil {
		return err
	}
	if w.monitor == nil {
		w.monitor = history.NewMonitor(model)
	}
	w.monitor.Add(op)
	switch {
	case reported.Type == history.Invoke && model.Validate != nil:
		return model.Validate(op)
	case op.Outcome == history.Unknown, e.Violation != nil:
		return nil
	case model == register && op.F == history.Write && op.Outcome == history.OK:
		return nil // a completed write cannot break linearizability: it could already take effect while open
	}
	ok, err := w.monitor.Linearizable(op.Key)
	if err == nil && !ok {
		text := fmt.Sprintf("%v is not linearizable", op)
		if model == register && op.F == history.Read {
			if hint := jsontype.Mismatch(op.Output, history.RegisterValues(w.Operations(), op.Key)...); hint != "" {
				text += "; " + hint
			}
		}
		e.Violation = &Violation{Fingerprint: "not linearizable", Nodes: []int{e.Node}, Text: text}
	}
	return err
}
