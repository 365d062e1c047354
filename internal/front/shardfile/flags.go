package shardfile

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"molly/internal/base/atomicfile"
	"molly/internal/base/shard"
	"molly/internal/front/cli"
	"molly/internal/front/flagvalue"
	"molly/internal/front/usage"
)

// Flags are the flags of a command that can run as a shard.
type Flags struct {
	shard.Shard
	Dir      string
	printID  bool
	campaign Campaign
}

// Register adds the flags. work completes the help of --shard.
func (f *Flags) Register(c *cobra.Command, work string) {
	c.Flags().Var(&f.Shard, "shard", "run only shard `K/N` of the "+work+", such as 2/4")
	c.Flags().StringVar(&f.Dir, "shard-dir", "", "write the shard's result to `dir`, for merge")
	cli.Writes(c.Flags(), "shard-dir", cli.Directory)
	c.Flags().BoolVar(&f.printID, "campaign-id", false,
		"print a hash of the settings and the target's version, and exit")
	flagvalue.Complete(c, "shard")
	usage.Flags(c, "Shards (docs/ci.md)", "shard", "shard-dir", "campaign-id")
	next := c.PreRunE
	c.PreRunE = func(c *cobra.Command, args []string) error {
		if err := f.discardEarlier(); err != nil || next == nil {
			return err
		}
		return next(c, args)
	}
}

// Given reports whether any of the flags is set.
func (f *Flags) Given() bool { return f.Of > 0 || f.Dir != "" || f.printID }

// Begin validates the flags before the work starts. With --campaign-id, it returns a successful
// outcome that ends the command.
func (f *Flags) Begin(t *cli.Tool, c Campaign, settings any) (err error) {
	f.campaign = c
	switch f.campaign.Settings, err = json.Marshal(settings); {
	case err != nil:
		return err
	case c.Runs > 0 && f.Of > c.Runs:
		return fmt.Errorf("%d shards need at least as many runs, but --runs is %d", f.Of, c.Runs)
	case f.printID:
		t.Printf("%s\n", f.campaign.ID())
		return cli.Exit(cli.OK, "")
	case f.Of == 0:
		return errors.New("--shard-dir requires --shard")
	case f.Dir == "":
		return nil
	}
	if err := os.MkdirAll(f.Dir, 0o777); err != nil {
		return fmt.Errorf("--shard-dir: %w", err)
	}
	return nil
}

// discardEarlier removes the shard's earlier result, which must not stand in for a run that fails
// or is interrupted.
func (f *Flags) discardEarlier() error {
	if f.Dir == "" || f.Of == 0 || f.printID || atomicfile.Stored(f.path()) == nil {
		return nil
	}
	if err := Kind.Check(f.path()); err != nil {
		return fmt.Errorf("--shard-dir: %w", err)
	}
	return os.Remove(f.path())
}

func (f *Flags) path() string { return filepath.Join(f.Dir, Name(f.Shard)) }

// Finish writes the result of a shard that has completed its work, if --shard-dir is set.
func (f *Flags) Finish(result any) error {
	if f.Dir == "" {
		return nil
	}
	return write(f.path(), Header{format, version, f.Shard, f.campaign}, result)
}
