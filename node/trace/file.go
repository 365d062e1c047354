package trace

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"molly/internal/base/textfile"
	"molly/node"
)

// maxLine limits the length of a line in a trace file, in bytes.
const maxLine = 64 << 20

// Write writes the trace as a file.
func (t *Trace) Write(w io.Writer) error {
	out := bufio.NewWriter(w)
	encode := json.NewEncoder(out)
	encode.SetEscapeHTML(false)
	header := t.Header
	header.Version = currentVersion
	if err := encode.Encode(header); err != nil {
		return err
	}
	for i := range t.Records {
		if err := encode.Encode(&t.Records[i]); err != nil {
			return err
		}
	}
	if err := encode.Encode(endMarker{new(len(t.Records))}); err != nil {
		return err
	}
	return out.Flush()
}

// endMarker is the last line of a trace.
type endMarker struct {
	Events *int `json:"end"`
}

// readEnd reports whether a line is the end marker.
func (t *Trace) readEnd(text []byte) (bool, error) {
	var end endMarker
	if !bytes.Contains(text, []byte(`"end"`)) || json.Unmarshal(text, &end) != nil || end.Events == nil {
		return false, nil
	}
	if *end.Events != len(t.Records) {
		return true, fmt.Errorf("the trace is incomplete: it has %d of %d events", len(t.Records), *end.Events)
	}
	return true, nil
}

// FileError reports an invalid line in a trace file.
type FileError struct {
	Line int // from 1
	Err  error
}

func (e *FileError) Error() string { return fmt.Sprintf("line %d: %v", e.Line, e.Err) }

func (e *FileError) Unwrap() error { return e.Err }

// recordError reports an invalid record in a trace.
type recordError struct {
	N       int // the record's index
	Problem string
}

func (e *recordError) Error() string { return fmt.Sprintf("event %d: %s", e.N, e.Problem) }

// Read parses a trace file. It fails with a *FileError or a read error.
func Read(r io.Reader) (*Trace, error) {
	lines := bufio.NewScanner(textfile.NewReader(r, textfile.NoLimit))
	lines.Buffer(make([]byte, 0, 64<<10), maxLine)
	t := &Trace{}
	n, ended := 0, false
	for lines.Scan() {
		n++
		text := bytes.TrimSpace(lines.Bytes())
		var err error
		switch {
		case len(text) == 0:
		case t.Format == "":
			err = t.readHeader(text)
		case ended:
			err = errors.New("unexpected text after the end marker")
		default:
			ended, err = t.readEnd(text)
			if !ended {
				var record Record
				record, err = t.readRecord(text)
				t.Records = append(t.Records, record)
			}
		}
		if err != nil {
			return nil, &FileError{n, err}
		}
	}
	if err := lines.Err(); errors.Is(err, bufio.ErrTooLong) {
		return nil, &FileError{n + 1, fmt.Errorf("the line exceeds %d MiB", maxLine>>20)}
	} else if err != nil {
		return nil, err
	}
	switch {
	case t.Format == "":
		return nil, &FileError{1, errors.New("the file is empty")}
	case t.Version == Version:
		t.migrate()
	case !ended:
		return nil, &FileError{n, errors.New("the trace is truncated: the end marker is missing")}
	}
	return t, nil
}

func (t *Trace) readHeader(text []byte) error {
	if err := json.Unmarshal(text, &t.Header); err != nil || t.Format != Format {
		return errors.New("not a trace: the first line lacks \"format\":" + quote(Format))
	}
	switch {
	case t.Version < Version || t.Version > currentVersion:
		return fmt.Errorf("unsupported trace version %d: this release reads versions %d to %d", t.Version, Version, currentVersion)
	case len(t.Nodes) == 0:
		return errors.New("the header lists no nodes")
	case t.Expect != "" && t.Expect != ExpectViolation && t.Expect != ExpectNone:
		return fmt.Errorf("invalid expect value %s: expected %q or %q", quote(string(t.Expect)), ExpectViolation, ExpectNone)
	}
	for i, name := range t.Nodes {
		if slices.Contains(t.Nodes[:i], name) {
			return errors.New("duplicate node name " + quote(name))
		}
	}
	return nil
}

func (t *Trace) readRecord(text []byte) (Record, error) {
	var r Record
	in := json.NewDecoder(bytes.NewReader(text))
	in.DisallowUnknownFields()
	if err := in.Decode(&r); err != nil {
		return r, err
	}
	switch {
	case in.More():
		return r, errors.New("more than one JSON value on the line")
	case r.N != len(t.Records):
		return r, fmt.Errorf("found event %d, expected event %d", r.N, len(t.Records))
	case r.Do == 0:
		return r, errors.New("the event has no \"do\" field")
	case !r.Do.External() && r.Item == 0:
		return r, fmt.Errorf("%v has no item", r.Do)
	case r.Skew < 0 || r.Skew > node.MaxDuration:
		return r, fmt.Errorf("invalid skew_ns %d: expected 0 to a year", r.Skew)
	case r.Cause != nil && (*r.Cause < 0 || *r.Cause >= r.N):
		return r, fmt.Errorf("cause %d is not an earlier event", *r.Cause)
	}
	for _, name := range []string{r.Node, r.From, r.To} {
		if name != "" && !slices.Contains(t.Nodes, name) {
			return r, errors.New("unknown node " + quote(name))
		}
	}
	for _, made := range r.Sent {
		if !slices.Contains(t.Nodes, made.To) {
			return r, errors.New("unknown node " + quote(made.To))
		}
	}
	return r, nil
}

func quote(s string) string { return fmt.Sprintf("%.80q", s) }
