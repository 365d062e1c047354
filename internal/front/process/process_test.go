package process

import (
	"bytes"
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/spf13/cobra"

	"molly/internal/base/memlimit"
)

func command(t *testing.T, args ...string) *cobra.Command {
	t.Helper()
	c := &cobra.Command{Use: "x"}
	MemoryFlag(c)
	TimeFlag(c)
	c.SetContext(context.Background())
	if err := c.ParseFlags(args); err != nil {
		t.Fatal(err)
	}
	return c
}

// A command's context ends at its timeout. The error for an invalid limit names the flag.
func TestBound(t *testing.T) {
	c := command(t, "--timeout", "1ns")
	stop, err := Bound(c)
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	<-c.Context().Done()
	if err := context.Cause(c.Context()); !errors.Is(err, context.DeadlineExceeded) || !IsBound(err) || IsMemory(err) {
		t.Errorf("it ends with %v", err)
	}
	for flag, value := range map[string]string{"timeout": "-1s", "max-memory": "much"} {
		_, err := Bound(command(t, "--"+flag, value))
		var wrong *FlagError
		if !errors.As(err, &wrong) || wrong.Flag != flag || wrong.Value != value || wrong.Unwrap() == nil {
			t.Errorf("--%s %s: %v", flag, value, err)
		}
	}
	if err := error(&memlimit.Exceeded{}); !IsMemory(err) || !IsBound(err) {
		t.Error("memory is no bound")
	}
}

// Late grants extra time to print results, and then ends with the original cause.
func TestLate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		live, cancel := Late(context.Background())
		defer cancel()
		if _, timed := live.Deadline(); timed || live.Err() != nil {
			t.Errorf("Late(Background): got deadline %v and error %v, want neither", timed, live.Err())
		}
		over, stop := WithTimeout(context.Background(), time.Nanosecond)
		defer stop()
		<-over.Done()
		late, cancel := Late(over)
		defer cancel()
		if late.Err() != nil {
			t.Errorf("Late just after a timeout: got %v, want a live context", late.Err())
		}
		<-late.Done()
		if err := context.Cause(late); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("Late after a timeout: got the cause %v, want %v", err, context.DeadlineExceeded)
		}
		if free, _ := WithTimeout(context.Background(), 0); free.Done() != nil {
			t.Error("WithTimeout(0): got a context that can end, want one that cannot")
		}
	})
}

// stuck is a writer that blocks until a channel is closed.
type stuck <-chan struct{}

func (s stuck) Write([]byte) (int, error) {
	<-s
	return 0, io.ErrClosedPipe
}

// The backstop prints an overdue command's settled result, unless the command was interrupted or is
// already printing it.
func TestAbandon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		abandoned := func(ctx context.Context, out io.Writer, begin func(*Backstop)) (int, bool) {
			b := NewBackstop()
			begin(b)
			b.Watch(ctx)
			<-b.Overdue()
			return b.Abandon(out)
		}
		timedOut, cancel := context.WithTimeout(context.Background(), 0)
		defer cancel()
		interrupted, interrupt := context.WithCancel(context.Background())
		interrupt()
		settle := func(b *Backstop) { b.Settle([]byte("certified\n"), 7) }

		var out bytes.Buffer
		if code, settled := abandoned(timedOut, &out, settle); code != 7 || !settled || out.String() != "certified\n" {
			t.Errorf("Abandon after a timeout = %d, %v and printed %q; want 7, true and the result", code, settled, out.String())
		}
		out.Reset()
		if _, settled := abandoned(interrupted, &out, settle); settled || out.String() != "certified\n" {
			t.Errorf("Abandon after an interrupt = %v and printed %q; want false and the result", settled, out.String())
		}
		out.Reset()
		if _, settled := abandoned(timedOut, &out, func(*Backstop) {}); settled || out.Len() > 0 {
			t.Errorf("Abandon without a result = %v and printed %q; want false and nothing", settled, out.String())
		}
		if code, settled := abandoned(timedOut, stuck(t.Context().Done()), settle); code != 7 || !settled {
			t.Errorf("Abandon with blocked output = %d, %v; want 7, true", code, settled)
		}
		out.Reset()
		guess := func(b *Backstop) {
			b.Provisionally(func(cause error) ([]byte, int) { return []byte(cause.Error()), 3 })
		}
		if code, settled := abandoned(timedOut, &out, guess); code != 3 || !settled || out.String() != timedOut.Err().Error() {
			t.Errorf("Abandon with a provisional result = %d, %v and printed %q", code, settled, out.String())
		}
		out.Reset()
		if code, _ := abandoned(timedOut, &out, func(b *Backstop) { guess(b); settle(b) }); code != 7 {
			t.Errorf("Abandon = %d; want the settled result instead of the provisional one", code)
		}
		out.Reset()
		abandoned(timedOut, &out, func(b *Backstop) { guess(b); _ = b.Write(func() error { return nil }) })
		if out.Len() > 0 {
			t.Errorf("Abandon printed %q after the final result", out.String())
		}
		writing := make(chan struct{})
		if _, settled := abandoned(timedOut, &out, func(b *Backstop) {
			settle(b)
			go func() {
				_ = b.Write(func() error {
					close(writing)
					<-t.Context().Done()
					return nil
				})
			}()
			<-writing
		}); settled || out.Len() > 0 {
			t.Errorf("Abandon during Write = %v and printed %q; want false and nothing", settled, out.String())
		}
	})
}

// A PatientReader passes on its input, and stops when its context ends.
func TestPatientReader(t *testing.T) {
	text, err := io.ReadAll(PatientReader{context.Background(), strings.NewReader("abc")})
	if err != nil || string(text) != "abc" {
		t.Errorf("%q, %v", text, err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	silent, _ := io.Pipe()
	if _, err := io.ReadAll(PatientReader{ctx, silent}); !errors.Is(err, context.Canceled) {
		t.Errorf("a silent reader ends with %v", err)
	}
}

func TestMemoryOvertimeEndsIfMemoryGrows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, growth := range []int64{0, 10} {
			start, used := time.Now(), int64(1500)
			waitUnlessGrowing(1000, func() int64 {
				used += growth
				return used
			})
			if waited := time.Since(start); (waited < time.Second) != (growth > 0) {
				t.Errorf("growth %d: waited for %v", growth, waited)
			}
		}
	})
}
