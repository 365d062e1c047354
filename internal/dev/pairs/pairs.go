// Package pairs lists the failure models with every pair of settings, on every network.
package pairs

import (
	"slices"
	"testing"

	"molly/failure"
	"molly/internal/base/setting"
)

// enable turns on each setting, together with those that it needs to have an effect.
var enable = map[string]func(*failure.Spec){
	"Crashes":    func(s *failure.Spec) { s.Crashes = 1 },
	"Delay":      func(s *failure.Spec) { s.Delay = 2 },
	"NoLoss":     func(s *failure.Spec) { s.NoLoss = false },
	"Twice":      func(s *failure.Spec) { s.Twice = true },
	"FIFO":       func(s *failure.Spec) { s.FIFO = true },
	"Restarts":   func(s *failure.Spec) { s.Crashes, s.Restarts = 1, 1 },
	"MaxFaults":  func(s *failure.Spec) { s.MaxFaults = 1 },
	"Lossy":      func(s *failure.Spec) { s.Lossy = "a->b" },
	"Crashable":  func(s *failure.Spec) { s.Crashes, s.Crashable = 1, "b" },
	"CrashUntil": func(s *failure.Spec) { s.Crashes, s.CrashUntil = 1, 1 },
	"Pauses":     func(s *failure.Spec) { s.Pauses = 1 },
	"Pausable":   func(s *failure.Spec) { s.Pauses, s.Pausable = 1, "b" },
	"Skew":       func(s *failure.Spec) { s.Skew = 1 },
}

var networks = []failure.Spec{
	{EOT: 1, NoLoss: true},
	{EOT: 1, NoLoss: true, Async: true},
	{EOT: 1, NoLoss: true, Async: true, Reliable: true},
}

// Specs returns the valid failure models for the nodes a and b that have a network and up to two
// further settings. It fails the test if it does not know a setting.
func Specs(t testing.TB) (list []failure.Spec) {
	changes := []func(*failure.Spec){func(*failure.Spec) {}}
	for _, field := range setting.Fields() {
		if change, known := enable[field]; known {
			changes = append(changes, change)
		} else if !slices.Contains([]string{"EOT", "EFF", "Async", "Reliable"}, field) {
			t.Fatalf("package pairs lacks the setting %s", field)
		}
	}
	for _, network := range networks {
		for i, first := range changes {
			for _, second := range changes[i:] {
				spec := network
				first(&spec)
				second(&spec)
				if spec.Validate(2) == nil && !slices.Contains(list, spec) {
					list = append(list, spec)
				}
			}
		}
	}
	return list
}
