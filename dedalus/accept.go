package dedalus

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// A user who cannot edit a file can accept all doubts with some codes. Unlike a lint:ignore comment, that leaves the
// warnings visible, and every claim names the codes.

// AcceptKey is the name of the flag, and the key of the directive, that accepts doubts.
const AcceptKey = "accept-doubt"

// AcceptPrefix begins the codes of accepted doubts in a list of definitions, as in "accept-doubt unread,no-match".
const AcceptPrefix = AcceptKey + " "

// ParseDoubts reads a list of the codes of doubts, separated by commas.
func ParseDoubts(text string) (codes []string, err error) {
	for name := range strings.SplitSeq(text, ",") {
		name = strings.TrimSpace(name)
		switch code, known := CodeNamed(name); {
		case name == "":
			return nil, errors.New("write the codes of warnings, such as unread,single-use")
		case !known:
			hint := "the code appears in brackets after each warning"
			if near := nearest.Word(name, DoubtCodes()); near != "" {
				hint = ast.DidYouMean(near)
			}
			return nil, fmt.Errorf("unknown diagnostic code %s; %s", syntax.Brief(name), hint)
		case code.Class == Fatal:
			return nil, fmt.Errorf("%s is an error, which cannot be accepted", name)
		case code.Class == Harmless:
			return nil, fmt.Errorf("%s is no doubt, and does not withhold a pass", name)
		}
		codes = append(codes, name)
	}
	return codes, nil
}

// DoubtCodes lists the codes that can be doubts.
func DoubtCodes() (names []string) {
	for _, c := range allCodes {
		if c.Class == Doubt {
			names = append(names, c.Name)
		}
	}
	return names
}

// acceptDoubts reads the value of the directive key accept-doubt.
func (d *directives) acceptDoubts(r *report.Reporter, at ast.Span, value string) {
	codes, err := ParseDoubts(value)
	if err != nil {
		r.Fail(at, "directive", err.Error(), "")
	}
	d.accepted = append(d.accepted, codes...)
}

// acceptedDoubts returns the codes from the loader and the directives, in order.
func (ld *loading) acceptedDoubts() []string {
	codes := slices.Concat(ld.loader.Accepted, ld.gather.accepted)
	slices.Sort(codes)
	return slices.Compact(codes)
}

// Accepts reports whether the user has accepted all doubts with a code.
func (p *Program) Accepts(code string) bool { return slices.Contains(p.loaded.AcceptedDoubts, code) }
