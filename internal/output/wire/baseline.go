package wire

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strings"

	"molly/internal/base/jsonfile"
	"molly/internal/base/textfile"
	"molly/verify/expect"
)

// baselineVersion is the version of the files that WriteBaseline writes.
const baselineVersion = 1

// The revision increases when test can report another counterexample of the same program.
const (
	allRoundsRevision = 1
	baselineRevision  = 2
)

// Baseline is the file that molly test --save-baseline writes.
type Baseline struct {
	Version  int            `json:"baseline"`           // format version
	Revision int            `json:"revision,omitempty"` // revision of the search
	Verdicts []SavedVerdict `json:"verdicts"`           // verdicts by file, in source order
}

// SavedVerdict is a verdict of a baseline.
type SavedVerdict struct {
	File string `json:"file"` // the file's name
	Name string `json:"name"` // expectation name, or "trace"
	KnownVerdict
}

// KnownVerdict is the result of one search.
type KnownVerdict struct {
	Verdict string   `json:"verdict"`          // the verdict or undecided; for a trace, its status
	Faults  []string `json:"faults,omitempty"` // the first counterexample, in expectation syntax
	Program string   `json:"program"`          // hash of the program's clauses, or of the trace file
	// hash of the certificate file, if one was written
	Certificate string `json:"certificate,omitempty"`
}

// VerdictChange is a difference from a baseline.
type VerdictChange struct {
	Change   expect.ChangeKind `json:"change"`             // kind of change
	File     string            `json:"file"`               // the file's name
	Name     string            `json:"name"`               // expectation name
	Position *Position         `json:"position,omitempty"` // position of the expectation, unless it was removed
	Before   *KnownVerdict     `json:"before,omitempty"`   // baseline result, unless the expectation is new
	After    *KnownVerdict     `json:"after,omitempty"`    // current result, unless the expectation was removed
}

// NewVerdictChanges returns differences from a baseline.
func NewVerdictChanges(list []expect.Change) []VerdictChange {
	out := []VerdictChange{}
	for _, c := range list {
		now := c.Now()
		out = append(out, VerdictChange{c.Kind, now.File, now.Name, newPosition(c.Pos), knownVerdict(c.Before), knownVerdict(c.After)})
	}
	return out
}

func knownVerdict(k *expect.Known) *KnownVerdict {
	if k == nil {
		return nil
	}
	return &KnownVerdict{string(k.Verdict), k.Faults, k.Program, k.Certificate}
}

// WriteBaseline writes a baseline as indented JSON, so that its diffs are readable.
func WriteBaseline(w io.Writer, b expect.Baseline) error {
	file := Baseline{baselineVersion, baselineRevision, []SavedVerdict{}}
	for _, k := range b {
		if k.Legacy {
			file.Revision = 0
		} else if k.AllRounds {
			file.Revision = min(file.Revision, allRoundsRevision)
		}
		file.Verdicts = append(file.Verdicts, SavedVerdict{k.File, k.Name, *knownVerdict(&k)})
	}
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(file)
}

// jsonTypes names the types of a baseline's fields.
var jsonTypes = map[reflect.Kind]string{
	reflect.Int: "an integer", reflect.String: "a string", reflect.Slice: "a list", reflect.Struct: "an object",
}

// ReadBaseline parses the output of WriteBaseline.
func ReadBaseline(text []byte) (expect.Baseline, error) {
	var file Baseline
	text = textfile.Decode(text)
	if err := json.Unmarshal(text, &file); err != nil || file.Version == 0 {
		if syntax, ok := err.(*json.SyntaxError); ok {
			err = fmt.Errorf("line %d: %w", 1+bytes.Count(text[:syntax.Offset], []byte("\n")), err)
		} else if wrong, ok := err.(*json.UnmarshalTypeError); ok {
			err = fmt.Errorf("line %d: %s must be %s", 1+bytes.Count(text[:wrong.Offset], []byte("\n")),
				cmp.Or(strings.Replace(wrong.Field, "KnownVerdict.", "", 1), "the file"), jsonTypes[wrong.Type.Kind()])
		}
		return nil, errors.Join(errors.New("not a baseline written by molly test --save-baseline"), err)
	}
	if file.Version != baselineVersion {
		return nil, fmt.Errorf("unsupported baseline version %d (expected %d): recreate it with --save-baseline", file.Version, baselineVersion)
	}
	if p := (jsonfile.Rules{Required: map[string][]string{"": {"verdicts"}}}).Check(text); p != nil {
		return nil, fmt.Errorf("line %d: %s", p.Line(text), p.Text)
	}
	var b expect.Baseline
	for i, v := range file.Verdicts {
		if v.File == "" || v.Name == "" || v.Verdict == "" {
			return nil, fmt.Errorf("entry %d needs a file, a name and a verdict", i+1)
		}
		b = append(b, expect.Known{
			File: v.File, Name: v.Name, Program: v.Program, Verdict: expect.Verdict(v.Verdict),
			Faults: v.Faults, Certificate: v.Certificate,
			Legacy: file.Revision < allRoundsRevision, AllRounds: file.Revision == allRoundsRevision,
		})
	}
	return b, nil
}
