package memlimit

import (
	"bufio"
	"math"
	"os"
	"strconv"
	"strings"

	cgroup "github.com/KimMachineGun/automemlimit/memlimit"
)

// Available returns the machine's memory in bytes, or less if the control group or a resource limit
// (ulimit -v or -d) allows less. 0 means unknown.
func Available() int64 {
	group, _ := cgroup.FromCgroup() // 0 without a limit
	return available(os.ReadFile, int64(group))
}

func available(read func(string) ([]byte, error), group int64) int64 {
	least := int64(0)
	note := func(n int64) {
		if n > 0 && (least == 0 || n < least) {
			least = n
		}
	}
	if text, err := read("/proc/meminfo"); err == nil {
		note(1024 * field(string(text), "MemTotal:"))
	}
	if free, limited := unmapped(read); limited {
		// The Go runtime aborts at these limits, and they count more than live memory: its initial
		// reservations, freed pages, and both copies of a growing slice. So plan with half of the rest.
		status, _ := read("/proc/self/status")
		note(1024*field(string(status), "RssAnon:") + free/2)
	}
	note(group)
	return least
}

// Unmapped returns how many more bytes the process may map, if ulimit -v or -d limits that.
func Unmapped() (free int64, limited bool) { return unmapped(os.ReadFile) }

func unmapped(read func(string) ([]byte, error)) (free int64, limited bool) {
	limits, _ := read("/proc/self/limits")
	free = math.MaxInt64
	for name, used := range map[string]string{"Max address space": "VmSize:", "Max data size": "VmData:"} {
		if limit := field(string(limits), name); limit > 0 { // "unlimited" parses as 0
			status, _ := read("/proc/self/status")
			free = min(free, max(limit-1024*field(string(status), used), 0))
			limited = true
		}
	}
	return free, limited
}

// field returns the number after a name at the beginning of a line.
func field(text, name string) int64 {
	for s := bufio.NewScanner(strings.NewReader(text)); s.Scan(); {
		if rest, ok := strings.CutPrefix(s.Text(), name); ok {
			if words := strings.Fields(rest); len(words) > 0 {
				n, _ := strconv.ParseInt(words[0], 10, 64)
				return n
			}
		}
	}
	return 0
}
