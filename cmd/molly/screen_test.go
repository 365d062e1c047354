package main

import (
	"io"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"molly/internal/dev/tier"
)

func TestFullSizeVerdictFitsScreen(t *testing.T) {
	tier.Slow(t, "runs large specs")
	misleading := regexp.MustCompile(`(holds|proved|certified)  +a committed|(?s)random runs.*1 execution`)
	for args, height := range map[string]int{
		"consensus/vr --eot 5 --eff 5": 30, "consensus/raft": 30, "consensus/vr": 30, "consensus/multi-paxos": 30,
		"starter/saga": 24, "agreement/raft": 24,
	} {
		t.Run(args, func(t *testing.T) {
			var out strings.Builder
			run(strings.Fields("verify --effort 1 --look-further=no "+args), nil, &out, io.Discard)
			text := out.String()
			if !strings.Contains(text, "Not covered") || misleading.MatchString(text) {
				t.Errorf("unexpected verdict:\n%s", text)
			}
			if lines := strings.Count(text, "\n"); lines > height {
				t.Errorf("%d lines:\n%s", lines, text)
			}
			for line := range strings.SplitSeq(text, "\n") {
				isCommand := strings.HasPrefix(strings.TrimSpace(line), "molly ")
				if utf8.RuneCountInString(line) > 100 && !isCommand {
					t.Errorf("too wide: %s", line)
				}
			}
		})
	}
}
