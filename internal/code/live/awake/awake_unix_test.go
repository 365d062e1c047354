//go:build unix

package awake

import (
	"os"
	"os/exec"
	"testing"
	"time"
)

// The test suspends a copy of itself, because a shell would take a stopped test for a stopped job.
func TestSuspensionDoesNotCount(t *testing.T) {
	const variable, limit = "MOLLY_TEST_SUSPEND", 900 * time.Millisecond
	if os.Getenv(variable) == "" {
		cmd := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
		cmd.Env = append(os.Environ(), variable+"=1")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%v\n%s", err, out)
		}
		return
	}
	began, clock := time.Now(), NewClock(t.Context())
	ctx, cancel := WithTimeout(t.Context(), limit)
	defer cancel()
	if err := exec.Command("sh", "-c", "kill -STOP $PPID; sleep 1; kill -CONT $PPID").Run(); err != nil {
		t.Fatal(err)
	}
	<-ctx.Done()
	// Load can only lengthen these times. The margin is for the delivery of the signal.
	const suspended = 700 * time.Millisecond
	counted := clock.Now()
	if elapsed := time.Since(began); elapsed < limit+suspended || elapsed < counted+suspended {
		t.Errorf("the timeout of %v took %v, of which the clock counted %v", limit, elapsed, counted)
	}
}
