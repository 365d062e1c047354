package memlimit

import (
	"context"
	"errors"
	"io/fs"
	"testing"
	"testing/synctest"
	"time"
)

func TestParseSize(t *testing.T) {
	for _, c := range []struct {
		text string
		want int64 // 0: an error
	}{
		{"500MB", 500_000_000}, {"2GB", 2_000_000_000}, {"1.5GiB", 3 << 29}, {"64 kib", 64 << 10}, {"10B", 10},
		{"2g", 2_000_000_000}, {"80%", 800}, {"100 %", 1000}, {" 1KB ", 1000},
		{"", 0}, {"5", 0}, {"GB", 0}, {"0MB", 0}, {"-1GB", 0}, {"101%", 0}, {"0%", 0}, {"nanGB", 0}, {"infGB", 0},
		{"1e30GB", 0}, {"2 apples", 0}, {"%", 0}, {"0.1B", 0}, {"1,5GB", 0},
	} {
		got, err := ParseSize(c.text, 1000)
		if (err != nil) != (c.want == 0) || got != c.want {
			t.Errorf("ParseSize(%q) = %d, %v, want %d", c.text, got, err, c.want)
		}
	}
	if _, err := ParseSize("80%", 0); err == nil {
		t.Error("a share of nobody knows what")
	}
}

func TestFormat(t *testing.T) {
	for bytes, want := range map[int64]string{0: "0 B", 999: "999 B", 1500: "1.5 kB", 64_000_000: "64 MB", 2_340_000_000: "2.3 GB"} {
		if got := Format(bytes); got != want {
			t.Errorf("Format(%d) = %q, want %q", bytes, got, want)
		}
	}
}

func TestAvailable(t *testing.T) {
	meminfo := "MemFree: 7 kB\nMemTotal:       1000 kB\n"
	status := "VmSize:\t300 kB\nRssAnon:\t1 kB\nVmData:\t100 kB\n"
	for name, c := range map[string]struct {
		files map[string]string
		want  int64
	}{
		"nothing is known":  {nil, 0},
		"a machine":         {map[string]string{"/proc/meminfo": meminfo}, 1_024_000},
		"ulimit -v":         {map[string]string{"/proc/meminfo": meminfo, "/proc/self/status": status, "/proc/self/limits": "Max data size unlimited unlimited bytes\nMax address space 512000 unlimited bytes\n"}, 1024 + 102_400},
		"ulimit -d":         {map[string]string{"/proc/meminfo": meminfo, "/proc/self/status": status, "/proc/self/limits": "Max data size 512000 unlimited bytes\nMax address space unlimited unlimited bytes\n"}, 1024 + 204_800},
		"nonsense in files": {map[string]string{"/proc/meminfo": "MemTotal:\n"}, 0},
	} {
		got := available(func(name string) ([]byte, error) {
			text, ok := c.files[name]
			if !ok {
				return nil, fs.ErrNotExist
			}
			return []byte(text), nil
		}, 0)
		if got != c.want {
			t.Errorf("%s: %d, want %d", name, got, c.want)
		}
	}
	for group, want := range map[int64]int64{5000: 5000, 1 << 40: 1_024_000} {
		if got := available(func(string) ([]byte, error) { return []byte(meminfo), nil }, group); got != want {
			t.Errorf("a control group of %d: %d, want %d", group, got, want)
		}
	}
}

func TestWatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := Watch(context.Background(), Used()+50<<20)
		var hoard [][]byte
		for ; ctx.Err() == nil; time.Sleep(time.Millisecond) {
			b := make([]byte, 1<<20)
			for i := range b {
				b[i] = 1
			}
			hoard = append(hoard, b)
			if len(hoard) > 1000 {
				stop()
				t.Fatal("Watch with 50 MB to spare: the context is live after 1 GB, want it ended")
			}
		}
		var exceeded *Exceeded
		if cause := context.Cause(ctx); !errors.As(cause, &exceeded) {
			t.Errorf("Watch past its limit: got the cause %v, want an *Exceeded", cause)
		}
		stop()
		ctx, stop = Watch(context.Background(), 1<<50)
		time.Sleep(3 * interval)
		if ctx.Err() != nil {
			t.Errorf("Watch within its limit: got the cause %v, want none", context.Cause(ctx))
		}
		stop()
	})
}
