package live

import (
	"fmt"
	"strings"
	"testing"
)

func tailOf(log string, chunk int) string {
	var tail Tail
	for ; log != ""; log = log[min(chunk, len(log)):] {
		fmt.Fprint(&tail, log[:min(chunk, len(log))])
	}
	return tail.String()
}

const goStack = "\n\ngoroutine 7 [running]:\npanic({0x1, 0x2})\n\truntime/panic.go:8 +0x1\n" +
	"main.(*s).put(0xc0, {0x1})\n\tapp/store.go:12 +0x1d\ncreated by main.main in goroutine 1\n\tapp/main.go:5 +0x2\n"

func TestTailKeepsTheFirstLineOfAPanic(t *testing.T) {
	for _, goroutines := range []int{1, 5, 5000} {
		for _, chunk := range []int{7, 1 << 30} {
			log := strings.Repeat("serving a request\n", 3000) + "last words\npanic: corrupt log" +
				strings.Repeat(goStack, goroutines)
			got := tailOf(log, chunk)
			if !strings.Contains(got, "last words\n  panic: corrupt log\n  goroutine 7") || strings.Count(got, "\n") > 40 {
				t.Errorf("%d goroutines in chunks of %d:%s", goroutines, chunk, got)
			}
			want := Exit{Status: "exit status 2", Message: "panic: corrupt log", Position: "store.go:12 main.go:5", Trace: true}
			if exit := ParseExit("exit status 2", got); exit != want {
				t.Errorf("%d goroutines in chunks of %d: %+v", goroutines, chunk, exit)
			}
		}
	}
}

func TestTailForgetsAnEarlierPanic(t *testing.T) {
	got := tailOf("panic: old"+goStack+strings.Repeat("restarted\n", 30), 1<<30)
	if got != strings.Repeat("\n  restarted", 20) {
		t.Errorf("got %s", got)
	}
}

func TestParseExit(t *testing.T) {
	for _, c := range []struct {
		log, message string
		runtime      bool
	}{
		{"", "", false},
		{"2020/01/01 00:00:20 bug A: lost key 17\n", "bug A: lost key …", false},
		{`{"level":"fatal","ts":"2020","msg":"failed to save","error":"x"}`, "failed to save", false},
		{"panic: write /data/wal: no space left on device" + goStack, "panic: write /data/wal: no space left on device", false},
		{"panic: runtime error: recovered" + goStack + "giving up\n", "giving up", false},
		{"panic: runtime error: index out of range [5] with length 3" + goStack,
			"panic: runtime error: index out of range […] with length …", true},
		{"panic: assignment to entry in nil map" + goStack, "panic: assignment to entry in nil map", true},
		{"panic: send on closed channel" + goStack, "panic: send on closed channel", true},
		{"panic: sync: negative WaitGroup counter" + goStack, "panic: sync: negative WaitGroup counter", true},
		{"panic: disk full\n\tpanic: close of nil channel" + goStack, "panic: disk full", true},
		{"loading...panic: runtime error: divide by zero" + goStack, "loading...panic: runtime error: divide by zero", true},
		{"fatal error: concurrent map writes" + goStack, "fatal error: concurrent map writes", true},
		{"Traceback (most recent call last):\n  File \"n.py\", line 3, in f\n    d[k]\nKeyError: 'k'\n", "KeyError: 'k'", false},
		{"TypeError: x is not a function\n    at f (n.js:3:1)\n\nNode.js v20.1.0\n", "TypeError: x is not a function", false},
	} {
		if got := ParseExit("exit status 1", tailOf(c.log, 64)); got.Message != c.message || got.Runtime != c.runtime {
			t.Errorf("%q: got %+v, want %q, %v", c.log, got, c.message, c.runtime)
		}
	}
	if !ParseExit("signal: segmentation fault", "").Runtime {
		t.Error("a signal is not a defect")
	}
}
