package editors

import (
	"bytes"
	"encoding/json"
	"os/exec"
	"strings"
	"testing"

	"molly/dedalus/highlight"
)

// run is a range of characters with the name of its face or syntax group.
type run struct {
	start, end int
	name       string
}

func (r *run) UnmarshalJSON(data []byte) error {
	return json.Unmarshal(data, &[]any{&r.start, &r.end, &r.name})
}

// asked sends all texts to one process. Requests and replies are JSON, one per line.
func asked[T any](t *testing.T, c *exec.Cmd, list []program) []T {
	t.Helper()
	var complaint bytes.Buffer
	c.Stdin, c.Stderr = bytes.NewReader(lines(t, list)), &complaint
	out, err := c.Output()
	if err != nil {
		t.Fatalf("%v\n%s", err, complaint.Bytes())
	}
	return answers[T](t, out, list)
}

// lines encodes the texts as JSON, one per line.
func lines(t *testing.T, list []program) []byte {
	t.Helper()
	var b bytes.Buffer
	encode := json.NewEncoder(&b)
	encode.SetEscapeHTML(false)
	for _, p := range list {
		if err := encode.Encode(p.text); err != nil {
			t.Fatal(err)
		}
	}
	return b.Bytes()
}

func answers[T any](t *testing.T, out []byte, list []program) []T {
	t.Helper()
	decode := json.NewDecoder(bytes.NewReader(out))
	read := make([]T, len(list))
	for i, p := range list {
		if err := decode.Decode(&read[i]); err != nil {
			t.Fatalf("%s: %v", p.name, err)
		}
	}
	return read
}

// classes returns the class of each byte of a text. A byte outside all runs is punctuation or has no
// class.
func classes(t *testing.T, text string, runs []run, names map[string]highlight.Class) []highlight.Class {
	t.Helper()
	var starts []int
	for i := range text {
		starts = append(starts, i)
	}
	starts = append(starts, len(text))
	list := make([]highlight.Class, len(text))
	for i, c := range text {
		if strings.ContainsRune("(),;", c) {
			list[i] = highlight.Punctuation
		}
	}
	for _, r := range runs {
		class, known := names[r.name]
		if !known {
			t.Fatalf("%q is shown as %s, which the test does not know", text[starts[r.start]:starts[r.end]], r.name)
		}
		for i := starts[r.start]; i < starts[r.end] && class != ""; i++ {
			list[i] = class
		}
	}
	return list
}
