package main

import (
	"io"
	"os"
	"strings"
	"sync"
	"testing"
)

// onWrite calls a function at each write.
type onWrite func()

func (f onWrite) Write(p []byte) (int, error) {
	f()
	return len(p), nil
}

// A run keeps the verdicts that another one saves after it has begun.
func TestOverlappingRunsShareABaseline(t *testing.T) {
	t.Chdir(t.TempDir())
	const spec = `// molly: eot=2 eff=0 nodes=a
// expect: → counterexample
p("a")@1;
never(N) :- p(N);
`
	for _, name := range []string{"a.ded", "b.ded"} {
		if err := os.WriteFile(name, []byte(spec), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	save := func(shard string, stdout io.Writer) {
		var stderr strings.Builder
		if code := run(words("test --save-baseline b.json --shard "+shard), nil, stdout, &stderr); code != exitOK {
			t.Errorf("shard %s exits with %d: %s", shard, code, stderr.String())
		}
	}
	save("1/2", onWrite(sync.OnceFunc(func() { save("2/2", io.Discard) })))
	if text, err := os.ReadFile("b.json"); err != nil || strings.Count(string(text), `"verdict"`) != 2 {
		t.Errorf("want 2 verdicts, got %s, error %v", text, err)
	}
}
