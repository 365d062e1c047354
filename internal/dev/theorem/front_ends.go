package theorem

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
)

const reportDirectory = "report"

// The work of the further commands, in the units of --effort.
const (
	furtherWork    = 0.4
	toleranceWork  = 1.5
	largeTableWork = 60
	sweepWork      = 0.3
	// repeatFactor gives a command that has finished enough work to finish in another front end.
	repeatFactor = 2
)

// An answer is a result of verify or prove.
type answer struct {
	result
	report
}

// takes reports whether a program is among the one in n that take a costly command.
func (t *trial) takes(n int) bool { return t.shares.IntN(n) == 0 || t.boundary != nil }

// readFrontEnds compares the texts with the JSON, and adds the claims of the further commands.
func (t *trial) readFrontEnds() {
	for _, a := range t.answers {
		if a.claims == nil || a.timedOut {
			continue
		}
		hasRestrictions := slices.ContainsFunc(a.claims, func(c claim) bool { return c.restrictions() != nil })
		if t.takes(3) || hasRestrictions {
			t.readTerminal(a)
		}
		if t.takes(6) {
			t.readMCP(a)
		}
		if a.args[0] == "verify" && a.code == exitPass {
			t.readOtherVerifiers(a)
		}
	}
	if t.takes(2) {
		t.lookFurther()
	}
	if t.takes(3) {
		t.sweep()
	}
	if t.takes(4) {
		t.tolerance()
	}
}

// readOtherVerifiers reads the front ends that only verify has.
func (t *trial) readOtherVerifiers(a answer) {
	if t.takes(4) {
		t.readVerifyReport(a)
	}
	// These front ends choose their own effort or bounds, on which only a final answer does not depend.
	c := a.whole()
	if c == nil || (c.bounded() && !t.hasBounds()) {
		return
	}
	if t.takes(2) {
		t.readLens(a, *c)
	}
	if t.takes(4) {
		r := t.invoke("", a.units,
			"report", t.path(mainFile), "--effort=1", "--limit=1", "-o", t.path(reportDirectory))
		if p := t.writtenReport(); r.code == exitPass && !r.timedOut {
			t.readReport("HTML", r.command, p, a.report)
		}
	}
}

// repeat runs a command again without --json. It reports false if the work has not sufficed.
func (t *trial) repeat(first result, flags ...string) (r result, finished bool) {
	r = t.invoke("", repeatFactor*first.units, slices.Concat(first.args, flags)...)
	if !r.timedOut && r.code != first.code {
		t.fail("%s exits with code %d, but with code %d for JSON", r.command, r.code, first.code)
	}
	return r, !r.timedOut
}

func (t *trial) readTerminal(a answer) {
	var flags []string
	if a.args[0] == "verify" && !slices.Contains(a.args, "--look-further") {
		flags = []string{"--look-further=no"} // the default for JSON
	}
	if r, finished := t.repeat(a.result, flags...); finished {
		t.readReport(a.args[0], r.command, readText(r.stdout), a.report)
	}
}

// readVerifyReport compares a page with the JSON of the command that has written it.
func (t *trial) readVerifyReport(a answer) {
	d := verifyDocument{lastCrash: t.lastCrash()}
	r := t.execute(&d, a.units, slices.Concat(a.args, []string{"--report", t.path(reportDirectory)})...)
	if p := t.writtenReport(); r.code == exitPass && !r.timedOut {
		t.readReport("HTML", r.command, p, d.report())
	}
}

// writtenReport reads the HTML report and removes it. It returns nil if there is none.
func (t *trial) writtenReport() page {
	defer os.RemoveAll(t.path(reportDirectory))
	source, err := os.ReadFile(filepath.Join(t.path(reportDirectory), "index.html"))
	if err != nil {
		return nil
	}
	return readHTML(t.relative(string(source)))
}

// lookFurther verifies under given bounds, and lets the further search go beyond them.
func (t *trial) lookFurther() {
	flags := []string{"--look-further"}
	if !t.hasBounds() {
		eff := pick(t.shares, 0, 2, 3, 4)
		if givenBounds.MatchString(t.source) {
			eff = 0
		}
		flags = append(flags, fmt.Sprint("--eot=", eff+4+t.shares.IntN(6)), fmt.Sprint("--eff=", eff))
	}
	r, d := t.runVerify(furtherWork, flags...)
	if r.code == exitPass && !r.timedOut {
		t.readTerminal(answer{r, d.report()})
	}
}
