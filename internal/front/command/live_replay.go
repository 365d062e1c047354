package command

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"molly/explore/replay"
	"molly/internal/base/walk"
	"molly/internal/front/process"
)

// FindTraces is replay.Find, and also finds live traces, which it lists last.
func (s *Set) FindTraces(names []string) ([]string, error) {
	found, err := replay.Find(names...)
	if err != nil || s.live == nil {
		return found, err
	}
	var live []string
	for _, name := range names {
		inside, _ := walk.OnDisk(name, LiveExtension) // a file, or an error that replay.Find has reported
		live = append(live, inside...)
	}
	live = slices.DeleteFunc(append(live, found...), func(file string) bool { return !s.isLive(file) })
	slices.Sort(live)
	return append(slices.DeleteFunc(found, s.isLive), slices.Compact(live)...), nil
}

// ReadTraces is replay.Read, but leaves live traces to be read when they are replayed.
func (s *Set) ReadTraces(names []string) (files []replay.File) {
	for _, name := range names {
		if s.isLive(name) {
			files = append(files, replay.File{Name: name})
		} else {
			files = append(files, replay.Read([]string{name})...)
		}
	}
	return files
}

// checkLiveFlags rejects flags that would be ignored. --bin must apply to every file, because a
// pass with the recorded program would be mistaken for a pass with the given one.
func (s *Set) checkLiveFlags(flags *pflag.FlagSet, files ...string) error {
	other := slices.IndexFunc(files, func(file string) bool { return !s.isLive(file) })
	if s.live == nil || other < 0 {
		return nil
	}
	for _, name := range LiveFlags() {
		if flags.Changed(name) && (name == "bin" || !slices.ContainsFunc(files, s.isLive)) {
			return fmt.Errorf("--%s applies only to %s traces, not to %s", name, LiveExtension, files[other])
		}
	}
	return nil
}

// LiveReplay has the settings for replays of live traces.
type LiveReplay struct {
	Exec   ExecPolicy
	Jobs   int // concurrent replays of one trace; 0 is the default of molly live
	Accept bool
}

// Runner extends replay.Run to the files of ReadTraces. It runs live traces last and one at a time,
// because they depend on timing.
func (s *Set) Runner(live LiveReplay) Runner {
	return func(
		ctx context.Context, files []replay.File, open replay.Open, o replay.Options,
		report func(*replay.Result),
	) ([]*replay.Result, error) {
		others := slices.DeleteFunc(slices.Clone(files), func(f replay.File) bool { return s.isLive(f.Name) })
		list, err := replay.Run(ctx, others, open, o, report)
		for _, f := range files {
			if s.isLive(f.Name) {
				r := s.replayLive(ctx, live, f, o.Limit)
				report(r)
				list, err = append(list, r), context.Cause(ctx)
			}
		}
		return list, err
	}
}

func (s *Set) replayLive(ctx context.Context, o LiveReplay, f replay.File, limit time.Duration) *replay.Result {
	r := &replay.Result{File: f, Status: replay.NotReached}
	if ctx.Err() != nil {
		return r
	}
	t, err := s.readLive(f.Name, s.given(nil))
	if err == nil {
		err = s.authorizeLive(t, o.Exec)
	}
	start := time.Now()
	limited, cancel := process.WithTimeout(ctx, limit)
	defer cancel()
	if err == nil {
		err = t.Replay(limited, r, o.Jobs, o.Accept)
	}
	r.Elapsed = time.Since(start)
	switch {
	case err == nil || ctx.Err() != nil:
	case limited.Err() != nil:
		r.Status, r.Summary, r.Limit = replay.Undecided, "", limit
	default:
		r.Status, r.Summary = replay.Unreadable, ""
		r.Err = errors.New(strings.TrimPrefix(err.Error(), f.Name+": "))
	}
	return r
}
