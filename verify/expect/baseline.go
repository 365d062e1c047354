package expect

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
)

// Baseline is a saved set of results to compare later runs with.
type Baseline []Known

// Known is the recorded result of one expectation, identified by File and Name.
type Known struct {
	File string // the file's path, with forward slashes
	Name string // the expectation's name
	// Program is a hash of the program's clauses, independent of comments and formatting.
	Program string
	Verdict Verdict // NoVerdict if undecided; for a trace, its status
	Faults  []string
	// Certificate is the hash of the verdict's certificate, or "". Comparisons ignore it.
	Certificate string
	// Legacy means that a release with another search saved the result; see [Baseline.Upgrade].
	Legacy bool
	// AllRounds means that the search is known to have continued past an early violation.
	AllRounds bool

	repeated *Outcome // the current result of that search, if Upgrade has needed it
}

// NoVerdict is the verdict of a search that did not finish.
const NoVerdict Verdict = "undecided"

// Judged is the current result of an expectation, with its source position.
type Judged struct {
	Known
	Pos  datalog.Position
	Open bool // no result: it was not run, or its file has errors

	outgrown bool // a proof satisfies an expectation of a vacuous result
}

// Judge lists the results of all expectations in the files.
func Judge(list []Tested) (all []Judged) {
	for _, t := range list {
		program := ""
		if t.Program != nil {
			program = Identity(t.Program)
		}
		for _, r := range t.Results {
			k := Known{File: filepath.ToSlash(t.Name), Name: r.Name, Program: program, Verdict: r.Found.Verdict, Certificate: r.Certificate.Hash}
			if k.Verdict == "" {
				k.Verdict = NoVerdict
			}
			k.Faults = faultWords(r.Found.Faults)
			outgrown := r.Holds() && r.Verdict == Vacuous && k.Verdict == Certified
			all = append(all, Judged{k, r.Pos, t.Bad() || r.NotReached, outgrown})
		}
	}
	return all
}

// NewBaseline returns a baseline of the results that are not Open.
func NewBaseline(list []Judged) Baseline {
	b := Baseline{}
	for _, j := range list {
		if !j.Open {
			b = append(b, j.Known)
		}
	}
	return b
}

// Update returns the current results together with the entries of b that they do not repeat, except
// the removed ones. It fails if it would mix the counterexamples of different releases, because
// a file records one revision of the search.
func (b Baseline) Update(current Baseline, removed func(Known) bool) (Baseline, error) {
	var updated Baseline
	added, partial := slices.Clone(current), false
	for _, old := range b {
		i := slices.IndexFunc(added, func(k Known) bool { return k.File == old.File && k.Name == old.Name })
		switch {
		case i >= 0:
			updated = append(updated, added[i])
			added = slices.Delete(added, i, i+1)
		case removed(old):
		case old.Verdict == Counterexample && (old.Legacy || old.AllRounds):
			return nil, errors.New("a partial run cannot update the baseline of an earlier release; run all its tests, or remove it")
		default:
			old.Legacy, old.AllRounds = false, false // they apply only to counterexamples
			updated = append(updated, old)
			partial = true
		}
	}
	if !partial {
		return current, nil // in the order of the sources
	}
	return append(updated, added...), nil
}

// Identity returns a hash of a program, excluding its directive.
func Identity(p *dedalus.Program) string {
	text := strings.TrimPrefix(p.String(), p.Settings().String())
	return fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(text)))
}

// faultCount counts the faults, excluding inputs.
func (k Known) faultCount() int {
	n := 0
	for _, f := range k.Faults {
		if !strings.HasPrefix(f, "input=") {
			n++
		}
	}
	return n
}

// String formats the result on one line.
func (k Known) String() string {
	if k.Verdict == Counterexample && len(k.Faults) == 0 {
		return string(k.Verdict) + " without any fault"
	}
	return strings.Join(append([]string{string(k.Verdict)}, k.Faults...), " ")
}

// ChangeKind classifies a difference from a baseline.
type ChangeKind string

// The kinds of changes.
const (
	VerdictChanged ChangeKind = "verdict"
	FewerFaults    ChangeKind = "fewer faults"
	MoreFaults     ChangeKind = "more faults"
	OtherFaults    ChangeKind = "other faults"
	Gone           ChangeKind = "gone"    // the expectation is only in the baseline
	New            ChangeKind = "new"     // the expectation is not in the baseline
	ProgramChanged ChangeKind = "program" // same verdict, but the program changed
)

// Change is a difference from a baseline.
type Change struct {
	Kind          ChangeKind
	Pos           datalog.Position // the expectation's position; unset for Gone
	Before, After *Known           // nil for New and for Gone, respectively
}

// Now returns the current result, or the old one if it is gone.
func (c Change) Now() *Known { return cmp.Or(c.After, c.Before) }

// Matters reports whether the change invalidates a recorded result.
func (c Change) Matters() bool { return c.Kind != New && c.Kind != ProgramChanged }

// Compare returns the differences from the baseline, sorted by file, then in baseline order with
// new entries last. A baseline entry without a result counts as Gone only if gone returns true;
// otherwise it was just not selected. Open results never differ.
func (b Baseline) Compare(list []Judged, gone func(Known) bool) []Change {
	type key struct{ file, name string }
	current := map[key]*Judged{}
	list = slices.Clone(list) // the returned changes point into the list
	for i, j := range list {
		current[key{j.File, j.Name}] = &list[i]
	}
	changes := []Change{}
	before := map[key]bool{}
	for i := range b {
		old, at := &b[i], key{b[i].File, b[i].Name}
		if before[at] {
			continue // in merged baselines, the first entry wins
		}
		before[at] = true
		if now := current[at]; now != nil && old.repeated != nil {
			now.Verdict = cmp.Or(old.repeated.Verdict, NoVerdict)
			now.Faults = faultWords(old.repeated.Faults)
		}
		switch now := current[at]; {
		case now == nil && gone(*old):
			changes = append(changes, Change{Kind: Gone, Before: old})
		case now != nil && now.outgrown && old.Verdict == Vacuous && old.Program == now.Program:
		case now != nil && !now.Open && old.differs(now.Known) != "":
			changes = append(changes, Change{old.differs(now.Known), now.Pos, old, &now.Known})
		}
	}
	for i, j := range list {
		if !j.Open && !before[key{j.File, j.Name}] {
			changes = append(changes, Change{Kind: New, Pos: j.Pos, After: &list[i].Known})
		}
	}
	slices.SortStableFunc(changes, func(x, y Change) int { return cmp.Compare(x.Now().File, y.Now().File) })
	return changes
}

// differs returns the kind of change, or "" if there is none.
func (k Known) differs(now Known) ChangeKind {
	switch {
	case k.Verdict != now.Verdict:
		return VerdictChanged
	case now.faultCount() < k.faultCount():
		return FewerFaults
	case now.faultCount() > k.faultCount():
		return MoreFaults
	case !slices.Equal(k.Faults, now.Faults):
		return OtherFaults
	case k.Program != now.Program:
		return ProgramChanged
	}
	return ""
}

// Missing reports whether k's expectation was removed: its file is among or under the given names,
// but no loaded file has it. A file with errors may still have it.
func Missing(k Known, files []*File, names []string) bool {
	for _, f := range files {
		if filepath.ToSlash(f.Name) == k.File {
			return len(f.Errors) == 0 && !slices.Contains(f.Names(), k.Name)
		}
	}
	return Within(k.File, names)
}

// Within reports whether Find would list the slash-separated path for these names, if it existed.
func Within(file string, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		name = filepath.ToSlash(filepath.Clean(name))
		if name == "." {
			return !strings.HasPrefix(file, "/") && !strings.HasPrefix(file, "../")
		}
		return file == name || file == name+".ded" || strings.HasPrefix(file, strings.TrimSuffix(name, "/")+"/")
	})
}
