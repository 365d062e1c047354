package main

import (
	"flag"
	"io"
	"testing"

	"molly/internal/dev/laws"
	"molly/internal/dev/tier"
)

var (
	firstSeed    = flag.Uint64("seed", 0, "the seed of the first random program")
	programCount = flag.Int("programs", 0, "the number of random programs; an expensive law takes a share of them")
)

func TestLawReplay(t *testing.T) {
	tier.Slow(t, "many commands per program")
	laws.Replay(run, t.TempDir()).Test(t, *firstSeed, *programCount)
}

func TestLawOutput(t *testing.T) {
	tier.Slow(t, "many commands per program")
	laws.Output(run, t.TempDir()).Test(t, *firstSeed, *programCount)
}

// Each law must detect a mutant of the command line.
func TestLawsCanFail(t *testing.T) {
	tier.Slow(t, "many random programs")
	// replacing returns a Main that edits the arguments of one command.
	replacing := func(command string, edit func(args []string) []string) laws.Main {
		return func(args []string, stdin io.Reader, stdout, stderr io.Writer) int {
			if args[0] == command {
				args = edit(args)
			}
			return run(args, stdin, stdout, stderr)
		}
	}
	dropsLastFlag := replacing("run", func(args []string) []string { return args[:len(args)-2] })
	ignoresTrace := replacing("replay", func([]string) []string { return []string{"version"} })
	showsRewriting := replacing("lint", func(args []string) []string { return append([]string{"compile"}, args[1:4]...) })
	rejectsProgram := replacing("verify", func(args []string) []string { return append(args, "--eot=0") })
	for kind, law := range map[string]laws.Law{
		"printed run command": laws.Replay(dropsLastFlag, t.TempDir()),
		"saved trace":         laws.Replay(ignoresTrace, t.TempDir()),
		"helper relation":     laws.Output(showsRewriting, t.TempDir()),
		"exits with code 2":   laws.Output(rejectsProgram, t.TempDir()),
	} {
		if !law.Rejects(t.Context(), kind) {
			t.Errorf("no violation of the kind %q was found", kind)
		}
	}
}
