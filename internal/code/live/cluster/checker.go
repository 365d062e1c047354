package cluster

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"time"

	"molly/history"
	"molly/internal/code/live"
	"molly/internal/code/live/awake"
	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
)

const checkerTimeout = time.Minute

// Customize returns the workload with the final operation and the checker of the file.
func (f *File) Customize(ctx context.Context, builtIn *workload.Workload) (*workload.Workload, error) {
	w := *builtIn
	if f.Final != "" {
		op, err := workload.ParseOperation(f.Final)
		if err != nil {
			return nil, err
		}
		w.Final, w.Converges = op, f.Converges
	}
	if f.Checker != "" {
		w.Unchecked, w.Check = false, func(h workload.History) (*check.Anomaly, error) {
			if a, err := builtIn.Check(h); a != nil || err != nil {
				return a, err
			}
			return f.check(ctx, h)
		}
	}
	return &w, nil
}

// A checkedOperation is a line of the checker's input.
type checkedOperation struct {
	Node    string          `json:"node"`
	Type    string          `json:"type"`
	Key     string          `json:"key,omitempty"`
	Value   json.RawMessage `json:"value,omitempty"`
	Outcome history.Type    `json:"outcome"`
	Result  json.RawMessage `json:"result,omitempty"`
	Call    int             `json:"call"`
	Return  *int            `json:"return,omitempty"`
	Final   bool            `json:"final,omitempty"`
}

// check runs the checker. A violation needs an explanation, because crashes also exit with status 1.
func (f *File) check(ctx context.Context, h workload.History) (*check.Anomaly, error) {
	words, err := new(Member).Words(f.Checker)
	if err != nil {
		return nil, err
	}
	var input, output bytes.Buffer
	var log live.Tail
	for _, op := range h.Ops {
		line := checkedOperation{
			Node: op.Client, Type: op.F, Key: op.Key, Value: json.RawMessage(op.Input), Outcome: history.Unknown,
			Call: op.Call, Final: slices.ContainsFunc(h.Final, func(r history.Operation) bool { return r.Call == op.Call }),
		}
		if op.Outcome == history.OK || op.Outcome == history.Fail {
			line.Outcome, line.Result, line.Return = op.Outcome, json.RawMessage(op.Output), &op.Return
		}
		_ = json.NewEncoder(&input).Encode(line) // the values have been parsed
	}
	ctx, cancel := awake.WithTimeout(ctx, checkerTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Dir, cmd.Stdin, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = f.Dir, &input, &output, &log, time.Second
	err = cmd.Run()
	switch text := strings.TrimSpace(output.String()); {
	case err == nil:
		return nil, nil
	case ctx.Err() != nil:
		return nil, fmt.Errorf("the checker did not finish within %v", checkerTimeout)
	case cmd.ProcessState.ExitCode() == 1 && text != "":
		text = fmt.Sprintf("%.2000s", text)
		if stderr := log.String(); stderr != "" { // the checker may have crashed after some output
			text += "\nstandard error of the checker:" + stderr
		}
		return &check.Anomaly{Kind: "checker", Text: text, Transient: f.Converges}, nil
	}
	return nil, fmt.Errorf("the checker failed without reporting a violation (%v)%s", err, &log)
}
