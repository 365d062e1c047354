package slips

import (
	"errors"
	"flag"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/tier"

	"molly"
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/dev/bundled"
	"molly/internal/dev/volume"
	"molly/protocols"
	"molly/verify"
	"molly/verify/expect"
)

var (
	programs = flag.Int("programs", volume.Tiered(24, 160, 1600), "how many copies with a slip to verify")
	seed     = flag.Uint64("seed", 1, "selects the specs and the slips")
)

// harmless lists the warnings that a pass may have. It does not read the classes of package dedalus, so that a
// wrong class fails the test.
var harmless = []string{"inferred-nodes", "latched", "unused-ignore"}

// common lists the warnings that correct specs often have. They are doubts only with further evidence, so one in
// slipsPerMiss may pass beside them.
var common = []string{"remote-read", "several-places", "single-use", "unread"}

const slipsPerMiss = 300

// effort bounds the search of one copy, in which a slip can make the state grow.
const effort = 2

// subject is a spec with one of its expectations.
type subject struct {
	file    string
	texts   []dedalus.Source // of the file and of its includes
	sources molly.Sources
	options molly.Options
	slips   map[Kind][]Slip // in those texts, if the spec is flawed
	fails   bool            // the original has failed under the bounds in options
}

// onDisk copies the bundled specs and the examples to a directory, because a user edits files.
func onDisk(t testing.TB) string {
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err == nil {
		err = errors.Join(os.CopyFS(dir, protocols.Library()), os.CopyFS(filepath.Join(dir, "bugs"), os.DirFS("../../../examples/bugs")))
	}
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// subjects returns the flawed ones among those specs.
func subjects(t testing.TB) (list []*subject) {
	dir := onDisk(t)
	files, _ := filepath.Glob(filepath.Join(dir, "bugs", "*_bug.ded"))
	for _, p := range bundled.Bounded() {
		files = append(files, filepath.Join(dir, p.File()))
	}
	for _, file := range files {
		if s := flawed(t, file); s != nil {
			list = append(list, s)
		}
	}
	return list
}

// flawed returns nil if a file expects no counterexample.
func flawed(t testing.TB, file string) *subject {
	s := expecting(t, file, expect.Counterexample)
	if s == nil {
		return nil
	}
	s.slips = map[Kind][]Slip{}
	for _, source := range s.texts {
		for _, slip := range In(syntax.Parse(source.Name, source.Text)) {
			s.slips[slip.Kind] = append(s.slips[slip.Kind], slip)
		}
	}
	return s
}

// expecting returns the problem of a file's first expectation with some verdict, or nil.
func expecting(t testing.TB, file string, verdict expect.Verdict) *subject {
	p, err := molly.Load(t.Context(), file)
	if err != nil {
		t.Fatal(err)
	}
	s := &subject{file: file, texts: p.Sources()}
	var expected []expect.Expectation
	for _, source := range s.texts {
		if source.Named {
			expected, _ = expect.Parse(t.Context(), dedalus.Comments(t.Context(), source.Name, source.Text), p.Program)
		}
	}
	i := slices.IndexFunc(expected, func(e expect.Expectation) bool { return e.Verdict == verdict })
	if i < 0 {
		return nil
	}
	s.sources.Define, s.options = expected[i].Define(nil), molly.Options{}.With(expected[i].Settings())
	return s
}

// fixBounds checks that the original fails, and gives its bounds to the copies.
func (s *subject) fixBounds(t testing.TB) {
	if s.fails {
		return
	}
	q, v, err := s.verify(t, nil, 0)
	if err != nil || v.Kind != verify.Counterexample {
		t.Fatalf("%s has no counterexample: %v", s.file, err)
	}
	s.options.EOT, s.options.EFF, s.fails = &q.Spec.EOT, &q.Spec.EFF, true
	if q.Spec.CrashUntil > 0 {
		s.options.CrashUntil = &q.Spec.CrashUntil
	}
}

func (s *subject) verify(t testing.TB, overlay map[string]string, effort int) (*molly.Question, *molly.Verdict, error) {
	sources := s.sources
	sources.Overlay = overlay
	p, err := sources.Load(t.Context(), s.file)
	if err != nil {
		return nil, nil, err
	}
	q, err := p.Choose(t.Context(), s.options, molly.ChooseOptions{Effort: effort})
	if err != nil {
		return nil, nil, err
	}
	v, err := q.Verify(t.Context(), molly.Search{})
	return q, v, err
}

// doubts lists the codes of all that Molly knows against a pass.
func doubts(q *molly.Question, v *molly.Verdict) []string {
	list := q.Warnings()
	sends := slices.ContainsFunc(q.Datalog().Rules, func(r datalog.Rule) bool { return r.Timing == datalog.Asynchronous })
	for _, w := range v.Warnings {
		if w.Code == "silent-node" && !sends {
			continue // the spec is about one node's disk
		}
		list = append(list, dedalus.Diagnostic{Severity: dedalus.Warning, Code: w.Code, Pos: w.Pos})
	}
	codes := doubtful(q.Program.Unignored(list))
	if v.Vacuous || len(v.PropertiesWith(verify.StatusVacuous)) > 0 {
		codes = append(codes, "vacuous")
	}
	return codes
}

func doubtful(list dedalus.Diagnostics) (codes []string) {
	for _, d := range list {
		if d.Severity == dedalus.Warning && !slices.Contains(harmless, d.Code) && !slices.Contains(codes, d.Code) {
			codes = append(codes, d.Code)
		}
	}
	return codes
}

type tally struct {
	copies, rejected, failing, inconclusive, passing int

	onlyCaughtBy map[string]int // the inconclusive copies without a counterexample whose doubts all have one code
	missedBeside map[string]int // the passing copies with a warning, by its code
	missed       int            // their number
}

func newTally() *tally { return &tally{onlyCaughtBy: map[string]int{}, missedBeside: map[string]int{}} }

// try verifies the copy with a slip.
func (s *subject) try(t testing.TB, slip Slip, n *tally) {
	s.fixBounds(t)
	n.copies++
	q, v, err := s.verify(t, map[string]string{slip.File.Name: slip.Apply()}, effort)
	if internal, is := errors.AsType[*verify.InternalError](err); is {
		t.Errorf("%s with %v: %v", s.file, slip, internal)
	}
	switch {
	case v == nil:
		n.rejected++
	case v.Grade() == verify.GradeViolated:
		n.failing++
	case !v.Grade().Passes():
		n.inconclusive++
		if codes := v.Doubts.Codes(); len(codes) == 1 {
			n.onlyCaughtBy[codes[0]]++
		}
	case doubts(q, v) != nil:
		n.passing++
		n.missed++
		report := t.Logf
		for _, code := range doubts(q, v) {
			n.missedBeside[code]++
			if !slices.Contains(common, code) {
				report = t.Errorf
			}
		}
		report("%s passes despite %s with %v", filepath.Base(s.file), strings.Join(doubts(q, v), ", "), slip)
	default:
		n.passing++
	}
}

// checkMisses fails if too many of some slips have passed beside a warning. A small sample may have one.
func (n *tally) checkMisses(t testing.TB, slips int) {
	if n.missed > 1+slips/slipsPerMiss {
		t.Errorf("%d of %d slips pass beside a warning; want at most one in %d", n.missed, slips, slipsPerMiss)
	}
}

// trySlips verifies some copies, with equally many slips of each kind.
func trySlips(t testing.TB, copies int) *tally {
	all, random, n := subjects(t), rand.New(rand.NewPCG(*seed, 27)), newTally()
	for i := range copies {
		kind := Kinds[i%len(Kinds)]
		admitting := slices.DeleteFunc(slices.Clone(all), func(s *subject) bool { return s.slips[kind] == nil })
		s := admitting[random.IntN(len(admitting))]
		s.try(t, s.slips[kind][random.IntN(len(s.slips[kind]))], n)
	}
	return n
}

func TestLawNoPassWithADoubt(t *testing.T) {
	n := trySlips(t, *programs)
	t.Logf("%+v", *n)
	n.checkMisses(t, n.copies)
	if searched := n.copies - n.rejected; 4*searched < n.copies {
		t.Errorf("only %d of %d copies reached a search", searched, n.copies)
	}
}

// Few slips cause only warnings that are marked as harmless, so this test finds those among many, without a search.
func TestLawNoSlipHidesBehindAHarmlessWarning(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	all, random := subjects(t), rand.New(rand.NewPCG(*seed, 28))
	count := 16 * *programs
	n := newTally()
	for range count {
		s := all[random.IntN(len(all))]
		slips := s.slips[Kinds[random.IntN(len(Kinds))]]
		if slips == nil {
			continue
		}
		slip, sources := slips[random.IntN(len(slips))], s.sources
		sources.Overlay = map[string]string{slip.File.Name: slip.Apply()}
		p, err := sources.Load(t.Context(), s.file)
		if err == nil && doubtful(p.Findings()) != nil && verify.DoubtsIn(p.Program, p.Findings()) == nil {
			s.try(t, slip, n)
		}
	}
	t.Logf("of %d copies, these have only harmless warnings: %+v", count, *n)
	n.checkMisses(t, count)
}

// Few random slips hide the flaw, so a small sample may have none. This one does, and the checker must see its warning.
func TestASlipThatHidesTheFlawIsInconclusive(t *testing.T) {
	const text = `// molly: eot=4 eff=2 crashes=0 nodes=a,b
persistent log;
log("a", "x")@1;
log("b", X)@async :- log("a", X), now("a", 1);
sent(X) :- log("a", X);
pre(X) :- log("a", X);
post(X) :- log("b", X), sent(X);
post(X) :- log("a", X), notin sent(X);
`
	for _, test := range []struct {
		text string
		want verify.Grade
	}{
		{text, verify.GradeViolated},
		{strings.Replace(text, "notin sent", "notin "+misspell("sent"), 1), verify.GradeInconclusive},
	} {
		s := &subject{file: "-", sources: molly.Sources{Stdin: strings.NewReader(test.text)}}
		q, v, err := s.verify(t, nil, effort)
		if err != nil {
			t.Fatal(err)
		}
		if v.Grade() != test.want || (doubts(q, v) != nil) != (test.want == verify.GradeInconclusive) {
			t.Errorf("%s has the grade %v and the doubts %q; want the grade %v", test.text, v.Grade(), doubts(q, v), test.want)
		}
	}
}
