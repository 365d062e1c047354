package volume_test

import (
	"testing"

	"molly/internal/dev/volume"
)

func TestTiered(t *testing.T) {
	for _, c := range []struct {
		all, long string
		want      int
	}{{"", "", 1}, {"1", "", 2}, {"", "1", 3}, {"1", "1", 3}} {
		t.Setenv("MOLLY_ALL", c.all)
		t.Setenv("MOLLY_LONG", c.long)
		if got := volume.Tiered(1, 2, 3); got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}
