package live

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"molly/internal/base/textfile"
)

const (
	fileFormat = "molly-live"
	// Version 2 adds the faults and events of the simulator, and version 3 Config.Accept and the
	// ExternalFaults. A trace has the oldest version that suffices.
	fileVersion = 3
)

// header is the first line of a file. One line for each input and each event follows.
type header struct {
	Format  string `json:"format"`
	Version int    `json:"version"`
	*Trace
	InputCount int `json:"inputs"`
	EventCount int `json:"events"`
}

// Encode returns the contents of the trace's file.
func (t *Trace) Encode() ([]byte, error) {
	var out bytes.Buffer
	e := json.NewEncoder(&out)
	e.SetEscapeHTML(false)
	version := 1
	if t.Config.Simulate {
		version = 2
	}
	if len(t.Config.Accept) > 0 || slices.ContainsFunc(t.Inputs, Input.isExternal) {
		version = 3
	}
	err := e.Encode(header{fileFormat, version, t, len(t.Inputs), len(t.Events)})
	for _, in := range t.Inputs {
		err = cmp.Or(err, e.Encode(in))
	}
	for _, event := range t.Events {
		err = cmp.Or(err, e.Encode(event))
	}
	return out.Bytes(), err
}

// Decode parses and validates the contents of a trace file.
func Decode(text []byte) (*Trace, error) {
	lines := bytes.Split(bytes.TrimSpace(textfile.Decode(text)), []byte("\n"))
	t := &Trace{}
	h := header{Trace: t}
	err := json.Unmarshal(lines[0], &h)
	switch {
	case h.Format != fileFormat:
		err = fmt.Errorf(`not a live trace: expected a JSON object with "format":%q`, fileFormat)
	case h.Version < 1 || h.Version > fileVersion:
		err = fmt.Errorf("unsupported version %d: this release reads versions 1 to %d", h.Version, fileVersion)
	case err == nil && (min(h.InputCount, h.EventCount) < 0 || h.InputCount+h.EventCount != len(lines)-1):
		err = fmt.Errorf("the trace is truncated or edited: expected %d inputs and %d events in %d lines",
			h.InputCount, h.EventCount, len(lines)-1)
	}
	if err := cmp.Or(err, t.Config.Validate()); err != nil {
		return nil, fmt.Errorf("line 1: %w", err)
	}
	t.Inputs, t.Events = make([]Input, h.InputCount), make([]Event, h.EventCount)
	inputs := map[int]*Input{}
	for i := range t.Inputs {
		in := &t.Inputs[i]
		err := json.Unmarshal(lines[1+i], in)
		if inputs[in.ID] != nil {
			err = fmt.Errorf("duplicate input ID %d", in.ID)
		}
		if err := cmp.Or(err, in.validate(t.Config)); err != nil {
			return nil, fmt.Errorf("line %d: %w", 2+i, err)
		}
		inputs[in.ID] = in
	}
	places := append(t.Config.Names(), Services...)
	for i := range t.Events {
		err := json.Unmarshal(lines[1+len(t.Inputs)+i], &t.Events[i])
		if err := cmp.Or(err, t.validateEvent(i, inputs, places)); err != nil {
			return nil, fmt.Errorf("line %d: %w", 2+len(t.Inputs)+i, err)
		}
	}
	if v := t.Violation; v != nil && slices.ContainsFunc(v.Witnesses, func(i int) bool {
		return i < 0 || i >= len(t.Events) || t.Events[i].Kind != Invoke
	}) {
		return nil, errors.New("line 1: a witness of the violation is not an invoke event")
	}
	if v := t.Violation; v != nil && v.Kind == NoProgress {
		t.Config.Stalls = true // the simulator of earlier releases did not record it
	}
	return t, nil
}

func (t *Trace) validateEvent(i int, inputs map[int]*Input, places []string) error {
	e := t.Events[i]
	in := inputs[e.Input]
	if (e.Input != 0 || e.Kind == Begin || e.Kind == End) &&
		(in == nil || (in.Op != nil) != (e.Kind == Invoke || e.Kind == Complete)) {
		return fmt.Errorf("a %s event cannot refer to input %d", e.Kind, e.Input)
	}
	if e.Ref < 0 || e.Ref > i {
		return errors.New(`"ref" is not an earlier event`)
	}
	ref, valid := t.Events[e.Ref], slices.Contains(places, e.Node)
	switch e.Kind {
	case Ready, Begin, End, Final:
		valid = valid || e.Node == ""
	case Invoke, Log, Print, State, Note:
	case Send:
		valid = valid && slices.Contains(places, e.To)
	case Deliver, Drop:
		valid = ref.Kind == Send && ref.To == e.Node
	case Complete:
		valid = ref.Kind == Invoke && ref.Node == e.Node
	default:
		return fmt.Errorf("unknown event kind %q", e.Kind)
	}
	if !valid {
		return fmt.Errorf(`invalid node or "ref" in a %s event`, e.Kind)
	}
	return nil
}
