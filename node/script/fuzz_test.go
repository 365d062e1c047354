package script_test

import (
	"context"
	"io"
	"strings"
	"testing"
	"time"

	"molly/node/sample/lock"
	"molly/node/script"
	"molly/node/session"
)

// No script panics, and errors stay short.
func FuzzRun(f *testing.F) {
	f.Add("fire c1 want\ndeliver all\nmark m\ncrash c1\nrestart c1 lost\ngoto m\nshow")
	f.Add("partition c1 / c2\nheal\nset c1 {}\nuntil c1.Holds > c2.Holds within 2\nback 1")
	f.Add("expect " + strings.Repeat("(", 20_000))
	f.Fuzz(func(t *testing.T, text string) {
		x, err := session.New(lock.System(lock.Options{}))
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		r := script.Runner{Session: x, Out: io.Discard}
		if err := r.Run(ctx, "s", strings.NewReader(text)); err != nil && len([]rune(err.Error())) > 5000 {
			t.Errorf("the error has %d bytes", len(err.Error()))
		}
	})
}
