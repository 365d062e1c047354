package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/explore/fuzz"
	"molly/internal/code/conform"
	"molly/node"
)

func (c Common) specOptions() conform.Options {
	return conform.Options{
		File: cmp.Or(c.Spec, c.SpecInvariants), InvariantsOnly: c.Spec == "", Define: c.SpecDefine, Waive: c.Waive,
	}
}

// addSpec applies --spec or --spec-invariants.
func (c Common) addSpec(ctx context.Context, t *Target) (err error) {
	switch o := c.specOptions(); {
	case c.Spec != "" && c.SpecInvariants != "":
		return errors.New("--spec also evaluates the invariants: omit --spec-invariants")
	case o.File != "":
		if t.spec, err = conform.Load(ctx, o); err != nil {
			return err
		}
		t.Sources = slices.Concat(t.Sources, t.spec.Sources())
		return conform.AddLoaded(t.System, t.spec, o)
	case len(o.Define)+len(o.Waive) > 0:
		return errors.New("--spec-define and --waive need --spec or --spec-invariants")
	}
	return nil
}

// mappingFile is the value of a flag that names a mapping. If a second file replaced the first, as
// with other flags, a run would pass without checking the first.
type mappingFile string

func (m *mappingFile) String() string { return string(*m) }
func (m *mappingFile) Type() string   { return "string" }

func (m *mappingFile) Set(file string) error {
	if *m != "" && string(*m) != file {
		return fmt.Errorf("a run checks only one spec, and %s is already given", *m)
	}
	*m = mappingFile(file)
	return nil
}

// draftMapping implements fuzz --draft-mapping. It samples a few short runs, because a single one
// often misses some types of messages.
func (s *Set) draftMapping(f *FuzzFlags, args []string) error {
	const runs, events = 20, 300
	isSpec := func(x Setting) bool {
		return s.isCommon(x) && Settings{x}.Has("spec", "spec-invariants", "spec-define", "waive")
	}
	given := s.given(args)
	var common Common
	if _, err := given.Filter(isSpec).Assign(common.flags()); err != nil {
		return err
	}
	if common.specOptions().File == "" {
		return errors.New("--draft-mapping needs --spec FILE")
	}
	draft, err := conform.NewDraft(s.Context(), common.specOptions())
	if err != nil {
		return s.openFailure(err)
	}
	t, err := s.open(given.Filter(func(x Setting) bool { return !isSpec(x) }))
	if err != nil {
		return err
	}
	defer t.Close()
	o, err := f.options(t.Subject)
	if err != nil {
		return err
	}
	o.Plan.Events = min(o.Plan.Events, events)
	t.System.Oracle, t.System.Jobs = func() node.Oracle { return draft }, 1
	campaign := fuzz.Campaign{System: t.System, Plan: o.Plan, Seed: o.Seed, Runs: runs}
	if _, err := campaign.Run(s.Context()); err != nil {
		return s.failure(err)
	}
	s.Printf("%s", draft)
	return nil
}
