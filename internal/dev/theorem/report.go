package theorem

import (
	"slices"
	"strings"
)

// A report is the JSON of verify or prove, as far as its text must agree with it.
type report struct {
	qualifiers
	claims []claim
	caps   string // of prove, whatever its verdict
}

func (d proveDocument) report(selected []string) report {
	return report{d.qualifiers, d.claims(selected), d.Caps}
}

func (d verifyDocument) report() report { return report{qualifiers: d.qualifiers, claims: d.claims()} }

// find returns the claim of the first kind that a report has, or nil.
func (r report) find(kinds ...string) *claim {
	for _, kind := range kinds {
		if i := slices.IndexFunc(r.claims, func(c claim) bool { return c.kind == kind }); i >= 0 {
			return &r.claims[i]
		}
	}
	return nil
}

// whole returns the claim about all invariants, or nil.
func (r report) whole() *claim { return r.find("prove", "verify proves", certified) }

// readReport checks the page of verify or prove that a front end has shown.
func (t *trial) readReport(frontEnd, command string, p page, r report) {
	headline, repeated := p.headline()
	source := frontEnd + " of " + command
	if headline == "" {
		t.fail("%s has no verdict:\n%v", source, p)
		return
	}
	if strings.Contains(headline, "every run") { // also if only a part is proved
		t.require(source, headline, claim{Caps: r.caps}.restrictions())
	}
	t.readScopes(source, p, r)
	passes := strings.HasPrefix(headline, proved) || strings.HasPrefix(headline, certified)
	c := r.whole()
	if repeated {
		t.fail("%s has several headlines:\n%v", source, p)
	}
	if !passes {
		return
	}
	if c == nil || c.bounded() != strings.HasPrefix(headline, certified) {
		t.fail("%s has another verdict than its JSON: %s", source, headline)
		return
	}
	if c.bounded() {
		t.require(source, headline, append(c.restrictions(), `\d+ rounds?\b`))
		t.require(source, p.String(), c.extent())
	} else {
		t.require(source, headline, c.conditions())
	}
	t.require(source, p.String(), append(c.model.limits(), r.conditions()...))
	if c.Settle && c.model.Crashes > 0 {
		t.require(source, p.String(), []condition{`crashes stop|also covers.* crashes at any time`})
	}
	if further := r.find("further proves"); further != nil {
		t.require(source, p.about("Proved").String(), further.conditions())
		t.count("read: further proof")
	}
	t.checkBoundary(source, p)
	t.count("read: " + frontEnd)
	if c.Caps != "" {
		t.count("read: headline with a cap")
	}
}

// readScopes checks the proofs for smaller instances. That of safety comes first.
func (t *trial) readScopes(source string, p page, r report) {
	statements := p.about("Proved")
	for _, kind := range []string{"scope", "recovery_scope"} {
		c := r.find(kind)
		if c == nil || (c.Caps == "" && c.defines == nil) {
			continue
		}
		if len(statements) == 0 {
			t.fail("%s does not show the %s of its JSON:\n%v", source, kind, p)
			return
		}
		t.require(source, statements[0].text, c.conditions())
		statements = statements[1:]
		t.count("read: scope")
		if slices.ContainsFunc(c.defines, isRole) {
			t.count("read: scope with a role")
		}
	}
}

func isRole(define string) bool { return strings.HasPrefix(define, "role ") }
