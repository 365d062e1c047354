package wire_test

import (
	"bytes"
	"reflect"
	"strings"
	"testing"

	"molly/internal/output/wire"
	"molly/verify/expect"
)

// A baseline survives writing and reading, and invalid input is rejected.
func TestBaseline(t *testing.T) {
	b := expect.Baseline{
		{File: "a.ded", Name: "⟨4,2,0⟩", Program: "sha256:00", Verdict: expect.Certified, Certificate: "sha256:c0ffee"},
		{File: "a.ded", Name: "⟨4,2,0⟩ #2", Program: "sha256:00", Verdict: expect.Counterexample, Faults: []string{"omit=a:b:1", `input=p("<a>")@2`}},
		{File: "sub/b.ded", Name: "⟨1,0,0⟩", Program: "sha256:11", Verdict: expect.NoVerdict},
	}
	var text bytes.Buffer
	if err := wire.WriteBaseline(&text, b); err != nil {
		t.Fatal(err)
	}
	got, err := wire.ReadBaseline(text.Bytes())
	if err != nil || !reflect.DeepEqual(got, b) {
		t.Errorf("%v, %v\n%s", got, err, text.String())
	}
	text.Reset()
	if err := wire.WriteBaseline(&text, nil); err != nil {
		t.Fatal(err)
	}
	if got, err := wire.ReadBaseline(text.Bytes()); err != nil || len(got) > 0 {
		t.Errorf("%v, %v", got, err)
	}
	for file, want := range map[string]string{
		"": "not a baseline", "{}": "not a baseline", "[]": "not a baseline", "hello": "not a baseline", `{"schema":5,"ok":true}`: "not a baseline",
		"{\n,": "line 2", `{"baseline":1,"verdicts":[{}]}`: "entry 1 needs",
		`{"baseline":2,"verdicts":[]}`: "version 2", `{"baseline":1,"verdicts":7}`: "not a baseline",
	} {
		if got, err := wire.ReadBaseline([]byte(file)); err == nil || got != nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, %v", file, got, err)
		}
	}
}
