package process

import (
	"testing"
	"time"
)

func TestTimingKeys(t *testing.T) {
	e, _, err := effect([]byte(`{"msgtype":"response",
		"messages":[{"to":"a","type":"m","size_bytes":10,"queue_bytes":20}],
		"timeouts":[{"type":"t","after_ms":1.5,"jitter_ms":2,"reset":true},{"type":"u","after":3}]}`), []string{"a"})
	if err != nil || len(e.Warnings) != 1 {
		t.Fatalf("want one warning about \"after\", got %v, %v", e.Warnings, err)
	}
	if m := e.Send[0]; m.Size != 10 || m.QueueLimit != 20 {
		t.Errorf("message %+v", m)
	}
	if s := e.Set[0]; s.After != 1500*time.Microsecond || s.Jitter != 2*time.Millisecond || !s.Reset {
		t.Errorf("timer %+v", s)
	}
}
