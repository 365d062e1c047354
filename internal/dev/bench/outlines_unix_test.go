//go:build unix

package main

import (
	"strings"
	"testing"

	"molly/internal/dev/causes"
	"molly/internal/dev/flaws"
	"molly/internal/explain/waits"
)

// BenchmarkOutlines measures the outlines of the known runs of deep flaws: their lines in a terminal,
// and their height at a width of 84 mm.
func BenchmarkOutlines(b *testing.B) {
	const mmPerPoint = 25.4 / 72
	measured := samples{}
	for _, f := range flaws.Read(b, "../../runs/guided/testdata") {
		o, err := causes.Outline(b.Context(), causes.Replay(b, f), nil, waits.DefaultWork)
		if err != nil || o == nil {
			b.Fatalf("%s has no outline: %v", f.Name, err)
		}
		if problems := o.Check(); problems != nil || o.Figure.W > causes.Column {
			b.Errorf("%s: width %.0f pt, problems %v", f.Name, o.Figure.W, problems)
		}
		lines, height := strings.Count(o.Text, "\n"), o.Figure.H*mmPerPoint
		measured.add("lines", float64(lines))
		measured.add("mm", height)
		b.Logf("%s: %d lines, %.0f mm", f.Name, lines, height)
	}
	measured.report(b)
}
