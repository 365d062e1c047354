package causes

import (
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/dedalus"
	"molly/failure"
	"molly/internal/dev/flaws"
	"molly/verify"
)

// Replay returns the known run of a flaw. Its faults last to the end, so only violations of safety count.
func Replay(t testing.TB, f flaws.Flaw) *molly.Execution {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatalf("%s: %v", f.Name, err)
		}
	}
	var sources molly.Sources
	var settings dedalus.Settings
	for _, flag := range f.Flags {
		name, value, _ := strings.Cut(flag[2:], "=")
		switch {
		case strings.HasPrefix(flag, "-D"):
			sources.Define = append(sources.Define, flag[2:])
		case name == "role":
			sources.Define = append(sources.Define, dedalus.RolePrefix+value)
		default:
			check(settings.Set(name, value))
		}
	}
	p, err := sources.Load(t.Context(), f.File)
	check(err)
	faults := make([]molly.Fault, len(f.Faults))
	for i, text := range f.Faults {
		faults[i], err = failure.ParseFault(text, p.Nodes(p.Settings().Nodes))
		check(err)
	}
	options := molly.Options{EOT: &f.Rounds, EFF: &f.Rounds}.With(settings)
	q, err := p.ChooseForRun(t.Context(), options, 0, faults...)
	check(err)
	q, faults, err = q.Allowing(faults)
	check(err)
	scenario, err := q.Scenario(faults...)
	check(err)
	run, err := q.Run(t.Context(), scenario)
	check(err)
	run.Violated = slices.DeleteFunc(run.Violated, func(v verify.Violation) bool {
		return v.Relation != q.Datalog().Never
	})
	return run
}
