package terminal

import (
	"bufio"
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"
)

// Short work writes no progress to a file.
func TestNoTerminal(t *testing.T) {
	f, err := os.Create(filepath.Join(t.TempDir(), "out"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if Is(f) || Is(&bytes.Buffer{}) {
		t.Error("a file is a terminal")
	}
	p := NewProgress(f, 0)
	p.Say("writing")
	p.At(1, func() string { return "writing" })
	p.End()
	if info, err := f.Stat(); err != nil || info.Size() > 0 {
		t.Errorf("a file has the progress: %v, %v", info, err)
	}
}

func TestAPipeGetsALineAfterEachInterval(t *testing.T) {
	reads, writes, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer reads.Close()
	defer writes.Close()
	p := newProgress(writes, 0, time.Millisecond)
	defer p.End()
	lines := bufio.NewScanner(reads)
	for _, status := range []string{"first", "second; with a clause"} {
		p.Say(status)
		// The lines of the previous status can still be in the pipe.
		for want := regexp.MustCompile(`^\d+s: ` + status + `$`); !want.MatchString(lines.Text()); {
			if !lines.Scan() {
				t.Fatal(lines.Err())
			}
		}
	}
}

func TestAStatusFitsItsColumns(t *testing.T) {
	const status = "certified under ⟨9,9,0⟩; 45% of the effort; trying 12 rounds"
	for columns, want := range map[int]string{
		60: status, 59: "certified under ⟨9,9,0⟩; 45% of the effort", 23: "certified under ⟨9,9,0⟩", 10: "certified…", -3: "…",
	} {
		if got := fit(status, columns); got != want {
			t.Errorf("%d columns: got %q, want %q", columns, got, want)
		}
	}
}
