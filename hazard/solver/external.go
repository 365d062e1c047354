package solver

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"molly/internal/base/meter"
)

// firstExternal is the number of the first backend that [External] returns.
const firstExternal Backend = 16

var externals struct {
	sync.Mutex
	commands []command
}

// command is an external solver with its arguments.
type command []string

// External returns a backend that runs a program for each query, following the conventions of the
// SAT Competition: the program gets the name of a DIMACS file, and that of a DRAT file if a proof is
// needed, and prints "s" and "v" lines. Models are checked; "unsatisfiable" is trusted.
func External(program string, args ...string) (Backend, error) {
	if _, err := exec.LookPath(program); err != nil {
		return 0, fmt.Errorf("cannot run the SAT solver %q: %w", program, errors.Unwrap(err))
	}
	c := append(command{program}, args...)
	externals.Lock()
	defer externals.Unlock()
	i := slices.IndexFunc(externals.commands, func(d command) bool { return slices.Equal(c, d) })
	if i < 0 {
		if i = len(externals.commands); int(firstExternal)+i > math.MaxUint8 {
			return 0, fmt.Errorf("more than %d external SAT solvers", i)
		}
		externals.commands = append(externals.commands, c)
	}
	return firstExternal + Backend(i), nil
}

// IsExternal reports whether [External] returned b.
func (b Backend) IsExternal() bool { return b.command() != nil }

func (b Backend) command() command {
	externals.Lock()
	defer externals.Unlock()
	if b < firstExternal || int(b-firstExternal) >= len(externals.commands) {
		return nil
	}
	return externals.commands[b-firstExternal]
}

func (c command) solve(ctx context.Context, variables int, clauses [][]int) ([]bool, error) {
	model, _, err := c.run(ctx, variables, clauses, false)
	return model, err
}

// run returns a model, or else a proof if one is wanted.
func (c command) run(
	ctx context.Context, variables int, clauses [][]int, prove bool,
) (model []bool, proof string, err error) {
	dir, err := os.MkdirTemp("", "molly-sat-")
	if err != nil {
		return nil, "", err
	}
	defer os.RemoveAll(dir)
	query, proofFile := filepath.Join(dir, "query.cnf"), filepath.Join(dir, "proof.drat")
	if err := os.WriteFile(query, dimacs(variables, clauses), 0o600); err != nil {
		return nil, "", err
	}
	args := append(slices.Clone(c[1:]), query)
	if prove {
		args = append(args, proofFile)
	}
	cmd := exec.CommandContext(ctx, c[0], args...)
	cmd.WaitDelay = 100 * time.Millisecond // a wrapper script's child may keep the pipes open
	var out []byte
	var failure error
	meter.Await(ctx, func() { out, failure = cmd.Output() })
	if ctx.Err() != nil {
		return nil, "", context.Cause(ctx)
	}
	code := 0
	if exit, ok := errors.AsType[*exec.ExitError](failure); ok {
		if code = exit.ExitCode(); statusOfCode[code] != "" {
			failure = nil
		} else if stderr := bytes.TrimSpace(exit.Stderr); len(stderr) > 0 {
			failure = fmt.Errorf("%w: %.200q", failure, stderr)
		}
	}
	if failure == nil {
		model, failure = parseAnswer(string(out), code, variables, clauses)
	}
	if failure == ErrUnknown {
		return nil, "", fmt.Errorf("the SAT solver %q %w", c[0], failure)
	}
	if failure == nil && model == nil && prove {
		proof, failure = readProof(proofFile)
	}
	if failure != nil {
		return nil, "", fmt.Errorf("the SAT solver %q %w: %w", c[0], ErrFailed, failure)
	}
	return model, proof, nil
}

func dimacs(variables int, clauses [][]int) []byte {
	text := fmt.Appendf(nil, "p cnf %d %d\n", variables, len(clauses))
	for _, clause := range clauses {
		for _, l := range clause {
			text = append(strconv.AppendInt(text, int64(l), 10), ' ')
		}
		text = append(text, "0\n"...)
	}
	return text
}

// ErrUnknown means that an external solver gave up, for example at its own time limit.
var ErrUnknown = errors.New("gave up without an answer")

// ErrFailed means that an external solver could not run, or that its answer is invalid.
var ErrFailed = errors.New("failed")

// statusOfCode has the exit codes that are answers. Code 0 fits any status line, and 15 is that of
// CryptoMiniSat at a limit.
var statusOfCode = map[int]string{10: "SATISFIABLE", 15: "INDETERMINATE", 20: "UNSATISFIABLE"}

// parseAnswer returns the model that a solver printed, or nil if the clauses are unsatisfiable.
func parseAnswer(out string, code, variables int, clauses [][]int) ([]bool, error) {
	model, status := make([]bool, variables), ""
	atLimit := statusOfCode[code] == "INDETERMINATE"
	for line := range strings.Lines(out) {
		if rest, ok := strings.CutPrefix(line, "s "); ok {
			status += strings.TrimSpace(rest)
		} else if rest, ok := strings.CutPrefix(line, "v "); ok {
			for word := range strings.FieldsSeq(rest) {
				if l, err := strconv.Atoi(word); err == nil && l > 0 && l <= variables {
					model[l-1] = true
				}
			}
		} else if strings.TrimSpace(line) == "c UNKNOWN" { // CaDiCaL prints no status line at a limit
			atLimit = code == 0 || atLimit
		}
	}
	if atLimit && (status == "" || status == "UNKNOWN") {
		return nil, ErrUnknown
	}
	if meant := statusOfCode[code]; meant != "" && status != "" && status != meant {
		return nil, fmt.Errorf(`its exit code %d means %s, but it printed "s %.40s"`, code, meant, status)
	}
	switch status {
	case "UNKNOWN", "INDETERMINATE":
		return nil, ErrUnknown
	case "UNSATISFIABLE":
		return nil, nil
	case "SATISFIABLE":
		holds := func(l int) bool { return model[max(l, -l)-1] == (l > 0) }
		for i, clause := range clauses {
			if !slices.ContainsFunc(clause, holds) {
				return nil, fmt.Errorf(`its model ("v" lines) is missing or violates clause %d`, i+1)
			}
		}
		return model, nil
	}
	return nil, errors.New(`expected one line "s SATISFIABLE", "s UNSATISFIABLE" or "s UNKNOWN" in its output`)
}

// readProof reads textual or binary DRAT, and returns the added clauses as text.
func readProof(file string) (string, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return "", errors.New("it wrote no proof to the file named by its last argument")
	}
	var text []byte
	if bytes.IndexByte(data, 0) < 0 {
		for line := range bytes.Lines(data) {
			if words := bytes.Fields(line); len(words) > 1 && line[0] != 'd' && line[0] != 'c' {
				text = append(append(text, bytes.Join(words, []byte(" "))...), '\n')
			}
		}
		return string(text) + "0\n", nil
	}
	for step := range bytes.SplitSeq(data, []byte{0}) {
		if len(step) < 2 || step[0] != 'a' {
			continue
		}
		for step = step[1:]; len(step) > 0; {
			l, size := binary.Uvarint(step)
			if size <= 0 {
				return "", errors.New("its proof is not in DRAT format")
			}
			step = step[size:]
			if l&1 == 1 {
				text = append(text, '-')
			}
			text = append(strconv.AppendUint(text, l>>1, 10), ' ')
		}
		text = append(text, "0\n"...)
	}
	return string(text) + "0\n", nil
}
