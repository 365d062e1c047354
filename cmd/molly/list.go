package main

import (
	"errors"

	"molly/internal/output/text"
	"molly/internal/output/wire"
	"molly/verify"
)

// A listing prints all minimal counterexamples in order, each as soon as it is confirmed.
type listing struct {
	report  *report
	json    bool
	printed int
	err     error // a write error on standard output, which the tool reports on exit
}

// onEvent prints a confirmed counterexample. The random strategy's are sorted only at the end, so
// they wait for printRest.
func (l *listing) onEvent(e verify.Event) {
	if e.Kind != verify.Confirmed || l.report.options.Strategy == verify.Random || l.err != nil {
		return
	}
	l.err = l.print(e.Finding)
	if l.err == nil {
		l.err = l.report.Flush()
	}
}

// printRest prints the remaining counterexamples. l is nil without --all.
func (l *listing) printRest() error {
	if l == nil {
		return nil
	}
	for _, f := range l.report.verdict.Findings[l.printed:] {
		if err := l.print(f); err != nil {
			return err
		}
	}
	return nil
}

// print prints the next counterexample, as text or as a line of JSON.
func (l *listing) print(f verify.Finding) error {
	l.printed++
	if l.json {
		return wire.Encode(&l.report.Out, wire.NewListed(l.report.Datalog(), f, l.report.options.Group))
	}
	return text.Listed(&l.report.Out, l.report.style, l.report.Subject(), l.printed, f, l.report.options.Group)
}

// checkListing rejects invalid combinations with --all and --group.
func (f *searchFlags) checkListing() error {
	switch o := f.options; {
	case o.Group && !o.All:
		return errors.New("--group requires --all")
	case o.All && o.Strategy == verify.LDFI && o.IgnoreNegation:
		return errors.New("--all cannot be combined with --negation ignore, which can miss counterexamples")
	case o.Group && o.Strategy == verify.Random:
		return errors.New("--group cannot be combined with --strategy random, which can miss counterexamples")
	}
	return nil
}
