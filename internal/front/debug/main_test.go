package debug

import (
	"testing"

	"molly/internal/dev/chromium"
)

func TestMain(m *testing.M) {
	defer chromium.Stop()
	m.Run()
}
