package main

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/dev/tier"
	"molly/internal/front/process"
)

// abandonment is the output and the exit code of a command that the backstop ends.
type abandonment struct {
	text string
	code int
}

// abandonments runs a command, and returns the distinct results that the backstop would have
// printed at growing amounts of work, as long as the command had printed nothing itself.
func abandonments(t *testing.T, command string) (list []abandonment) {
	t.Helper()
	var stdout bytes.Buffer
	tool := newTool(process.New("molly", nil, &stdout, io.Discard))
	var done, next meter.Work
	ctx := meter.With(t.Context(), func(work meter.Work) {
		done += work
		if done < next || stdout.Len() > 0 {
			return
		}
		next = done + done/16
		text, code, known := tool.Backstop.Result(context.DeadlineExceeded)
		if a := (abandonment{string(text), code}); known && !slices.Contains(list, a) {
			list = append(list, a)
		}
	})
	tool.Supervise(ctx, func(context.Context) int {
		return tool.Execute(tool.rootCommand(), strings.Fields(command), classify)
	}, tool.Abandon)
	return list
}

// At any moment of a search, the backstop has a complete result that is no pass. It keeps a
// counterexample from the moment at which a search has one.
func TestBackstopPrintsWhatIsKnown(t *testing.T) {
	for command, want := range map[string]string{
		"verify delivery/simple":                                       "counterexample: ",
		"verify delivery/simple --json":                                `"verdict":"counterexample"`,
		"verify delivery/simple --format sarif":                        `"results"`,
		"verify delivery/simple --all --json":                          `"listed":1`,
		"verify delivery/ack --eot 5 --look-further=no":                "inconclusive: ",
		"verify testdata/interim/lost.ded":                             "counterexample: ",
		"verify testdata/interim/lost.ded --json":                      `"verdict":"counterexample"`,
		"verify testdata/interim/counter.ded --effort 1":               "inconclusive: ",
		"verify testdata/interim/counter.ded --effort 1 --format json": `"result":"certified"`,
		"prove delivery/ack":                                           "inconclusive: ",
		"prove delivery/simple --json":                                 `"verdict":"counterexample"`,
	} {
		t.Run(command, func(t *testing.T) { checkAbandonments(t, command, want) })
	}
}

// These counterexamples come from a proof attempt or a guided run, long before they are printed.
func TestBackstopKeepsCounterexampleOfLargeSpec(t *testing.T) {
	tier.Second(t, "solves large problems")
	checkAbandonments(t, "verify consensus/vr -D EagerTransfer=1", "counterexample: ")
	checkAbandonments(t, "verify consensus/multi-paxos -D AcceptWithoutPromise=1 --json", `"violated":[[`)
}

// checkAbandonments checks the results of a command. One must begin with want or, as JSON, contain it.
func checkAbandonments(t *testing.T, command, want string) {
	t.Helper()
	list := abandonments(t, command)
	refuted, wanted := false, false
	for _, a := range list {
		var compact bytes.Buffer
		if strings.Contains(command, "json") || strings.Contains(command, "sarif") {
			compact = compacted(t, a.text)
		}
		wanted = wanted || strings.HasPrefix(a.text, want) || strings.Contains(compact.String(), want)
		refuted = refuted || a.code == exitCounterexample
		if (refuted && a.code != exitCounterexample) || (!refuted && a.code != exitInconclusive) {
			t.Errorf("the code is %d, after a counterexample: %v\n%s", a.code, refuted, a.text)
		}
	}
	if !wanted {
		t.Errorf("none of the %d results has %q", len(list), want)
	}
}

// compacted returns a sequence of JSON documents without white space.
func compacted(t *testing.T, text string) (all bytes.Buffer) {
	t.Helper()
	for documents := json.NewDecoder(strings.NewReader(text)); documents.More(); {
		var document json.RawMessage
		if err := documents.Decode(&document); err != nil {
			t.Fatalf("%v in %s", err, text)
		}
		_ = json.Compact(&all, document) // it is valid
	}
	return all
}

// Once prove has a finished part, an interrupt prints it and leaves its certificate, even if the search does not stop.
func TestAnInterruptKeepsAProvedPart(t *testing.T) {
	tier.Second(t, "proves the safety of a large spec")
	const spec = "testdata/interim/unsettled.ded"
	file := filepath.Join(t.TempDir(), "part.cert")
	var stdout bytes.Buffer
	tool := newTool(process.New("molly", nil, &stdout, io.Discard))
	ctx, interrupt := meter.WithLimit(t.Context(), 30*meter.Second) // a failure must not hang
	defer interrupt()
	var abandoned []byte
	var once sync.Once
	parent := ctx
	ctx = meter.With(ctx, func(work meter.Work) {
		meter.Charge(parent, work)
		if _, err := os.Stat(file); err == nil {
			once.Do(func() { abandoned, _, _ = tool.Backstop.Result(context.Canceled) })
			interrupt()
		}
	})
	tool.Supervise(ctx, func(context.Context) int {
		return tool.Execute(tool.rootCommand(), []string{"prove", spec, "-D", "MaxView=1", "--certificate", file}, classify)
	}, tool.Abandon)
	isProved := regexp.MustCompile(`(?m)^validity +proved`)
	if !isProved.Match(abandoned) || !isProved.Match(stdout.Bytes()) {
		t.Errorf("the invariant is not proved in both results:\n%s\n%s", abandoned, &stdout)
	}
	var checked bytes.Buffer
	run([]string{"check-certificate", file, spec, "-D", "MaxView=1"}, nil, &checked, io.Discard)
	if !strings.HasPrefix(checked.String(), `valid only for "a committed operation is lost"`) {
		t.Errorf("check-certificate prints:\n%s", &checked)
	}
}
