package simulator

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"molly/internal/base/lazy"
	"molly/internal/code/live"
)

// A missingFeature is one that a program has asked for, and that is not simulated.
type missingFeature struct {
	name string
	// late reports that the first request came after a fault. Programs probe for optional features
	// at every start, so an earlier request has shown that they work without it.
	late bool
}

// unsupportedReporter names each missing feature once in the log of a process, and keeps it for the
// verdict and for the report of the campaign.
func (p *process) unsupportedReporter(log io.Writer) func(feature string) {
	b := p.backend
	return func(feature string) {
		if _, logged := p.refused[feature]; !logged {
			fmt.Fprintln(log, "molly: not simulated:", feature)
		}
		p.refused[feature] = b.Now()
		if !slices.ContainsFunc(b.missing, func(f missingFeature) bool { return f.name == feature }) {
			b.missing = append(b.missing, missingFeature{feature, b.faulted})
		}
	}
}

// refusalText matches the errors of most calls that are not simulated.
var refusalText = lazy.Regexp(`not (implemented|supported)`)

// suspects returns the missing features that may be the reason why a process has exited.
func (p *process) suspects() (names []string) {
	quotesRefusal := refusalText().MatchString(live.ParseExit(p.status, p.log.String()).Message)
	for _, f := range p.backend.missing {
		at, asked := p.refused[f.name]
		untried := !p.afterFault && p.backend.Now() < at+failStop
		if asked && (f.late || untried || quotesRefusal) {
			names = append(names, f.name)
		}
	}
	return names
}

// blameFeatures replaces the failure of a program by an inconclusive result, if there are suspects.
func (b *backend) blameFeatures(suspects []string, failure string) bool {
	if len(suspects) == 0 {
		return false
	}
	b.trace.Violation = nil
	b.trace.Gap = "a program failed after it asked for a feature that is not simulated: " +
		strings.Join(suspects, "; ") + "\n" + failure
	return true
}

// describe returns a sentence about a process, followed by its log.
func (p *process) describe(predicate string) string {
	name := p.backend.config.Name(p.host.index)
	text := name + " " + predicate
	if p.role != server {
		text = p.name + " at " + text
	}
	if log := p.log.String(); log != "" {
		text += "\nstandard error of " + name + ":" + log
	}
	return text
}

// finishFeatures withdraws a crash loop or a lack of progress that a missing feature may have
// caused, and warns about each such feature.
func (b *backend) finishFeatures() {
	var late []string
	for _, f := range b.missing {
		if f.late {
			late = append(late, f.name)
		}
		b.trace.Stats.Coverage.Expect("simulated "+f.name, false, func() string {
			return fmt.Sprintf("a program asked for a feature that is not simulated: %s (seed %d)", f.name, b.config.Seed)
		})
	}
	switch v := b.trace.Violation; {
	case v == nil:
	case v.Kind == live.NoProgress:
		b.blameFeatures(late, v.Text)
	case v.Kind == live.NodeExit:
		b.blameFeatures(b.exitSuspects, v.Text)
	}
}
