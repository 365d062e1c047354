package decide_test

import (
	"context"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/decide"
)

func TestRemedyFitsTheLimit(t *testing.T) {
	for want, limit := range map[string]error{
		"--effort 100":      meter.ErrExhausted,
		"with --effort 100": &datalog.ListingError{Err: meter.ErrExhausted},
		"--timeout":         context.DeadlineExceeded,
		"smaller instance":  &eval.LimitError{},
	} {
		if got := decide.Remedy(limit, 20); !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want %s", got, want)
		}
	}
}
