package simulator_test

import (
	"flag"
	"strings"
	"testing"
)

var allReleases = flag.Bool("all-releases", false, "test every release of the Antithesis SDK")

// By default, the test uses the oldest release, which needs cgo, and disabled releases with each kind
// of output.
func TestAntithesisReleases(t *testing.T) {
	t.Parallel()
	const sdk = "github.com/antithesishq/antithesis-sdk-go"
	w := newWorkspace(t, "testdata/antithesis")
	releases := []string{"v0.3.8", "v0.7.2-default-no-op", "v0.9.0-default-no-op"}
	if *allReleases {
		releases = strings.Fields(w.expect("go list -m -versions "+sdk, 0, `v0.3.8 .* v0.9.0`))[1:]
	}
	for _, release := range releases {
		t.Run(release, func(t *testing.T) {
			w := workspace{t, w.molly, w.dir}
			w.prepare("go mod edit -require "+sdk+"@"+release, "go mod download "+sdk)
			w.expect("molly simulate", 0, `^built antithesis.wasm\ncustom.*\n.*\n  assertions  4 evaluated`)
			if t.Failed() {
				return
			}
			const fail = "molly live --cluster cluster.yaml --no-minimize -- "
			w.expect(fail+"always", 1, `"holds" is violated at n0 \(main.go:\d+\)\s+details: {"term":7}`)
			w.expect(fail+"details", 1, `"has odd details" is violated`)
			w.expect(fail+"dead", 1, `"is dead code" is violated`)
			w.expect(fail+"sometimes", 3, `no run satisfied the assertion "happens"`)
		})
	}
	w.expect("molly build -- -tags no_antithesis_sdk", 0, `warning: the build tag no_antithesis_sdk disables`)

	// A vendored SDK is honored, and one that Molly cannot adapt is rejected.
	w.prepare("go mod vendor", "molly build")
	w.expect("molly simulate --no-minimize -- dead", 1, `"is dead code" is violated`)
	w.prepare("mv vendor/" + sdk + "/internal/emit.go vendor/" + sdk + "/internal/output.go")
	w.expect("molly simulate", 2, `this version of the Antithesis SDK is not supported`)
}
