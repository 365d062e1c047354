package theorem

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"molly/internal/base/shell"
	"molly/internal/dev/randprog"
)

// This file checks the tables of verify and prove. Each cell equals the result of the command for its values, no run
// contradicts a pass, and the text has the verdicts and conditions of the JSON.

const cellWork = 1.0

type tableDocument struct {
	Verdict string
	Axes    []struct{ Kind, Name string }
	Cells   []tableCell
}

type tableCell struct {
	Values           []int
	Verdict, Command string
	ReplayedFrom     []int `json:"replayed_from"`
	Verify, Prove    json.RawMessage
}

// tableGenerators have programs with a constant, and others whose delay varies.
var tableGenerators = []generator{
	{"Lease", fromSource(leaseProgram)},
	{"Messaging", fromSource(randprog.Messaging)},
	{"Lease", fromSource(leaseProgram)},
	{"Recovering", fromSource(randprog.Recovering)},
	{"Lease", fromSource(leaseProgram)},
	clocked,
}

// leaseProgram is safe if K covers the skew. In some, one value of K is an exception, so that it is not monotonic.
// In others, the invariant is vacuous without skew, so that a pass does not carry over to fewer faults.
func leaseProgram(r *rand.Rand) string {
	return fmt.Sprintf(`// molly: nodes=a,b skew=1
const K = 1;
persistent expiry(N, max<T>);
may asks("a")@1..2;
request("b", T)@async :- asks(N), localtime(N, T);
expiry(N, T + %[1]d + K)@next :- request(N, _), localtime(N, T), K != %[2]d;
grant("a", Sent)@async :- request(_, Sent);
expiry(N, Sent + %[1]d)@next :- grant(N, Sent);
holds(N) :- expiry(N, U), localtime(N, T), T <= U;
never("unprotected") :- holds("a"), notin holds("b");
%[3]s`, 3+r.IntN(2), pick(r, 1, 2, 9), pick(r, "", "", `early(N) :- localtime(N, T), now(N, U), T > U;
never("far ahead") :- early(N), localtime(N, T), now(N, U), T > U + 9;`))
}

// TestTables checks the tables of some programs. It fails if too few cells were compared.
func TestTables(t *testing.T, molly Molly, firstSeed uint64, programs int) {
	total := tally{}
	for seed := firstSeed; seed < firstSeed+uint64(programs); seed++ {
		trial := tryTable(t.Context(), molly, t.TempDir(), seed)
		total.add(trial)
		if trial.failures != nil {
			t.Errorf("a program of %s fails (repeat with -seed %d -programs 1)\n%v", trial.generator, seed, trial)
		}
	}
	t.Logf("of %d programs, this many have each of the following:\n%v", programs, total)
	for _, name := range []string{"cells: proved", "cells: counterexample", "cells: replayed", "read: table"} {
		if total[name] < programs/6 {
			t.Errorf("only %d of %d programs have %q", total[name], programs, name)
		}
	}
}

// TableFailures returns the violations of the law by the table of one program.
func TableFailures(t *testing.T, molly Molly, seed uint64) []string {
	return tryTable(t.Context(), molly, t.TempDir(), seed).failures
}

func tryTable(ctx context.Context, molly Molly, dir string, seed uint64) *trial {
	t := &trial{ctx: ctx, random: rand.New(rand.NewPCG(24, seed)), molly: molly, dir: dir, counts: map[string]int{}}
	t.shares = rand.New(rand.NewPCG(25, seed))
	var err error
	if t.program, err = generate(ctx, tableGenerators, seed, t.random); err != nil {
		t.fail("cannot generate the program: %v", err)
		return t
	}
	t.write(mainFile, t.source)
	t.table()
	t.judgeClaims()
	return t
}

func (t *trial) table() {
	command := pick(t.random, []string{"prove"}, []string{"verify", "--effort=1"}, []string{"verify", "--eot=8", "--eff=5"})
	command = append(command, t.path(mainFile))
	ranges := []string{"--delay=0..2"}
	if t.generator == "Lease" {
		ranges = []string{"-D", "K=0..2", "--skew=0..1"}
	} else if t.generator == clocked.name {
		ranges = []string{"--skew=0..2"}
	}
	var d tableDocument
	r := t.execute(&d, 6*cellWork, slices.Concat(command, ranges)...)
	if !r.printed || r.timedOut {
		return
	}
	var conditions []condition
	code := exitPass
	for _, cell := range d.Cells {
		conditions = append(conditions, t.checkCell(r, command, d, cell)...)
		if cell.Verdict == counterexample {
			code = exitViolation
		} else if cell.Verdict != proved && cell.Verdict != certified && code == exitPass {
			code = exitInconclusive
		}
	}
	if r.code != code {
		t.fail("%s exits with code %d, but its cells call for %d", r.command, r.code, code)
	}
	if text, finished := t.repeat(r); finished {
		t.readCells(text, readText(text.stdout), d, conditions)
	}
	if text, finished := t.repeat(r, "--format=latex"); finished {
		// The axes and the failure model of a typeset table state the timing of its proofs.
		isTiming := func(c condition) bool { return strings.HasPrefix(string(c), "the proof is for this timing") }
		t.readCells(text, readTypeset(verdictMarks.Replace(text.stdout)), d, slices.DeleteFunc(conditions, isTiming))
	}
}

// verdictMarks spells out the cells of a typeset table.
var verdictMarks = strings.NewReplacer(
	`& (\checkmark{})`, "& certified", `& \checkmark{}`, "& proved",
	`& $\times$`, "& counterexample", "& ?", "& inconclusive",
)

// checkCell compares a cell with the command for its values, and returns the conditions of a pass.
func (t *trial) checkCell(table result, command []string, d tableDocument, cell tableCell) []condition {
	args := slices.Clone(command)
	for i, axis := range d.Axes {
		if axis.Kind == "const" {
			args = append(args, "-D", fmt.Sprint(axis.Name, "=", cell.Values[i]))
		} else {
			args = append(args, fmt.Sprint("--", axis.Kind, "=", cell.Values[i]))
		}
	}
	direct := t.execute(new(json.RawMessage), cellWork, args...)
	single, _ := t.decodeReport(args[0], []byte(direct.stdout), nil)
	verdict := "inconclusive"
	switch c := single.whole(); {
	case direct.code == exitViolation:
		verdict = counterexample
	case direct.code == exitPass && c != nil && c.bounded():
		verdict = certified
	case direct.code == exitPass && c != nil:
		verdict = proved
	}
	// The guesses of a neighbour can decide a cell for which the effort alone does not suffice.
	lacksWork := direct.timedOut || (verdict == "inconclusive" && single.whole() == nil && args[0] == "verify")
	if cell.Verdict != verdict && !lacksWork {
		t.fail("the cell %v of %s is %s, but %s is %s", cell.Values, table.command, cell.Verdict, direct.command, verdict)
	} else if !lacksWork {
		t.count("cells: " + verdict)
	}
	if cell.Verdict == counterexample {
		t.runCell(table, cell)
	}
	if cell.Verdict != proved && cell.Verdict != certified {
		return nil
	}
	own, _ := t.decodeReport(args[0], slices.Concat(cell.Verify, cell.Prove), nil)
	c := own.whole()
	if c == nil || c.stated == nil {
		t.fail("the cell %v of %s passes without a claim", cell.Values, table.command)
		return nil
	}
	if again := single.whole(); again != nil && again.stated != nil && again.stated.Command != c.stated.Command {
		t.fail("the cell %v of %s has the claim of %s, but not that of %s", cell.Values, table.command, c.stated.Command, direct.command)
	}
	conditions := slices.Concat(c.conditions(), own.conditions())
	c.kind, c.defines, c.stated = "cell", flagValues(args, "-D"), nil
	t.addClaims(table, []claim{*c})
	return conditions
}

// runCell runs the command of a counterexample.
func (t *trial) runCell(table result, cell tableCell) {
	words, err := shell.Split(cell.Command)
	if err != nil || len(words) < 3 {
		t.fail("the cell %v of %s has the invalid command %q", cell.Values, table.command, cell.Command)
		return
	}
	words[2] = t.path(mainFile)
	if r := t.invoke("", cellWork, words[1:]...); r.code != exitViolation && !r.timedOut {
		t.fail("the counterexample of the cell %v does not fail: %s", cell.Values, r.command)
	}
	if cell.ReplayedFrom != nil {
		t.count("cells: replayed")
	}
}

var cellVerdict = regexp.MustCompile(`\b(proved|certified|inconclusive|counterexample)\b`)

// readCells compares the rows of a page with the cells of the JSON.
func (t *trial) readCells(r result, p page, d tableDocument, conditions []condition) {
	rows := map[int][]string{}
	for _, cell := range d.Cells {
		rows[cell.Values[0]] = append(rows[cell.Values[0]], cell.Verdict)
	}
	for value, want := range rows {
		if got := cellVerdict.FindAllString(p.about(strconv.Itoa(value)).String(), -1); !slices.Equal(got, want) {
			t.fail("the row %d of %s has %s, but its JSON has %s", value, r.command, strings.Join(got, ", "), strings.Join(want, ", "))
		}
	}
	t.require(r.command, p.String(), conditions)
	t.count("read: table")
}
