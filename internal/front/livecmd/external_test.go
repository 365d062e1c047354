package livecmd

import (
	"runtime"
	"testing"

	"molly/internal/base/shell"
	"molly/internal/dev/tier"
)

func TestLostServiceAnswerRevealsRepeatedUpdate(t *testing.T) {
	program := useCase(t, "counter_retry.py")
	const line = "live -w g-counter --nodes 1 --time-limit 0.5 --rate 40 --settle 0.2 --replays 1 " +
		"--init-timeout 5m --request-timeout 5m --no-minimize --nemesis service-loss"
	bin := " --bin " + shell.Quote(program)
	expect(t, line+" --runs 20 --save ."+bin, 1, "wrong-count: ", "loss of service messages")
	expect(t, "trace wrong-count-1.live", 0, "drop ", "end of loss of service messages")
	expect(t, "trace wrong-count-1.live -o - --format svg", 0, "loss of service messages")
	expect(t, line+",service-delay,reply-loss --bin "+shell.Quote(program+" --once"), 0, "No violation found.")
}

func TestLostRepliesAreStillChecked(t *testing.T) {
	tier.Slow(t, "starts many processes")
	t.Chdir(t.TempDir())
	const line = patient + "-w echo --nodes 1 --runs 1 --rate 200 --bin 'SELF node echo correct' --nemesis "
	expect(t, line+"reply-loss --availability total --store store", 0, "No violation found.")
	if runtime.GOOS != "windows" { // links need a privilege
		expect(t, "trace store/latest/run.live", 0, `" (reply lost)`)
	}
	expect(t, line+"reply-loss --bin 'SELF node echo wrong' --no-minimize", 1, "wrong-echo")
	expect(t, line+"service-loss", 3, "struck no message to or from a service")
	expect(t, line+"all,reply-loss --runs 3", 0, "No violation found.")
}
