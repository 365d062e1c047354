package trace

import (
	"slices"
	"strings"

	"github.com/kballard/go-shellquote"
)

// migrate adapts the target options of a version 1 trace so that they mean what they meant when
// it was recorded: commands were split at white space, and a process was allowed to exit.
func (t *Trace) migrate() {
	for i := 1; i < len(t.Options); i++ {
		name, command, _ := strings.Cut(t.Options[i], "=")
		if t.Options[i-1] == "--process" && strings.ContainsAny(command, `'"`) {
			t.Options[i] = name + "=" + shellquote.Join(strings.Fields(command)...)
		}
	}
	exited := slices.ContainsFunc(t.Records, func(r Record) bool { return r.Broken != "" })
	if exited && (slices.Contains(t.Options, "--process") || slices.Contains(t.Options, "--listen")) {
		t.Options = append(t.Options, "--allow-exit")
	}
}
