package search

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
)

// editor replaces a text in each line that the nodes write.
type editor struct {
	live.Backend
	from, to string
	// keep also passes on the original of an edited line, after it.
	keep bool
	held *live.Output
}

func (e *editor) Next(deadline time.Duration) (live.Output, bool) {
	if held := e.held; held != nil {
		e.held = nil
		return *held, true
	}
	out, ok := e.Backend.Next(deadline)
	if out.Kind == live.Stdout && bytes.Contains(out.Data, []byte(e.from)) {
		if e.keep {
			e.held = new(out)
		}
		out.Data = bytes.Replace(out.Data, []byte(e.from), []byte(e.to), 1)
	}
	return out, ok
}

func TestDeviationsFromMaelstrom(t *testing.T) {
	const discarded = "discarded a message from n0, because it has no in_reply_to"
	for name, c := range map[string]struct {
		editor
		warning, err string
	}{
		"repeated reply":    {editor: editor{from: "_ok", to: "_ok", keep: true}},
		"field in init_ok":  {editor: editor{from: `"init_ok"`, to: `"init_ok","x":1`}},
		"other message":     {editor: editor{from: "in_reply_to", to: "x", keep: true}, warning: discarded},
		"unknown request":   {editor: editor{from: `_to":`, to: `_to":999`, keep: true}, warning: discarded},
		"no in_reply_to":    {editor: editor{from: "in_reply_to", to: "x"}, err: discarded},
		"field in reply":    {editor: editor{from: `"read_ok"`, to: `"read_ok","x":1`}, warning: `no field "x"`},
		"field in topology": {editor: editor{from: `logy_ok"`, to: `logy_ok","x":1`}, warning: "topology_ok of n0"},
		"field in envelope": {editor: editor{from: `"dest"`, to: `"x":1,"dest"`}, warning: `"x" is not allowed`},
		"no src":            {editor: editor{from: `"src":"n0",`, to: ""}, warning: `"src" is missing`},
	} {
		bubble(t, name, func(t *testing.T) {
			e, config, o := setup("broadcast", "correct")
			config.Nodes, o.Runs = 1, 2
			e.Open = func(ctx context.Context, config live.Config) (live.Backend, error) {
				c.Backend = must(openGoroutines(ctx, config))
				return new(c.editor), nil
			}
			r, err := e.Random(t.Context(), config, o)
			if (err != nil) != (c.err != "") || (err != nil && !strings.Contains(err.Error(), c.err)) {
				t.Fatalf("got the error %v, want %q", err, c.err)
			}
			notes := strings.Join(r.Stats.DeviationNotes(), "\n")
			if r.Gap != "" || r.Failures != nil {
				t.Errorf("no pass: %+v", r)
			}
			if (notes == "") != (c.warning == "") || !strings.Contains(notes, c.warning) {
				t.Errorf("got the notes %q, want %q", notes, c.warning)
			}
		})
	}
}
