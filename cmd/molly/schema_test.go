package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"molly/dedalus/datalog"
	"molly/explore"
	"molly/explore/fuzz"
	"molly/explore/reduce"
	"molly/explore/replay"
	"molly/failure"
	"molly/internal/dev/bundled"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/output/nodejson"
	"molly/internal/output/wire"
	"molly/node"
	"molly/node/trace"
	"molly/verify/expect"
	"molly/verify/prove"
	"molly/verify/repair"
)

// judge validates command output against the schema, and records the keys that occur.
type judge struct {
	schemas map[string]*jsonschema.Schema // by command
	defs    map[string]map[string]any     // from the combined schema
	seen    map[string]bool               // Type.key
	printed int                           // documents
}

func newJudge(t *testing.T) *judge {
	t.Helper()
	j := &judge{schemas: map[string]*jsonschema.Schema{}, defs: map[string]map[string]any{}, seen: map[string]bool{}}
	for _, command := range append(wire.Commands(), "") {
		text, err := wire.JSONSchema(command)
		if err != nil {
			t.Fatal(err)
		}
		document, err := jsonschema.UnmarshalJSON(bytes.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		c := jsonschema.NewCompiler()
		if err := c.AddResource("molly.json", document); err != nil {
			t.Fatal(err)
		}
		if j.schemas[command], err = c.Compile("molly.json"); err != nil {
			t.Fatal(err)
		}
		if command == "" {
			for name, def := range document.(map[string]any)["$defs"].(map[string]any) {
				j.defs[name] = def.(map[string]any)
			}
		}
	}
	return j
}

// judge validates each line of output against the command's schema and the combined schema.
func (j *judge) judge(t *testing.T, command, output string) {
	t.Helper()
	for line := range strings.Lines(output) {
		document, err := jsonschema.UnmarshalJSON(strings.NewReader(line))
		if err != nil {
			t.Errorf("molly %s: %v\n%s", command, err, line)
			continue
		}
		name, _, _ := strings.Cut(command, " ")
		own := j.schemas[name]
		if own == nil {
			t.Errorf("molly %s prints JSON, and there is no schema of it", command)
			continue
		}
		for _, s := range []*jsonschema.Schema{own, j.schemas[""]} {
			if err := s.Validate(document); err != nil {
				t.Errorf("molly %s: %v\n%s", command, err, line)
				break
			}
		}
		j.printed++
		for _, option := range own.AnyOf {
			if option.Validate(document) == nil {
				j.note(map[string]any{"$ref": option.Ref.Location[strings.Index(option.Ref.Location, "#"):]}, document)
			}
		}
	}
}

// note marks the keys of a document that the schema names.
func (j *judge) note(schema map[string]any, document any) {
	name := ""
	if ref, ok := schema["$ref"].(string); ok {
		name = strings.TrimPrefix(ref, "#/$defs/")
		schema = j.defs[name]
	}
	below := func(key string) map[string]any {
		s, _ := schema[key].(map[string]any)
		return s
	}
	switch document := document.(type) {
	case map[string]any:
		for key, value := range document {
			if p, ok := below("properties")[key].(map[string]any); ok {
				j.seen[name+"."+key] = true
				j.note(p, value)
			} else if s := below("additionalProperties"); s != nil {
				j.note(s, value)
			}
		}
	case []any:
		for _, value := range document {
			j.note(below("items"), value)
		}
	}
}

// run runs a command and validates its output.
func (j *judge) run(t *testing.T, command string) {
	t.Helper()
	var stdout, stderr bytes.Buffer
	if code := run(words(command), nil, &stdout, &stderr); code >= exitInternal {
		t.Errorf("molly %s ends with %d: %s", command, code, stderr.String())
	}
	j.judge(t, command, stdout.String())
}

// encode validates a document that a command could print.
func (j *judge) encode(t *testing.T, command string, document any) {
	t.Helper()
	var text bytes.Buffer
	if err := wire.Encode(&text, document); err != nil {
		t.Fatal(err)
	}
	j.judge(t, command, text.String())
}

// shared lists the spec and scenario keys that many types have. Each needs to occur in only one type.
var shared = strings.Fields("async reliable heldMessages lostMessages arrivals clockOffsets pauses pausable skew clocks declared lostWrites late twice outages inputs violated_times crashUntil crashable delay faults fifo lossy noLoss restarts")

// The --json output for every bundled protocol matches molly schema, and some command prints each key
// of the schema.
func TestOutputFitsSchema(t *testing.T) {
	tier.Slow(t, "starts many processes")
	j := newJudge(t)
	folder := t.TempDir()
	for _, dir := range []string{"testdata/cases", "testdata/compat/9c7cf0f/names", "../../docs"} {
		if err := os.CopyFS(folder, os.DirFS(dir)); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.CopyFS(filepath.Join(folder, "legacy"), os.DirFS("testdata/compat/06d24a3")); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(filepath.Join(folder, "queues"), os.DirFS("testdata/compat/3ea92fd")); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(filepath.Join(folder, "models"), os.DirFS("../../internal/dev/testdata/bugs")); err != nil {
		t.Fatal(err)
	}
	for name, text := range rare {
		if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(folder)
	for i, p := range bundled.Bounded() {
		if volume.Reduced() && i%8 != 0 {
			continue
		}
		for _, command := range []string{
			"verify %s", "verify %s --all --group", "run %s", "run %s --changes", "explain %s", "hazard %s", "count %s --max-nodes 10000 --loss 0.1",
			"sweep %s --max-eot 4", "sweep %s --max-eot 3 --grid", "check %s", "lint %s", "test %s", "protocols list %s",
		} {
			j.run(t, fmt.Sprintf(command, p.Name)+" --json")
		}
	}
	j.run(t, "protocols list consensus --json")
	for command := range strings.SplitSeq(strings.TrimSpace(unusual), "\n") {
		j.run(t, command)
	}
	// These keys depend on the build or on timing.
	j.encode(t, "version", wire.NewVersion(&debug.BuildInfo{Settings: []debug.BuildSetting{
		{Key: "vcs.revision", Value: "c0ffee"}, {Key: "vcs.time", Value: "2026-01-01T00:00:00Z"}, {Key: "vcs.modified", Value: "true"},
	}}, ""))
	late := wire.NewTest([]expect.Tested{{
		File: &expect.File{Name: "late.ded"},
		Results: []expect.Result{
			{Nodes: []string{"a"}, Verdict: expect.Certified, NotReached: true},
			{Nodes: []string{"a"}, Verdict: expect.Certified, Undecided: time.Second, Certificate: expect.Certificate{File: "certificates/late/4-2-0.cert"}},
		},
	}}, nil)
	j.encode(t, "replay", nodejson.NewReplay([]*replay.Result{{
		Name: "a.trace", Trace: &trace.Trace{System: "lock", Expect: trace.ExpectNone, Records: []trace.Record{{N: 0}}},
		Status:     replay.Differs,
		Difference: &trace.Difference{N: 0, What: "the type", Recorded: "Lock", Now: "Unlock"}, Skipped: 1, Accepted: true,
	}}))
	known := expect.Known{File: "late.ded", Name: "⟨4,2,0⟩", Program: "sha256:c0ffee", Verdict: expect.Counterexample, Faults: []string{"crash=a@1"}, Certificate: "sha256:c0ffee"}
	late.Changes = wire.NewVerdictChanges([]expect.Change{
		{Kind: expect.FewerFaults, Pos: datalog.Position{File: "late.ded", Line: 1, Column: 1}, Before: &known, After: &known}, {Kind: expect.Gone, Before: &known},
	})
	// TestedExpectation shares the keys that only protocols prints.
	late.Files[0].Expectations[0].Expectation = wire.NewExpectations([]expect.Expectation{
		{Spec: failure.Spec{EOT: 1}, Nodes: []string{"a"}, Verdict: expect.Certified},
	})[0]
	j.encode(t, "test", late)
	none := map[string]bool{}
	other := node.Violation{Fingerprint: "p", Text: "p holds", Nodes: []int{0}}
	j.encode(t, "fuzz", nodejson.NewFuzz([]string{"lock"}, 1, []string{"a"}, &fuzz.Result{
		Coverage: &node.Coverage{
			Messages: none, Timers: none, Operations: none, Conditions: none,
			Warnings: map[string]bool{"unknown key": true},
		},
		Broken: 1, WhyBroken: "exit status 2", Violations: []*fuzz.Violation{{Violation: other, Differs: &trace.Difference{What: "the type"}}},
	}, nil, time.Second))
	j.encode(t, "explore", nodejson.NewExplore(&explore.Result{
		Method: explore.ByStates, Identity: "a is a process", Uncached: "a checker reads the order of events",
		ClockProbed: true,
	}, "certified", "", "unordered links", []string{"lock"}))
	j.encode(t, "minimize", nodejson.NewMinimize("long.trace", "", &reduce.Result{
		Trace: &trace.Trace{Nodes: []string{"a"}, Records: []trace.Record{{Do: node.Start, Node: "a"}}}, Violation: &other,
		Stages: []reduce.Stage{{Name: "initial"}}, Pace: []reduce.Pace{{}}, Left: []reduce.Left{{Violation: &other}},
	}))
	// These need a large spec.
	spec := wire.NewSpec(failure.Spec{EOT: 9}, []string{"a"})
	sampled := wire.ToleranceRow{
		Verdict: "undecided", Spec: spec,
		Safety: &wire.ToleranceOutcome{Verdict: "undecided", Runs: 9, ProvedWith: "MaxTerm=2"},
	}
	j.encode(t, "tolerance", wire.Tolerance{Schema: wire.Schema, Tables: []wire.ToleranceTable{
		{Spec: spec, Rows: []wire.ToleranceRow{sampled}, Warnings: []wire.Diagnostic{}},
	}})
	fragile := wire.NewProofWitness(datalog.NewProgram(), &prove.Witness{Spec: failure.Spec{EOT: 9}}, []string{"a"})
	j.encode(t, "prove", wire.Prove{
		Schema: wire.Schema, Verdict: "unknown", Spec: spec, Warnings: []wire.Diagnostic{},
		Fragile: fragile, NoLemmas: "the program reads localtime", UpperBounds: true, ProvedRecovery: new(4),
		SampledDoubts: []string{"key-conflict"},
	})
	j.encode(t, "verify", wire.Verify{
		Schema: wire.Schema, Verdict: "counterexample", Spec: wire.NewSpec(failure.Spec{EOT: 9}, []string{"a"}),
		Scenarios: "1", Combinations: "1", JudgedAt: "every time", MinimalUntil: 7, Warnings: []wire.Diagnostic{},
		Fragile: fragile, AlsoCovered: []string{"any number of pauses"}, CounterLimits: []string{"MaxTerm=4"},
		Against: &wire.Against{Spec: "fixed.ded", EOT: 8, DelayedUntil: 6, Inapplicable: "no such input", Undecided: "timed out", Violated: "never()", Bug: []string{"stores p(1)"}, On: []string{"q(1)"}},
		Cause:   &wire.Cause{Conflict: []wire.CauseTuple{}, Steps: []wire.CauseStep{{Kind: "expired", ReplacedBy: "p(1)", Replaces: "p(0)"}}},
	})
	small := &wire.ProvedScope{Caps: "term=2", Roles: []string{"client=c1"}, Recovery: 4}
	limit := &wire.CauseLimit{Guard: "T < MaxTerm", Position: &wire.Position{}, Constant: "MaxTerm"}
	j.encode(t, "verify", wire.Verify{
		Schema: wire.Schema, Verdict: "counterexample", Spec: spec, Scenarios: "1", Combinations: "1",
		JudgedAt: "every time", Warnings: []wire.Diagnostic{},
		Chosen: &wire.Reach{Answer: "unknown", UpperBounds: true, Evidence: &wire.Evidence{RecoveryScope: small}},
		Cause:  &wire.Cause{Conflict: []wire.CauseTuple{}, Steps: []wire.CauseStep{}, Limit: limit},
	})
	j.encode(t, "check-certificate", wire.CheckCertificate{
		Schema: wire.Schema, Valid: true, Eventual: &wire.Eventual{Caps: "term=2"},
	})
	// These need a doubt, or a long further search.
	const doubt = "a warning can hide a violation"
	j.encode(t, "check-certificate", wire.CheckSizes{Schema: wire.Schema, Inconclusive: doubt, Sizes: []wire.CheckedSize{}})
	j.encode(t, "check-certificate", wire.CheckTable{Schema: wire.Schema, Inconclusive: doubt, Axes: []wire.Axis{}, Cells: []wire.CheckedCell{}})
	j.encode(t, "prove", wire.Sizes{Schema: wire.Schema, Sizes: []wire.Size{{Remark: doubt}}})
	j.encode(t, "repair", wire.Repair{
		Schema: wire.Schema, Spec: spec, Verdict: "counterexample", Warnings: []wire.Diagnostic{}, Rejected: map[string]int{},
		Suggestions: []wire.Suggestion{{Kind: repair.Stable, Position: &wire.Position{}, Certified: []failure.Bounds{}, Proof: "unknown", Doubt: doubt}},
	})
	j.encode(t, "verify", wire.Verify{
		Schema: wire.Schema, Verdict: "certified", Spec: spec, Scenarios: "1", Combinations: "1", JudgedAt: "every time",
		Warnings: []wire.Diagnostic{}, Margin: fragile, Further: &wire.Reach{Answer: "proved", Claim: &wire.Claim{Conditions: []string{"the cap term=2"}}},
		SampledDoubts: []string{"key-conflict"},
	})
	j.encode(t, "live", nodejson.Live{
		Schema: wire.Schema, Verdict: "failed", Search: &nodejson.LiveSearch{Strategy: "random", Notes: []string{}, Stable: &nodejson.LiveQuantiles{}, Assertions: map[string]bool{"a": true}, Untried: []string{"kill"},
			Ineffective: 1, ServiceMessages: 1,
			Inconclusive: []nodejson.LiveInconclusive{{File: "inconclusive-1.live"}}},
		Store:    "store",
		Accepted: map[string]int{"stale-read": 1},
		Failures: []nodejson.LiveFailure{{Seeds: []string{}, Inputs: []string{}, Witnesses: []string{}, Effects: []string{""}, Messages: []string{""}, Unconfirmed: true, Rates: []nodejson.LiveRate{{}}}},
	})
	for name, def := range j.defs {
		properties, _ := def["properties"].(map[string]any)
		for _, key := range slices.Sorted(maps.Keys(properties)) {
			somewhere := slices.Contains(shared, key) && slices.ContainsFunc(slices.Collect(maps.Keys(j.seen)), func(seen string) bool { return strings.HasSuffix(seen, "."+key) })
			if !j.seen[name+"."+key] && !somewhere {
				t.Errorf("no command of this test prints %s of %s", key, name)
			}
		}
	}
	if j.printed < 100 {
		t.Errorf("only %d documents were printed", j.printed)
	}
}

// The schema rejects documents that it does not describe.
func TestSchemaIsStrict(t *testing.T) {
	j := newJudge(t)
	for _, text := range []string{
		`{"schema":5,"ok":true,"diagnostics":[],"more":1}`,
		`{"schema":2,"ok":true,"diagnostics":[]}`,
		`{"schema":5,"ok":true,"diagnostics":null}`,
		`{"schema":5,"ok":true}`,
		`{"schema":5,"ok":true,"diagnostics":[{"severity":"remark","code":"x","message":"x","width":1}]}`,
	} {
		var document any
		if err := json.Unmarshal([]byte(text), &document); err != nil {
			t.Fatal(err)
		}
		if j.schemas["check"].Validate(document) == nil {
			t.Errorf("%s fits", text)
		}
	}
}
