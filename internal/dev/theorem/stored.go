package theorem

import (
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/randprog"
)

// This file gives the certificate of each proof to the commands that accept --proof. Their results must equal
// those of a direct search, also under other faults than the certificate has.

// MoreFaults has the flags that usually take a problem beyond its certificate.
var MoreFaults = []string{"--crashes=2", "--delay=2", "--async=yes", "--pauses=1"}

// fewerFaults has flags that can make a proved invariant vacuous.
var fewerFaults = []string{"--no-loss=yes", "--crashes=0", "--eff=0"}

// The names of the counts.
const (
	storedPasses   = "stored: passes"
	storedRefusals = "stored: refusals"
	storedTables   = "stored: tables"
)

// storedWork is the work of each command, and directEffort the effort of its searches.
const (
	storedWork   = 4
	directEffort = "--effort=2"
)

// TestStored checks the commands that accept --proof on some programs.
func TestStored(t *testing.T, molly Molly, firstSeed uint64, programs int) {
	total := testEach(t, molly, generators, firstSeed, programs, (*trial).runStored)
	for _, name := range []string{storedPasses, storedRefusals, storedTables} {
		if total[name] < programs/10 {
			t.Errorf("of %d programs, only %d have %s", programs, total[name], name)
		}
	}
}

// fragile is proved, but fails if a message is late or missing.
const fragile = `// molly: nodes=a,b loss=no
sends("a")@1..;
expects("b")@2..;
beat("b")@async :- sends("a");
never("a missed beat") :- expects(N), notin beat(N);
`

// StoredFailures returns what [TestStored] finds for a program that fails under more faults.
func StoredFailures(t *testing.T, molly Molly) string {
	only := generator{"fragile", fromSource(func(*rand.Rand) string { return fragile })}
	return strings.Join(try(t.Context(), molly, []generator{only}, t.TempDir(), 0, (*trial).runStored).failures, "\n")
}

func (t *trial) runStored() {
	t.write(mainFile, randprog.IgnoringDoubts(t.source))
	t.write(libraryFile, randprog.IgnoringDoubts(t.library))
	args := []string{"prove", t.path(mainFile), "--certificate", t.path(certificateFile)}
	if !t.hasBounds() && t.lastCrash() == 0 { // as in verify
		args = append(args, "--settle")
	}
	var d proveDocument
	proof := t.execute(&d, proofWork, args...)
	if _, err := os.Stat(t.path(certificateFile)); proof.code != exitPass || err != nil {
		return
	}
	t.model = d.Spec
	t.count(proofs)
	t.compareReport()
	t.compareReport(pick(t.shares, MoreFaults...))
	t.compareReport(pick(t.shares, fewerFaults...))
	if t.takes(2) {
		t.compareTable()
	}
	t.judgeClaims()
}

// withProof returns the arguments of a command that uses the certificate.
func (t *trial) withProof(command string, flags ...string) []string {
	return slices.Concat([]string{command, t.path(mainFile), "--proof", t.path(certificateFile)}, flags)
}

// compareReport compares the report and the figure with verify, under some flags for the failure model.
func (t *trial) compareReport(faults ...string) {
	flags := slices.Concat(faults, []string{directEffort, "--limit=1", "-o", t.path(reportDirectory)})
	r := t.invoke("", storedWork, t.withProof("report", flags...)...)
	written := t.writtenReport()
	if r.timedOut {
		return
	}
	if r.code == exitInvalid {
		t.count(storedRefusals)
		if faults == nil && !givenBounds.MatchString(t.source) {
			t.fail("%s refuses the certificate of its own problem", r.command)
		}
		return
	}
	d := verifyDocument{lastCrash: t.lastCrash()}
	direct := t.execute(&d, storedWork, slices.Concat([]string{"verify", t.path(mainFile), directEffort}, faults)...)
	if direct.timedOut || !direct.printed {
		return
	}
	headline, _ := written.headline()
	passes := r.code == exitPass && (strings.HasPrefix(headline, proved) || strings.HasPrefix(headline, certified))
	// Without bounds, the certificate can have a proof that the search does not find in time.
	decided := direct.code != exitInconclusive || d.Chosen.Answer == proved || t.hasBounds()
	switch {
	case direct.code == exitViolation:
		t.fail("%s accepts the certificate, but verify has a counterexample", r.command)
	case decided && passes != (direct.code == exitPass):
		t.fail("%s states %q, but verify exits with code %d", r.command, headline, direct.code)
	case passes && faults == nil && direct.code == exitPass:
		t.addClaims(direct, d.claims())
		t.readReport("HTML with --proof", r.command, written, d.report())
		t.count(storedPasses)
	}
	t.compareFigure(passes, faults)
}

// compareFigure checks that the figure of post, if there is one, states a pass only if the report does.
func (t *trial) compareFigure(passes bool, faults []string) {
	r := t.invoke("", storedWork, t.withProof("draw", append(faults, "--lineage=post", "--format=svg", "-o", "-")...)...)
	if r.code != exitPass || r.timedOut {
		return
	}
	if states := strings.Contains(r.stdout, "Proved"); states != passes {
		t.fail("%s states a proof: %t, but the report passes: %t", r.command, states, passes)
	}
	t.count("stored: figures")
}

// compareTable judges the rows, and compares them with those of the table without the certificate.
func (t *trial) compareTable() {
	var with, without toleranceDocument
	r := t.execute(&with, storedWork, t.withProof("tolerance")...)
	if !r.printed || r.timedOut {
		return
	}
	table := with.Tables[0]
	table.setLastCrash(t.lastCrash())
	t.judgeRows(r, table)
	direct := t.execute(&without, storedWork, "tolerance", t.path(mainFile))
	if !direct.printed || direct.timedOut {
		return
	}
	for i, row := range without.Tables[0].Rows {
		// The last row combines the others, and the certificate can prove an undecided one.
		other := table.Rows[i]
		decided := row.Verdict == proved || row.Verdict == "breaks"
		if decided && row.Name != "combined" && other.Verdict != row.Verdict {
			t.fail("%s: the row %s is %s, but %s without the certificate", r.command, row.Name, other.Verdict, row.Verdict)
		}
	}
	if without.Tables[0].Rows[0].Verdict == proved && r.code != direct.code {
		t.fail("%s exits with code %d, but with code %d without the certificate", r.command, r.code, direct.code)
	}
	t.count(storedTables)
}
