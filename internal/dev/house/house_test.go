// Package house holds the test of the project's structure: data flows one way through
// the rooms, and a room imports only what is above it.
package house

import (
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// allowed lists which rooms a room may import, outside its tests. docs/how-it-works.md
// draws the picture. Nothing imports a room that may import everything.
var allowed = map[string]string{
	"datalog":             "failure internal/nearest",
	"failure":             "internal/numeral",
	"internal/memlimit":   "",
	"circuit":             "failure",
	"datalog/naive":       "datalog failure",
	"verify/symmetry":     "datalog failure",
	"dedalus/syntax":      "",
	"dedalus/highlight":   "dedalus/syntax",
	"dedalus":             "datalog failure dedalus/syntax internal/nearest",
	"dedalus/format":      "dedalus dedalus/syntax",
	"eval/satsweep":       "failure circuit",
	"eval":                "datalog failure circuit internal/memlimit internal/mutex eval/satsweep",
	"internal/mutex":      "failure circuit",
	"internal/cdcl":       "",
	"provenance":          "datalog failure circuit eval internal/nearest internal/numeral",
	"hazard/solver":       "internal/cdcl",
	"hazard/cnf":          "failure circuit hazard/solver",
	"hazard":              "failure circuit hazard/cnf hazard/solver",
	"circuit/bdd":         "failure circuit",
	"verify/certify":      "datalog failure datalog/naive dedalus",
	"verify":              "datalog failure circuit internal/memlimit verify/symmetry dedalus eval eval/satsweep provenance hazard hazard/solver circuit/bdd verify/certify internal/numeral",
	"internal/ic3":        "circuit",
	"verify/prove":        "circuit datalog dedalus eval failure internal/ic3 verify verify/certify",
	"sweep":               "datalog failure eval verify internal/atomicfile",
	"internal/repro":      "failure dedalus verify sweep viz/plot viz/scene viz/svg internal/atomicfile",
	"internal/repro/demi": "explore/fuzz explore/reduce explore/schedule internal/command internal/repro internal/target node node/trace viz/plot viz/scene",
	"datalog/flat":        "datalog",
	"dedalus/rewrite":     "datalog datalog/flat",
	"dedalus/lint":        "datalog dedalus eval verify verify/expect",
	"export/asp":          "datalog failure datalog/flat dedalus/rewrite",
	"export/souffle":      "datalog failure datalog/flat dedalus/rewrite",
	"export/itf":          "datalog eval",
	"export/shiviz":       "datalog failure eval verify viz/view",
	"export/junit":        "internal/atomicfile",
	"export/sarif":        "datalog dedalus explore/replay internal/render/sariflog node node/trace verify verify/expect",
	"export/github":       "dedalus",
	"export/text":         "datalog dedalus eval explore/replay export/wire failure internal/numeral internal/render/ansi internal/render/nodetext internal/shell node provenance sweep verify verify/certify verify/expect verify/prove viz/sample viz/view",
	"export/wire":         "datalog dedalus eval explore explore/fuzz explore/reduce explore/replay failure internal/render/nodejson internal/within provenance sweep verify verify/certify verify/expect verify/prove",
	"viz":                 "",
	"viz/scene":           "",
	"protocols":           "",
	"verify/expect":       "datalog failure dedalus eval verify verify/certify verify/prove internal/atomicfile internal/nearest internal/shard internal/walk",

	"export/junit/verdicts": "export/junit verify/expect",
	"export/junit/traces":   "explore/replay export/junit",

	"viz/internal/caption": "viz/scene",

	"viz/lamport": "viz viz/internal/caption viz/scene",
	"viz/layered": "viz/scene",
	"viz/lineage": "viz viz/internal/caption viz/layered viz/scene",
	"viz/plot":    "viz/scene",
	"viz/svg":     "viz/scene",
	"viz/pdf":     "viz/scene",
	"viz/png":     "viz/scene",
	"viz/tikz":    "viz/scene",
	"viz/dot":     "viz/scene",
	"viz/format":  "internal/atomicfile viz/scene viz/svg viz/pdf viz/png viz/tikz viz/dot",
	"viz/report":  "datalog dedalus dedalus/highlight dedalus/syntax failure internal/atomicfile internal/numeral eval provenance verify viz viz/scene viz/lamport viz/lineage viz/svg viz/view viz/sample",
	"viz/view":    "datalog failure internal/numeral internal/within eval provenance verify viz viz/scene viz/lamport viz/lineage viz/plot",
	"viz/sample":  "datalog failure verify viz/view",

	"export/prototype": "datalog failure internal/atomicfile eval provenance verify viz/scene viz/svg viz/dot viz/lamport viz/lineage viz/view viz/sample",

	// Nodes that take steps.
	"node":                                   "history internal/nearest",
	"node/trace":                             "node internal/atomicfile history",
	"node/actor":                             "node history",
	"node/nodetest":                          "explore/fuzz node node/trace",
	"node/dedalus":                           "datalog failure eval provenance node",
	"node/process":                           "node history internal/nearest node/trace",
	"node/predicate":                         "node internal/excerpt internal/nearest",
	"node/raftsafety":                        "node",
	"node/sample/raft":                       "explore/fuzz node node/actor node/raftsafety",
	"viz/steps":                              "node node/trace viz",
	"export/steps":                           "node node/trace",
	"debug":                                  "node node/trace node/predicate node/session",
	"node/script":                            "node node/trace node/predicate node/session internal/excerpt",
	"node/session":                           "node node/trace node/predicate",
	"node/etcdraft":                          "explore/fuzz node node/raftsafety", // a module of its own
	"node/etcdraft/plant":                    "explore/fuzz node/etcdraft",
	"node/host":                              "datalog explore/fuzz internal/cli internal/command internal/flagvalue internal/process internal/usage node",
	"node/etcdraft/cmd/molly-etcdraft":       "node node/etcdraft node/host",
	"node/etcdraft/cmd/molly-etcdraft-plant": "node/etcdraft/plant",
	"node/sample/pingpong":                   "node node/actor",
	"node/sample/lock":                       "node node/actor",
	"node/sample/primarybackup":              "node node/actor history",
	"node/sample/randtree":                   "node node/actor",
	"node/sample/spark":                      "explore/fuzz node node/actor",
	"explore":                                "node node/trace",
	"explore/fuzz":                           "node node/trace node/predicate internal/excerpt",
	"explore/schedule":                       "node node/trace",
	"explore/replay":                         "explore/schedule internal/numeral internal/walk node node/trace",
	"explore/reduce":                         "explore explore/fuzz explore/schedule node node/trace",
	"playground":                             "molly dedalus dedalus/highlight internal/atomicfile internal/browse internal/skeleton",
	"playground/engine":                      "molly datalog dedalus dedalus/highlight dedalus/syntax eval export/text export/wire failure internal/nearest internal/numeral protocols provenance verify viz/lamport viz/lineage viz/scene viz/svg",
	"playground/wasm":                        "playground/engine",
	"lsp":                                    "molly datalog dedalus dedalus/format dedalus/syntax eval export/text failure internal/memlimit internal/numeral provenance verify verify/expect",

	// Performance analysis in virtual time.
	"explore/perf":                 "explore/reduce internal/nearest node node/predicate node/trace",
	"internal/render/perfview":     "explore/perf internal/numeral node node/trace viz/plot viz/scene",
	"internal/repro/macepc":        "explore/perf internal/render/perfview internal/repro internal/target node/sample/pastry viz/scene",
	"node/sample/internal/overlay": "node/actor",
	"node/sample/bamboo":           "node node/actor node/sample/internal/overlay",
	"node/sample/bullet":           "node node/actor node/sample/internal/overlay",
	"node/sample/chord":            "node node/actor node/sample/internal/overlay",
	"node/sample/pastry":           "node node/actor node/sample/internal/overlay",

	// The command layer that molly and node/host share.
	"internal/command":         "datalog debug dedalus explore explore/fuzz explore/reduce explore/replay explore/schedule export/junit export/junit/traces export/steps internal/atomicfile internal/browse internal/cli internal/flagvalue internal/numeral internal/process internal/render/nodejson internal/render/nodetext internal/render/sariflog internal/shard internal/shard/shardfile internal/shell internal/terminal internal/textfile internal/usage node node/predicate node/script node/session node/trace viz/lamport viz/steps node/process explore/perf internal/render/perfview viz/scene viz/svg internal/walk viz",
	"internal/cli":             "dedalus export/github internal/flagvalue internal/numeral internal/process internal/render/sariflog internal/shell internal/terminal viz/format viz/scene",
	"internal/shell":           "",
	"internal/render/ansi":     "",
	"internal/render/nodejson": "explore explore/fuzz explore/reduce explore/replay explore/schedule node node/trace explore/perf",
	"internal/render/nodetext": "datalog dedalus explore/replay internal/render/ansi internal/shell node",
	"internal/render/sariflog": "datalog dedalus explore/replay node node/trace",

	// Programs with their own threads and clocks.
	"internal/live":               "history internal/live/check internal/live/workload",
	"internal/live/adapter":       "explore/fuzz history internal/live internal/live/check internal/live/wasm internal/live/workload node",
	"internal/live/check":         "history",
	"internal/live/child":         "",
	"internal/live/livecmd":       "datalog explore/replay internal/atomicfile internal/cli internal/command internal/flagvalue internal/live internal/live/adapter internal/live/check internal/live/openflow internal/live/search internal/live/stdio internal/live/tcp internal/live/view internal/live/wasm internal/live/workload internal/numeral internal/process internal/render/nodejson internal/shard/shardfile internal/shell internal/terminal internal/usage node node/trace viz viz/format viz/lamport viz/lineage",
	"internal/live/openflow":      "internal/live internal/live/child internal/live/openflow/ofp internal/live/workload",
	"internal/live/openflow/ofp":  "",
	"internal/live/search":        "explore/reduce hazard/solver history internal/live internal/live/workload",
	"internal/live/stdio":         "internal/live internal/live/child",
	"internal/live/tcp":           "internal/live internal/live/child internal/live/stdio internal/shell",
	"internal/live/view":          "history internal/live internal/live/check internal/live/workload node node/trace viz",
	"internal/live/wasm":          "internal/live",
	"internal/live/workload":      "history internal/live/check",
	"internal/repro/sts":          "internal/live internal/live/openflow internal/live/openflow/ofp internal/live/search internal/live/workload internal/repro",
	"internal/dev/livenodes":      "",
	"internal/dev/livenodes/node": "internal/dev/livenodes",

	// Campaigns on many machines. cluster is a separate module.
	"internal/shard/shardfile":  "internal/atomicfile internal/cli internal/flagvalue internal/shard internal/shell internal/usage internal/walk",
	"cluster/internal/campaign": "internal/live/child internal/shard internal/shard/shardfile internal/shell",
	"cluster/cmd/molly-cluster": "cluster/internal/campaign internal/cli internal/live/child internal/process internal/shard/shardfile internal/terminal internal/usage",

	"docs": "",
	"mcp":  "molly dedalus dedalus/format docs export/text export/wire failure internal/nearest internal/numeral internal/process internal/within protocols provenance verify",

	"molly":     "everything",
	"cmd/molly": "everything",

	// The benchmark, and the programs that it measures.
	"internal/dev/bench":          "internal/atomicfile failure dedalus export/asp export/text eval protocols verify verify/expect internal/dev/bench/programs",
	"internal/dev/bench/programs": "datalog dedalus protocols",

	// Leaves: what a word was meant to be, the pages of a manual, how numbers are written, how a computation ends early,
	// how files are written.
	"history":               "",
	"internal/excerpt":      "",
	"internal/nearest":      "",
	"internal/process":      "internal/memlimit",
	"internal/target":       "datalog explore/fuzz failure internal/cli internal/command internal/flagvalue internal/nearest molly node node/dedalus node/process node/sample/lock node/sample/pingpong node/sample/primarybackup node/sample/raft node/sample/randtree node/sample/spark internal/shell node/actor node/sample/bamboo node/sample/bullet node/sample/chord node/sample/pastry",
	"internal/terminal":     "",
	"internal/flagvalue":    "dedalus failure internal/nearest internal/shell protocols viz/scene",
	"internal/man":          "",
	"internal/usage":        "",
	"internal/numeral":      "internal/within",
	"internal/within":       "",
	"internal/dev/chromium": "",
	"internal/browse":       "",
	"internal/atomicfile":   "",
	"internal/skeleton":     "internal/atomicfile",
	"internal/shard":        "",
	"internal/walk":         "",
	"internal/watch":        "",

	// Any package may import the text reader.
	"internal/textfile":              "",
	"internal/textfile/textfiletest": "",

	// Tools of the tests.
	"internal/dev/volume":         "",
	"internal/dev/python":         "",
	"internal/dev/clingo":         "",
	"internal/dev/compat":         "",
	"internal/dev/randprog":       "datalog failure datalog/naive dedalus",
	"internal/dev/randcircuit":    "failure circuit",
	"internal/dev/scenes":         "viz/scene",
	"internal/dev/sarifschema":    "",
	"internal/dev/mutation/plant": "",
}

// facade is the package at the root of the module.
const facade = "molly"

func TestImports(t *testing.T) {
	seen := 0
	err := filepath.WalkDir("../../..", func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (strings.HasPrefix(d.Name(), ".") && d.Name() != ".." || d.Name() == "testdata") && path != "../../.." {
			return filepath.SkipDir
		}
		if !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return nil
		}
		room := filepath.ToSlash(strings.TrimPrefix(filepath.Dir(path), "../../../"))
		if room == "../../.." {
			room = facade
		}
		may, known := allowed[room]
		if !known {
			t.Errorf("%s: no room %q in the house: say what it may import", path, room)
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		for _, spec := range file.Imports {
			name, err := strconv.Unquote(spec.Path.Value)
			if err != nil {
				return err
			}
			imported, ours := strings.CutPrefix(name, "molly/")
			if name == facade {
				imported, ours = facade, true
			}
			if !ours {
				continue
			}
			seen++
			if may != "everything" && !strings.Contains(" internal/textfile "+may+" ", " "+imported+" ") {
				t.Errorf("%s imports %s, against the flow of data", path, imported)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if seen < 20 {
		t.Errorf("only %d imports seen: is this the right folder?", seen)
	}
}
