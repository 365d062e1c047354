package command

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"molly/internal/base/atomicfile"
	"molly/internal/front/cli"
	"molly/internal/front/shardfile"
)

// Merge is an invocation of merge with a complete set of shards.
type Merge struct {
	*shardfile.Set
	JSON        bool
	Save, JUnit string
	Draw        cli.DrawFlag

	report, saveBaseline string
	exec                 ExecPolicy
	flags                *pflag.FlagSet
}

// A Merger prints the combined result of one command's shards and decides the exit code.
type Merger func(*cli.Tool, *Merge) error

// WithMergers makes merge accept the shards of more commands than fuzz and perf.
func (s *Set) WithMergers(byCommand map[string]Merger) *Set {
	s.mergers = byCommand
	return s
}

// Allow rejects output flags other than those in a space-separated list.
func (m *Merge) Allow(names string) error {
	for _, x := range Changed(m.flags) {
		if !slices.Contains(strings.Fields(names+" exec no-exec max-memory"), x.Flag) {
			return fmt.Errorf("--%s does not apply to shards of %s", x.Flag, m.Command)
		}
	}
	return nil
}

func (s *Set) mergeCommand() *cobra.Command {
	var m Merge
	c := &cobra.Command{
		Use:   "merge DIR|FILE…",
		Short: "Combine the results of shards",
		RunE:  func(_ *cobra.Command, args []string) error { return s.mergeShards(&m, args) },
	}
	m.flags = c.Flags()
	s.RegisterFormat(c, &m.JSON)
	m.flags.StringVar(&m.Save, "save", "", "save the traces in `dir`")
	cli.Writes(m.flags, "save", cli.Directory)
	m.flags.StringVar(&m.JUnit, "junit", "", "fuzz, test: write a JUnit XML report to `file`")
	cli.Writes(m.flags, "junit", atomicfile.JUnit)
	m.flags.StringVar(&m.report, "report", "", "perf: write the traces and a web page to `dir`")
	cli.Writes(m.flags, "report", cli.Directory)
	m.flags.StringVar(&m.saveBaseline, "save-baseline", "", "perf: write a baseline to `file`")
	cli.Writes(m.flags, "save-baseline", atomicfile.PerfBaseline)
	m.Draw.Register(c, "perf's default plot or live's first failure")
	m.Draw.RegisterWidth(c)
	m.exec.Register(c)
	return c
}

// PrepareMerge calls [cli.Tool.PrepareOutputs] for a merge with these flags that runs later, in
// another process.
func PrepareMerge(flags []string) error {
	s := &Set{Tool: &cli.Tool{}}
	c := s.mergeCommand()
	c.FParseErrWhitelist.UnknownFlags = true // that process reports them
	if err := c.ParseFlags(flags); err != nil {
		return err
	}
	return s.PrepareOutputs(c)
}

func (s *Set) mergeShards(m *Merge, names []string) (err error) {
	if len(s.given(nil)) > 0 {
		return errors.New("merge takes no target flags: the shards record the target")
	}
	if err := m.Draw.Validate(); err != nil {
		return err
	}
	switch m.Set, err = shardfile.Open(s.Context(), names); {
	case err != nil:
		return err
	case m.Command == "fuzz":
		return s.mergeFuzz(m)
	case m.Command == "perf":
		return s.mergePerf(m)
	case s.mergers[m.Command] == nil:
		return fmt.Errorf("%s: %s cannot merge shards of %q", m.Paths[0], s.Name, m.Command)
	}
	return s.mergers[m.Command](s.Tool, m)
}

func (t *Target) versions() shardfile.Versions {
	v := shardfile.VersionsOf(t.Words...)
	if t.Program != nil {
		v.AddSource(t.System.Name, t.Program.String())
	}
	if t.spec != nil {
		v.AddSource("spec", t.spec.String())
	}
	return v
}
