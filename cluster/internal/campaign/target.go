package campaign

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"molly/internal/base/shard"
	"molly/internal/base/shell"
	"molly/internal/code/live/child"
)

// Target is a command line of molly, or of a program built on node/host.
type Target struct {
	Program, Command string
	args             []string
}

// outputFlags would take effect on the workers, where the user does not see them.
var outputFlags = strings.Fields("--json --format --save --junit --report --draw --save-baseline")

// ParseTarget splits a command line as a shell would.
func ParseTarget(line string) (Target, error) {
	words, err := shell.Split(line)
	if err != nil {
		return Target{}, fmt.Errorf("target %q: %w", line, err)
	}
	if len(words) < 2 || !slices.Contains([]string{"fuzz", "perf", "live", "simulate", "test"}, words[1]) {
		return Target{}, fmt.Errorf("target %q: expected a quoted command line for fuzz, perf, live, "+
			"simulate or test, such as 'molly fuzz raft'", line)
	}
	t := Target{words[0], words[1], words[2:]}
	for _, arg := range t.args[:t.flagsEnd()] {
		if name, _, _ := strings.Cut(arg, "="); slices.Contains(outputFlags, name) {
			return t, fmt.Errorf("target %q: pass %s to run instead, after --", line, name)
		}
	}
	return t, nil
}

func (t Target) flagsEnd() int { return slices.Index(append(slices.Clip(t.args), "--"), "--") }

// Queue returns the target's task queue. The path of the program may differ between machines.
func (t Target) Queue() string {
	return fmt.Sprintf("molly-%s-%.6x", t.Command, sha256.Sum256(fmt.Appendf(nil, "%q", t.args)))
}

// shardArgs returns the program's arguments for a shard of a campaign.
func (t Target) shardArgs(r Request, s shard.Shard, flags ...string) []string {
	if s.Of > 0 {
		flags = append(flags, "--shard="+s.String())
	}
	if r.Runs != 0 {
		flags = append(flags, fmt.Sprint("--runs=", r.Runs))
	}
	if r.Seed != nil {
		flags = append(flags, fmt.Sprint("--seed=", *r.Seed))
	}
	return slices.Concat([]string{t.Command}, t.args[:t.flagsEnd()], flags, t.args[t.flagsEnd():])
}

// CampaignID has the program validate a campaign and identify the local version of it.
func (t Target) CampaignID(ctx context.Context, r Request) (string, error) {
	out, err := t.Output(ctx, t.shardArgs(r, shard.Shard{Index: 1, Of: r.Shards}, "--campaign-id")...)
	return string(bytes.TrimSpace(out)), err
}

// Output runs the program, which does not outlive ctx or this process. If the exit code is not 0,
// it returns both the output and an error.
func (t Target) Output(ctx context.Context, args ...string) ([]byte, error) {
	const maxMessage = 2000
	group, err := child.NewGroup()
	if err != nil {
		return nil, err
	}
	defer group.Close()
	var stdout, stderr bytes.Buffer
	cmd := exec.Command(t.Program, args...)
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	p, err := group.Start(cmd)
	if err != nil {
		return nil, err
	}
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-p.Done:
	}
	if !p.State().Success() {
		message := strings.ToValidUTF8(progressLines.ReplaceAllString(stderr.String(), ""), "?")
		err = fmt.Errorf("%s %s: %v\n%.*s", t.Program, args[0], p.State(), maxMessage, message)
	}
	return stdout.Bytes(), err
}

// progressLines matches the progress of a long command, which would fill an error message.
var progressLines = regexp.MustCompile(`(?m)^(\d+[hm])*\d+s: .*\n`)
