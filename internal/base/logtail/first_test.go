package logtail

import (
	"strings"
	"testing"
)

func TestFirstTrace(t *testing.T) {
	const frames = pythonOpening + "\n  File \"node.py\", line 3, in gossip\n    peers[name]\n"
	noise := strings.Repeat("received a message\n", 100)
	for name, trace := range map[string]string{
		"none":             "",
		"Python":           frames + "KeyError: 'n0'\n",
		"Python thread":    "Exception in thread Thread-1:\n" + frames + "KeyError: 'n0'\n",
		"custom exception": frames + "_queue.Empty\n",
		"Go":               "goroutine 7 [running]:\nmain.gossip()\n\t/src/main.go:3 +0x1d\n",
		"Rust":             "thread 'gossip' panicked at src/main.rs:3:5:\nno such peer\nnote: run with a backtrace\n",
		"JavaScript":       "TypeError: peers is undefined\n    at gossip (node.js:3:5)\n",
	} {
		for _, size := range []int{1, 7, 1 << 20} {
			var first FirstTrace
			log := "Error: timeout\n" + noise + trace + noise
			if trace != "" {
				log += "panic: a later trace\n"
			}
			for ; log != ""; log = log[min(size, len(log)):] {
				first.Write([]byte(log[:min(size, len(log))]))
			}
			want := indent(strings.FieldsFunc(trace, func(r rune) bool { return r == '\n' }))
			if got := first.String(); got != want {
				t.Errorf("%s in writes of %d bytes: got %q, want %q", name, size, got, want)
			}
		}
	}
}

func TestFirstTraceIsBounded(t *testing.T) {
	var first FirstTrace
	frame := "  File " + strings.Repeat("x", 1000) + "\n"
	first.Write([]byte(pythonOpening + "\n" + strings.Repeat(frame, 1000) + "RecursionError: too deep\n"))
	got := first.String()
	if strings.Count(got, "\n") != traceLines || !strings.HasSuffix(got, "RecursionError: too deep") {
		t.Errorf("got %q", got)
	}
}
