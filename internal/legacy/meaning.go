// Package legacy reads the files of earlier releases, so that the checkers and searches know only today's
// semantics. It has the table of earlier meanings (meaning.go), the loop that checks an old certificate under
// them (check.go), the earlier texts of bundled specs (archive.go), and the earlier names of programs (digest.go).
//
// To change the meaning of a program, raise the format versions of both kinds of certificates, and add a row.
package legacy

import (
	"context"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
)

// A Meaning is a way in which an earlier release interpreted some programs differently.
type Meaning struct {
	// certificate and proof are the last format versions that were written under it.
	certificate, proof int
	// stated, if set, reports whether a file of such a version has the meaning. Otherwise the file does
	// not record that, and the check tries it with and without.
	stated func(File) bool
	// journal and cell are the revisions of a journal's header or of its lines that have ended the meaning.
	journal, cell int
	// rewrite returns the problem under the meaning. Its program is nil if the meaning makes no difference.
	rewrite func(context.Context, Problem) Problem
	// covers completes the warning "the certificate covers".
	covers string
}

// Problem is a program with a failure model.
type Problem struct {
	Program *dedalus.Program
	Spec    failure.Spec
}

// meanings lists all earlier meanings. Those that load the source again come first, because they would undo
// the others.
var meanings = []*Meaning{
	SetQueues,
	{
		certificate: 4, proof: 1, journal: 1,
		rewrite: ofSource((*dedalus.Program).LegacyDefaults),
		covers:  "an earlier model, in which a write can replace a better default of a\nmax or min column",
	},
	Language1,
	{
		certificate: 4, proof: 1, cell: 1,
		stated:  func(File) bool { return true },
		rewrite: weakenFaults,
		covers: "the earlier, weaker failure model, in which a node fails at most once, clocks start\n" +
			"equal, a pause holds back no sent message, and a lost write restores at most one value",
	},
	{
		certificate: 6, proof: 4, cell: 2,
		rewrite: ofRules((*datalog.Program).WithDueTimes),
		covers:  "an earlier model, in which p(…)@k reads the facts and messages that a pause\nholds back in round k",
	},
	{
		certificate: 6, proof: 4, cell: 3,
		rewrite: ofRules((*datalog.Program).WithUnguardedBranches),
		covers:  "an earlier model, in which a ghost rule with an aggregate and `or`\nalso fires during a pause",
	},
	{
		certificate: 6, proof: 4, cell: 3,
		rewrite: ofRules((*datalog.Program).WithMergedCopies),
		covers:  "an earlier model, in which a queue merges equal messages of one sender\neven under async=reliable",
	},
	{
		certificate: 6, proof: 4, cell: 4,
		rewrite: ofRules((*datalog.Program).AsRelease7),
		covers: "an earlier model, in which a pause holds back a ghost rule with a timer,\n" +
			"and `per key` ignores the order between keys",
	},
	{
		certificate: 6, proof: 12, cell: 5,
		rewrite: ofRules(func(p *datalog.Program, _ failure.Spec) *datalog.Program { return p.WithGuardedDivisions() }),
		covers:  "an earlier model, in which a division by zero discards the rule instance",
	},
}

// The meanings that other packages name.
var (
	// SetQueues are the queues of release 0.5.0.
	SetQueues = &Meaning{
		certificate: 5, proof: 2, journal: 2,
		stated:  func(f File) bool { return !f.Inboxes },
		rewrite: ofSource((*dedalus.Program).LegacyQueues),
		covers: "the earlier kind of queue, which merges equal messages of different senders,\n" +
			"mixes the parts of waiting headers, and ignores FIFO order and fairness",
	}
	// Language1 is version 1 of the language.
	Language1 = &Meaning{
		certificate: 1,
		rewrite:     ofSource(func(p *dedalus.Program, _ context.Context) *dedalus.Program { return p.Version1() }),
		covers: "only language version 1, in which never, boot, outage, member and now are\n" +
			"ordinary relations; verify uses that version only with `// molly: language=1`",
	}
	// archivedSpec is not a row, because the identity in a file selects it before all others.
	archivedSpec = &Meaning{}
)

func ofSource(old func(*dedalus.Program, context.Context) *dedalus.Program) func(context.Context, Problem) Problem {
	return func(ctx context.Context, q Problem) Problem { return Problem{old(q.Program, ctx), q.Spec} }
}

func ofRules(old func(*datalog.Program, failure.Spec) *datalog.Program) func(context.Context, Problem) Problem {
	return func(_ context.Context, q Problem) Problem {
		return Problem{q.Program.LegacyRules(old(q.Program.Datalog(), q.Spec)), q.Spec}
	}
}

func weakenFaults(_ context.Context, q Problem) Problem {
	q.Spec.Legacy = true
	if !q.Program.Datalog().Weakened(q.Spec) {
		return Problem{}
	}
	return q
}

// Affects reports whether the meaning differs from today's for a program under a failure model.
func (m *Meaning) Affects(ctx context.Context, p *dedalus.Program, spec failure.Spec) bool {
	return m.rewrite(ctx, Problem{p, spec}).Program != nil
}

// JournalRevision returns the revision that the header of a journal needs for its cells to hold today.
func JournalRevision(ctx context.Context, p *dedalus.Program) (revision int) {
	for _, m := range meanings {
		if m.journal > revision && m.Affects(ctx, p, failure.Spec{}) {
			revision = m.journal
		}
	}
	return revision
}

// CellRevision returns the least revision that a cell of a journal needs to hold today.
func CellRevision(ctx context.Context, p *dedalus.Program, spec failure.Spec) (revision int) {
	for _, m := range meanings {
		if m.cell > revision && m.Affects(ctx, p, spec) {
			revision = m.cell
		}
	}
	return revision
}
