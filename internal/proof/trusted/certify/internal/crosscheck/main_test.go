// These tests check the certificates that verify writes. They have their own directory because
// go test would compile verify again for the tests inside certify.
package crosscheck_test

import (
	"testing"

	"molly/internal/dev/python"
)

func TestMain(m *testing.M) {
	python.SkipShim()
	m.Run()
}
