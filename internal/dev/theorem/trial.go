package theorem

import (
	"molly/internal/dev/randprog"

	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const (
	mainFile        = "main.ded"
	libraryFile     = "lib.ded"
	testFile        = "expect.ded"
	certificateFile = "proof.cert"
)

// The work that the commands get, in the units of --effort. Most verdicts on these programs need far less.
const (
	proofWork     = 0.2
	cappedWork    = 0.4
	lateProofWork = findingShare * lateEffort
	checkWork     = 0.1
	usualEffort   = 1
	// lateEffort gives the proof of verify as much work as prove has for a late failure.
	lateEffort = 3
)

// A trial runs the commands on one program, and judges their passes.
type trial struct {
	program
	ctx    context.Context
	random *rand.Rand
	// shares selects the front ends. It is separate, so that they do not change the runs of a seed.
	shares *rand.Rand
	molly  Molly
	dir    string

	model    model    // of the directive, as prove reports it
	answers  []answer // of prove and verify, for the other front ends to repeat
	claims   []claim
	findings []finding
	scripts  []script // the counterexamples of the commands
	counts   map[string]int
	failures []string
	log      []string // each command and its exit code
}

func (t *trial) count(name string) { t.counts[name]++ }

func (t *trial) fail(format string, args ...any) {
	t.failures = append(t.failures, fmt.Sprintf(format, args...))
}

func (t *trial) path(name string) string { return filepath.Join(t.dir, name) }

func (t *trial) write(name, text string) {
	if err := os.WriteFile(t.path(name), []byte(text), 0o666); err != nil {
		t.fail("cannot write the program: %v", err)
	}
}

// A result is a command that has ended.
type result struct {
	args     []string
	units    float64
	command  string
	code     int
	timedOut bool
	stdout   string // without the directory of the trial
	printed  bool   // it has printed its document
}

// invoke runs a command with some input.
func (t *trial) invoke(input string, units float64, args ...string) result {
	var stdout, stderr output
	r := result{args: args, units: units, command: "molly " + t.relative(strings.Join(args, " "))}
	r.code, r.timedOut = t.molly(Invocation{args, units, strings.NewReader(input), &stdout, &stderr})
	r.stdout = t.relative(stdout.String())
	t.log = append(t.log, fmt.Sprintf("$ %s  # exit code %d", r.command, r.code))
	if r.code < exitPass || r.code > exitInconclusive {
		t.fail("%s exits with code %d: %s", r.command, r.code, stderr.String())
	}
	return r
}

// relative removes the directory of the trial from a text. LaTeX allows a line break after each slash.
func (t *trial) relative(text string) string {
	dir := t.dir + string(filepath.Separator)
	return strings.NewReplacer(dir, "", strings.ReplaceAll(dir, "/", `/\allowbreak{}`), "").Replace(text)
}

// execute runs a command, and decodes its JSON.
func (t *trial) execute(document any, units float64, args ...string) result {
	r := t.invoke("", units, append(slices.Clip(args), "--json")...)
	r.args = args
	answered := r.code == exitPass || r.code == exitViolation || r.code == exitInconclusive
	r.printed = answered && json.Unmarshal([]byte(r.stdout), document) == nil
	if !r.printed && r.code == exitPass {
		t.fail("%s passes without a JSON document: %s", r.command, r.stdout)
	}
	return r
}

func (t *trial) addClaims(r result, claims []claim) {
	for _, c := range claims {
		c.command = r.command
		t.claims = append(t.claims, c)
	}
}

// runCommands runs prove first, because its results decide which other commands can add a pass.
func (t *trial) runCommands() {
	t.write(mainFile, randprog.IgnoringDoubts(t.source))
	t.write(libraryFile, randprog.IgnoringDoubts(t.library))
	settle := t.late || t.random.IntN(4) > 0
	whole := t.prove(settle, "")
	if t.onlyProve {
		return
	}
	if t.caps != nil {
		t.prove(settle, pick(t.random, t.caps...))
	}
	if names := t.invariantNames(); len(names) > 1 && whole != proved {
		if !t.late {
			names = []string{pick(t.random, names...)}
		}
		for _, name := range names {
			t.prove(settle, "", name)
		}
	}
	t.verify()
}

// prove returns the verdict on the selected invariants, or on all.
func (t *trial) prove(settle bool, caps string, selected ...string) string {
	args := []string{"prove", t.path(mainFile), "--certificate", t.path(certificateFile)}
	if settle {
		args = append(args, "--settle")
	}
	for _, limit := range splitCaps(caps) {
		args = append(args, "--cap", limit)
	}
	for _, name := range selected {
		args = append(args, "--invariant", name)
	}
	work := proofWork
	if caps != "" || t.onlyProve {
		work = cappedWork
	} else if t.late {
		work = lateProofWork
	}
	var d proveDocument
	r := t.execute(&d, work, args...)
	if !r.printed {
		return ""
	}
	t.model = d.Spec
	t.addClaims(r, d.claims(selected))
	t.answers = append(t.answers, answer{r, d.report(selected)})
	if f := d.finding(r.command, t.patience); f != nil {
		t.findings = append(t.findings, *f)
	}
	if d.Verdict == counterexample && d.Witness != nil {
		t.addCounterexample(d.Witness.Spec, d.Witness.Execution.Scenario())
	}
	if r.code == exitPass {
		t.checkCertificate(r)
		t.challenge(d)
	}
	passes := r.code == exitPass && d.Vacuous == nil && d.Unreachable == nil
	if passes {
		t.count(proofs)
	}
	// A search can prove the spec under its cap before another refutes it, and test must agree.
	refutedUnderCaps := d.Verdict == counterexample && caps != ""
	if selected == nil && !t.onlyProve && (passes || refutedUnderCaps) {
		t.test(d)
	}
	return d.Verdict
}

func (t *trial) checkCertificate(proof result) {
	var d certificateDocument
	r := t.execute(&d, checkWork, "check-certificate", t.path(certificateFile), t.path(mainFile))
	if r.code == exitViolation || r.code == exitInvalid {
		t.fail("%s rejects the certificate of %s: %s", r.command, proof.command, d.Reason)
	}
	t.addClaims(r, d.claims())
}

// test states a result of prove as an expectation of a proof.
func (t *trial) test(proof proveDocument) {
	var expectation strings.Builder
	expectation.WriteString("// expect:")
	if proof.Settle {
		expectation.WriteString(" settle=yes")
	}
	for _, limit := range splitCaps(proof.Caps) {
		expectation.WriteString(" cap=" + limit)
	}
	expectation.WriteString(" → proved")
	if proof.Recovery != nil && t.random.IntN(2) == 0 { // a time that is too short must not pass
		expectation.WriteString(fmt.Sprint(" recovery=", max(*proof.Recovery-t.random.IntN(2), 0)))
	}
	t.write(testFile, randprog.IgnoringDoubts(t.source+expectation.String()))
	var d testDocument
	r := t.execute(&d, proofWork, "test", t.path(testFile))
	t.log = append(t.log, "  "+expectation.String())
	if r.code == exitPass && proof.Verdict == counterexample {
		t.fail("%s passes, but prove has a counterexample under the same caps", r.command)
	}
	// Release 0.12.0 omits these terms. The counts of the law require them from the current one.
	omitsTerms := func(c claim) bool { return c.Caps != proof.Caps || c.Settle != proof.Settle }
	t.addClaims(r, slices.DeleteFunc(d.claims(), omitsTerms))
}

// challenge asks the exact search for a run that needs longer than a proof states. Random faults
// rarely are the worst ones.
func (t *trial) challenge(proof proveDocument) {
	const longestChallenge = 30
	if proof.Recovery == nil || *proof.Recovery > longestChallenge {
		return
	}
	eff := 2 + t.random.IntN(5)
	m := proof.Spec.withBounds(eff+*proof.Recovery, eff)
	bounds := []string{fmt.Sprint("--eot=", m.EOT), fmt.Sprint("--eff=", m.EFF)}
	if proof.Settle && m.Crashes > 0 {
		bounds = append(bounds, fmt.Sprint("--crash-until=", m.settled().CrashUntil))
	}
	t.runVerify(checkWork, bounds...)
}

func (t *trial) verify() {
	effort := usualEffort
	if t.late && len(t.findings) > 0 {
		effort = lateEffort
	}
	// The effort does not limit the explanation of a long counterexample, which the law does not read.
	r, d := t.runVerify(float64(2*effort), fmt.Sprint("--effort=", effort))
	t.answers = append(t.answers, answer{r, d.report()})
	if r.code == exitPass && d.Chosen.Answer == proved {
		t.count(proofs)
	}
	if r.printed && !givenBounds.MatchString(t.source) {
		t.checkFindingsKept(r.command, r.code == exitPass, effort)
	}
}

func (t *trial) runVerify(units float64, flags ...string) (r result, d verifyDocument) {
	d.lastCrash = t.lastCrash()
	r = t.execute(&d, units, append([]string{"verify", t.path(mainFile), "--no-minimize"}, flags...)...)
	t.addClaims(r, d.claims())
	if d.Verdict == counterexample && d.Counterexample != nil {
		t.addCounterexample(d.Spec, d.Counterexample.Scenario())
	}
	return r, d
}
