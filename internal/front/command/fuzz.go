package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/big"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"molly/explore/fuzz"
	"molly/internal/base/atomicfile"
	"molly/internal/base/numeral"
	"molly/node"
	"molly/node/trace"
)

// Fuzz holds the options of Subject.Fuzz.
type Fuzz struct {
	Plan  fuzz.Plan
	Seed  uint64
	Runs  int           // 0: run until Time has passed
	Time  time.Duration // start no run after this time; 0 means no limit
	Until int           // stop after this many distinct violations; 0 means no limit
	Save  string        // a directory for the traces of violations, or ""
	All   bool          // save every failing trace, not only the shortest per violation
	Tell  func(string)  // receives progress messages; may be nil

	required  []string // see Campaign.Required
	minEvents int
	mark      string // overrides campaignMark
	// engine replaces Campaign.Run, to run or merge shards.
	engine func(context.Context, *fuzz.Campaign, *Found) (*fuzz.Result, error)
}

// Found is the result of Subject.Fuzz.
type Found struct {
	*fuzz.Result
	System  string
	Target  []string // the target's command-line arguments
	Seed    uint64
	Files   map[string]string // the saved trace, by fingerprint
	Elapsed time.Duration

	first     time.Duration // the time until the first violation
	saving    bool
	undecided []string // the saved traces of Result.Undecided
	stopped   string   // why the context ended the campaign, or ""
}

// Fuzz runs random executions and saves their violations. It returns both a result and an error if
// the context ends first, or if something fails after a violation was found.
func (s Subject) Fuzz(ctx context.Context, o Fuzz) (*Found, error) {
	if o.Save != "" {
		if err := atomicfile.MakeDirectory(o.Save); err != nil {
			return nil, fmt.Errorf("--save: %w", err)
		}
	}
	begin := time.Now()
	f := &Found{System: s.System.Name, Target: s.Words, Seed: o.Seed, Files: map[string]string{}, saving: o.Save != ""}
	saver := newSaver(s, o, f.Files)
	c := fuzz.Campaign{
		System: s.System, Plan: o.Plan, Seed: o.Seed, Runs: o.Runs, Until: o.Until, All: o.All, Header: trace.Header{Options: s.Words},
	}
	c.MinEvents, c.Required = o.minEvents, o.required
	var unsaved error
	var latest atomic.Pointer[fuzz.Result] // with a violation, in case a later run hangs
	c.Keep = func(v fuzz.Violation) error {
		if f.first == 0 {
			f.first = time.Since(begin)
		}
		unsaved = cmp.Or(unsaved, saver.save(v))
		return nil
	}
	progress := progressReporter(begin, o.Tell)
	c.Tell = func(r fuzz.Result) {
		if len(r.Violations) > 0 {
			latest.Store(&r)
		}
		if o.Tell != nil {
			progress(r)
		}
	}
	if o.Time > 0 {
		over := make(chan struct{})
		timer := time.AfterFunc(o.Time, func() { close(over) })
		defer timer.Stop()
		c.Stop = over
	}
	var err error
	if o.engine != nil {
		f.Result, err = o.engine(ctx, &c, f)
	} else {
		f.Result, err = c.Run(ctx)
	}
	f.Elapsed = time.Since(begin)
	if f.Result == nil && errors.As(err, new(*node.HangError)) {
		f.Result = latest.Load()
	}
	if f.Result == nil || (err != nil && f.Ended != fuzz.Interrupted && len(f.Violations) == 0) {
		return nil, err
	}
	if err != nil && f.Ended == fuzz.Interrupted {
		f.stopped = ending(cmp.Or(context.Cause(ctx), err))
	}
	return f, cmp.Or(unsaved, saver.saveUndecided(f), err)
}

// count formats a number with its noun.
func count(n int, noun string) string { return numeral.CountBig(big.NewInt(int64(n)), noun) }

// progressInterval is the least time between progress messages.
const progressInterval = 100 * time.Millisecond

// progressReporter returns a function that reports a campaign's progress at that interval.
func progressReporter(begin time.Time, tell func(string)) func(fuzz.Result) {
	var last time.Duration
	return func(r fuzz.Result) {
		now := time.Since(begin)
		if now-last < progressInterval {
			return
		}
		last = now
		tell(fmt.Sprintf("%s, %s, %s/s, %s, %s", count(r.Runs, "run"), count(r.Events, "event"),
			count(int(float64(r.Events)/now.Seconds()), "event"), count(r.Shapes, "abstract node state"), count(len(r.Violations), "violation")))
	}
}

// saver writes the traces of violations.
type saver struct {
	dir    string
	all    bool
	system *node.System
	mark   string            // identifies the campaign in file names
	files  map[string]string // by fingerprint
}

func newSaver(s Subject, o Fuzz, files map[string]string) *saver {
	return &saver{o.Save, o.All, s.System, cmp.Or(o.mark, campaignMark(s, o)), files}
}

func campaignMark(s Subject, o Fuzz) string {
	// A plan that uses no field from Version on, or from Lossy on, keeps the file names of the
	// releases before that field.
	plan := fmt.Sprintf("%+v", o.Plan)
	for _, field := range []string{" Version:", " Lossy:"} {
		_, unused, _ := strings.Cut(fmt.Sprintf("%+v", fuzz.Plan{}), field)
		plan = strings.Replace(plan, field+unused, "}", 1)
	}
	return node.ID(node.HashString(fmt.Sprintf("%q %d %s", s.Words, o.Seed, plan))).String()[:6]
}

func (s *saver) name(fingerprint string, run int) string {
	return filepath.Join(s.dir, fmt.Sprintf("%s-%s-%s-run%d.trace", slug(s.system.Name), slug(fingerprint), s.mark, run))
}

// saveUndecided writes the traces of the possible violations, unless the campaign found a certain one.
func (s *saver) saveUndecided(f *Found) error {
	if s.dir == "" || len(f.Violations) > 0 {
		return nil
	}
	for _, u := range f.Undecided {
		file := s.name("undecided "+u.Fingerprint, u.Run)
		t, err := trace.Read(strings.NewReader(u.Trace))
		if err == nil {
			err = t.WriteFile(file)
		}
		if err != nil {
			return fmt.Errorf("--save: %w", err)
		}
		f.undecided = append(f.undecided, file)
	}
	return nil
}

// save writes a trace. Unless all is set, it deletes the earlier trace of the same violation.
func (s *saver) save(v fuzz.Violation) error {
	if s.dir == "" {
		return nil
	}
	file := s.name(v.Fingerprint, v.Run)
	if err := v.Trace.WriteFile(file); err != nil {
		return fmt.Errorf("--save: %w", err)
	}
	if v.Count == 0 { // the result keeps a shorter trace
		return nil
	}
	if old := s.files[v.Fingerprint]; old != "" && !s.all {
		if err := os.Remove(old); err != nil {
			return fmt.Errorf("--save: %w", err)
		}
	}
	s.files[v.Fingerprint] = file
	return nil
}

// slugSize bounds the length of a slug.
const slugSize = 50

// slug converts text for use in a file name: lowercase letters and digits, with dashes for the
// rest.
func slug(text string) string {
	var b strings.Builder
	for _, c := range strings.ToLower(text) {
		switch {
		case (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'):
			b.WriteRune(c)
		case b.Len() > 0 && !strings.HasSuffix(b.String(), "-"):
			b.WriteByte('-')
		}
		if b.Len() == slugSize {
			break
		}
	}
	return strings.TrimRight(b.String(), "-")
}
