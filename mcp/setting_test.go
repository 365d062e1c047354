package mcp

import (
	"encoding/json"
	"strings"
	"testing"
)

// Each argument of the failure model is in the schema, and has the meaning of its directive word.
func TestSpecArguments(t *testing.T) {
	schema, err := specSchema().Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	for arguments, want := range map[string]string{
		`{"eot": 5, "eff": 0, "crashes": 2, "nodes": ["a", "b"]}`:   "eot=5 eff=0 crashes=2 nodes=a,b",
		`{"delay": 2, "loss": false, "twice": true, "fifo": false}`: "delay=2 loss=no twice=yes fifo=no",
		`{"restarts": 1, "faults": 3, "crash_until": 4, "skew": 1}`: "restarts=1 faults=3 crash-until=4 skew=1",
		`{"lossy": "a->b", "crashable": "a", "pausable": "b"}`:      "lossy=a->b crashable=a pausable=b",
		`{"pauses": 1073741824, "async": true, "lossy": ""}`:        "pauses=any async=yes",
		`{"async": false, "reliable": true}`:                        "async=reliable",
		`{"reliable": false}`:                                       "async=no",
		`{"delay": -1}`:                                             "delay: -1 is not a number ≥ 0",
		`{"crash-until": 4}`:                                        "rejected",
		`{"twice": "yes"}`:                                          "rejected",
	} {
		var s spec
		if err := json.Unmarshal([]byte(arguments), &s); err != nil {
			t.Fatal(err)
		}
		given, err := s.settings()
		got := strings.Join(given.Words(), " ")
		if schema.Validate(map[string]any(s)) != nil {
			got = "rejected"
		} else if err != nil {
			got = err.Error()
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", arguments, got, want)
		}
	}
}
