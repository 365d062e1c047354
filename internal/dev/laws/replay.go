package laws

import (
	"os"
	"regexp"
	"slices"
	"strings"

	"molly/internal/base/shell"
	"molly/internal/front/cli"
)

// Replay is the law that every saved counterexample, and every printed command that reproduces one,
// gives the same violation. Every other printed command is valid. It writes its files to dir.
func Replay(main Main, dir string) Law {
	check := func(t *trial) {
		t.meant = true
		if t.load(t.program) == nil {
			return
		}
		w := t.open(main, dir)
		w.replayVerdict()
		if t.IntN(proveEvery) == 0 {
			w.replayProof()
		}
		if t.IntN(proveEvery) == 0 {
			w.replayLimitedSearch()
		}
	}
	evidence := []string{"run", "explain", "trace", "certificate", "claim", "prove", "limited search"}
	return Law{
		check:         check,
		share:         0.5,
		sample:        40,
		sampleDecides: 30,
		decides:       0.4,
		evidence:      evidence,
		violated:      true,
	}
}

var (
	violationPattern = regexp.MustCompile(`(?:never|post)\([^()]*\)|\w+\([^()]*\) is (?:missing|transient)`)
	commandPattern   = regexp.MustCompile(`(?m)^ +molly ((?:run|explain) .*)$`)
	claimPattern     = regexp.MustCompile(`reached +(?P<name>\w+)(?:: only beyond these bounds)?, at time (?P<time>\d+) of\n +molly (?P<command>.*)`)
	violatedPattern  = regexp.MustCompile(`in another scenario \(see --invariant (?P<name>\w+)\)`)
)

// violatedTuples returns the tuples that an output lists as violations after a heading.
func violatedTuples(output, heading string) (tuples []string) {
	_, section, _ := strings.Cut(output, heading)
	section, _, _ = strings.Cut(section, "\n\n")
	for line := range strings.Lines(section) {
		if strings.HasPrefix(line, "    ") {
			continue // a conflict
		}
		for _, tuple := range violationPattern.FindAllString(line, -1) {
			tuples = append(tuples, tuple[:strings.LastIndex(tuple, ")")+1])
		}
	}
	return tuples
}

func (w *workspace) replayVerdict() {
	saved := pick(w.Rand, "trace", "trace", "certificate")
	file := w.unusedFile("saved." + saved)
	verdict := w.onSpec("verify", "--"+saved, file)
	w.replayWitnesses(verdict)
	w.runPrintedCommands(verdict)
	if !strings.HasPrefix(verdict.stdout, "counterexample") {
		w.checkSaved(verdict, file) // a pass has no trace, so any file is a certificate
		return
	}
	tuples := w.reproduce(verdict)
	if _, err := os.Stat(file); err != nil {
		if !strings.Contains(verdict.stderr+verdict.stdout, saved) {
			w.fail("no "+saved+" and no reason", "%v", verdict)
		}
		return
	}
	w.checked(saved)
	again, want := result{}, cli.Violation
	if saved == "trace" {
		again = w.molly("replay", file)
	} else {
		again, want = w.checkCertificate(file), cli.OK
	}
	same := slices.ContainsFunc(tuples, func(tuple string) bool {
		return strings.Contains(again.stdout, tuple) || strings.Contains(again.stdout, abridged(tuple))
	})
	if again.code != want || !same {
		w.fail("the saved "+saved+" gives another result", "%v\n%v", verdict, again)
	}
}

// abridged returns the tuple that a saved file has if it records only the name of the property: that of
// a transient relation, or of a never rule whose columns differ from those of another.
func abridged(tuple string) string {
	relation, args, _ := strings.Cut(tuple, "(")
	if relation != "never" && relation != "post" {
		return "violated: transient " + relation
	}
	name, _, _ := strings.Cut(strings.TrimSuffix(args, ")"), ",")
	return relation + "(" + name + ")"
}

// checkSaved checks the certificate that a verdict has just saved, if any.
func (w *workspace) checkSaved(verdict result, file string) {
	if _, err := os.Stat(file); err != nil {
		return
	}
	w.checked("certificate of " + verdict.args[0])
	if again := w.checkCertificate(file); again.code != cli.OK {
		w.fail("the certificate of "+verdict.args[0]+" is rejected", "%v\n%v", verdict, again)
	}
}

func (w *workspace) checkCertificate(file string) result {
	return w.molly("check-certificate", file, w.spec[0], "-I", w.file("library"))
}

// reproduce runs the commands under "To reproduce", and returns the violations of the verdict.
func (w *workspace) reproduce(verdict result) (tuples []string) {
	tuples = violatedTuples(verdict.stdout, "\nViolated")
	_, section, _ := strings.Cut(verdict.stdout, "\nTo reproduce\n")
	section, _, _ = strings.Cut(section, "\n\n")
	commands := commandPattern.FindAllStringSubmatch(section, -1)
	if tuples == nil || commands == nil {
		w.fail("no violation or command is printed", "%v", verdict)
	}
	for _, command := range commands {
		again := w.molly(must(shell.Split(command[1]))...)
		name := again.args[0]
		w.checked(name)
		same := slices.ContainsFunc(tuples, func(tuple string) bool { return strings.Contains(again.stdout, tuple) })
		if name == "run" {
			same = again.code == cli.Violation && len(without(tuples, violatedTuples(again.stdout, "\nviolated:"))) == 0
		}
		if !same {
			w.fail("the printed "+name+" command gives another result", "%v\n%v", verdict, again)
		}
	}
	return tuples
}

// replayWitnesses follows the references in the table of properties.
func (w *workspace) replayWitnesses(verdict result) {
	w.replayClaim(verdict)
	if m := find(violatedPattern, verdict.stdout); m != nil {
		w.checked("another invariant")
		w.reproduce(w.onSpec("verify", "--invariant", m["name"]))
	}
}

func (w *workspace) replayClaim(verdict result) {
	if m := find(claimPattern, verdict.stdout); m != nil {
		w.checked("claim")
		again := w.molly(append(must(shell.Split(m["command"])), "--relation", "sometimes", "--at", m["time"])...)
		if !strings.Contains(again.stdout, `"`+m["name"]+`"`) {
			w.fail("the printed command does not reach the claim", "%v\n%v", verdict, again)
		}
	}
}

var proofRunPattern = regexp.MustCompile(`(?:too early|no recovery time is enough|can hold forever|just before the end):\n +molly (?P<command>.*)`)

func (w *workspace) replayProof() {
	file := w.unusedFile("proof.certificate")
	proof := w.prove("--certificate", file)
	w.checkSaved(proof, file)
	w.runPrintedCommands(proof)
	if m := find(proofRunPattern, proof.stdout); m != nil {
		w.checked("prove")
		again := w.molly(must(shell.Split(m["command"]))...)
		if again.code != cli.Violation {
			w.fail("the run that prove prints has no violation", "%v\n%v", proof, again)
		}
	}
	if strings.Contains(proof.stdout, "\nTo reproduce\n") {
		w.checked("prove")
		w.reproduce(proof)
	}
}
