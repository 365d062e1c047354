package simulator_test

import (
	"os"
	"path/filepath"
	"testing"

	"molly/internal/base/shell"
)

// newWorkspace builds molly, and copies a module that depends on molly/sim.
func newWorkspace(t *testing.T, module string) workspace {
	skipUnlessLong(t)
	molly := filepath.Join(t.TempDir(), "molly")
	workspace{t, molly, "."}.prepare("go build -o " + shell.Quote(molly) + " molly/cmd/molly")
	w := copyOf(t, molly, module)
	library, _ := filepath.Abs("../../../sim")
	w.prepare("go mod edit -replace " + shell.Quote("molly/sim="+library))
	return w
}

func TestSimulateCommand(t *testing.T) {
	t.Parallel()
	w := newWorkspace(t, "testdata/project")
	original, err := os.ReadFile("testdata/project/deploy/cluster.yaml")
	if err != nil {
		t.Fatal(err)
	}
	extend := func(text string) { w.write("deploy/cluster.yaml", string(original)+text) }
	const simulate = "molly simulate deploy "
	w.expect(simulate, 0, `(?s)built deploy/server.wasm, deploy/setup.wasm\n.*assertions  1 evaluated`)
	w.expect(simulate, 0, `^custom on 1 simulated node`)

	// Start order and restart policies.
	w.expect(simulate+"--nodes 3 -- join", 2, `(?s)a server of n1 ended during start-up.*hint: .*in-order`)
	w.expect(simulate+"--nemesis disk-full -- fatal", 0, `warning: \d+ restarts after exit status 1: .*space left`)
	w.expect(simulate+"--nemesis disk-full --json -- panic", 0, `"restarts":{"exit status 2: panic: .*space left`)
	w.expect(simulate+"--nemesis disk-full -- defect", 1, `panic: assignment to entry in nil map`)
	w.expect(simulate+"-- loop", 1, `node-exit: n0 exited \(exit status 1\)\n`)
	extend("    start: in-order")
	w.expect(simulate+"--nodes 3 -- join", 0, `evaluated\n\nNo violation`)
	extend("    restart: never")
	w.expect(simulate+"--nemesis disk-full -- fatal", 1, `node-exit`)
	extend("    restart: on-failure")
	w.expect(simulate+"--nodes 3 -- join", 0, `warning: 4 restarts after exit status 1: dial`)
	w.expect(simulate+"-- loop", 1, `(?s)in a crash loop.*cannot recover`)
	w.expect(simulate+"--nemesis disk-full -- defect", 1, `nil map`)
	extend("")

	// Faults that do not apply.
	w.expect(simulate+"--nemesis partition", 3, `no requested fault applied.*\n  partition needs at least 2 nodes`)
	w.expect(simulate+"--nemesis slow-disk,duplicate --nodes 2 --runs 8", 3,
		`slow-disk had no effect.*\n  duplicate had no effect`)
	w.expect(simulate+"--nemesis kill,slow-disk --runs 8", 0, `warning: slow-disk had no effect`)

	// Reports keep the evidence.
	w.expect(simulate+"--nemesis kill --save found -- two-fatals", 1, `(?s)bug A\n.*to 2 in`)
	w.expect("molly minimize found/node-exit-1.live", 0, `(?s)bug A\n.*to 2 in`)
	w.expect(simulate+"--nemesis kill -- two-sites", 1, `(?s)index out of range \[2\].*to 2 in`)
	w.expect(simulate+"-- deep", 1, `standard error of n0:\n  panic: at the bottom\n`)
	extend("client: ./client")
	w.expect(simulate+"--nemesis kill -w g-set --no-minimize", 1, `no-progress: .*stream not found`)
	extend("client: ./client\nchecker: ./check\noperations: [add]")
	w.expect(simulate+"--no-minimize", 1, `checker: the native checker ran`)

	// Build flags come from the file, or else from the last molly build.
	const violated = `"the library is correct" is violated`
	extend("build: {tags: [tagged]}")
	w.expect(simulate, 1, violated)
	extend("")
	w.expect(simulate, 0, `built deploy/server.wasm`)
	w.prepare("molly build -o deploy ./cmd/server -- -tags tagged")
	w.expect(simulate, 1, violated)
	w.prepare("molly build -o deploy ./cmd/server")

	// Added, removed and changed files of a replaced module.
	const live = "molly live --cluster deploy/cluster.yaml"
	w.write("lib/added.go", "package lib\n\nfunc init() { Correct = false }\n")
	w.expect(live, 3, `Inconclusive: lib/added.go has been added .*: run molly build deploy/cluster.yaml`)
	w.expect(simulate, 1, violated)
	w.prepare("rm lib/added.go")
	w.expect(live, 1, `warning: lib/added.go has been removed`)
	w.expect("molly build deploy/cluster.yaml", 0, `^wrote deploy/server.wasm\n$`)

	// go test does not cache a pass across a change outside the module.
	outside := filepath.Join(t.TempDir(), "lib")
	w.prepare("mv lib "+shell.Quote(outside), "go mod edit -replace "+shell.Quote("example.com/lib/v2="+outside))
	w.prepare("go test -vet=off ./test")
	w.expect("go test -vet=off ./test", 0, `cached`)
	workspace{t, w.molly, outside}.replace("lib.go", "true", "false")
	w.expect("go test -vet=off ./test", 1, violated)
}
