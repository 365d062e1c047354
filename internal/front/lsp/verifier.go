package lsp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"molly"
	"molly/dedalus/datalog"
	"molly/hazard/solver"
	"molly/internal/base/memlimit"
	"molly/internal/base/numeral"
	"molly/internal/decide/claim"
	"molly/internal/front/verification"
	"molly/verify"
	"molly/verify/expect"
)

const (
	// debounce is how long the documents must stay unchanged before verification starts.
	debounce = 250 * time.Millisecond
	// verifyTimeout limits each background verification.
	verifyTimeout = 30 * time.Second
	// previewDelay is how long a verification runs before its code lens shows a preliminary result.
	previewDelay = 500 * time.Millisecond
)

// verifier checks the directives and expectations of the open documents in the background, one at a
// time, and then runs the lints that need evaluation. Results are keyed by program and failure
// model, so an edit that changes neither does not verify again.
type verifier struct {
	server *Server
	woken  wakeup

	guard   sync.Mutex
	latest  *snapshot
	results map[string]string           // code lens titles, by job key
	preview struct{ key, title string } // of the running job; empty if there is none

	histories map[string]*verification.History // by document; the running job needs no lock
}

func newVerifier(s *Server) *verifier {
	return &verifier{
		server: s, woken: make(wakeup, 1),
		results: map[string]string{}, histories: map[string]*verification.History{},
	}
}

// consider schedules the jobs of n, replacing those of earlier snapshots.
func (v *verifier) consider(n *snapshot) {
	v.guard.Lock()
	v.latest = n
	v.guard.Unlock()
	v.woken.signal()
}

// stop drops all pending jobs.
func (v *verifier) stop() { v.consider(newSnapshot(v.server.folders, nil)) }

// title returns the code lens title of a job.
func (v *verifier) title(key string) string {
	const running = "verifying …"
	v.guard.Lock()
	defer v.guard.Unlock()
	if _, done := v.results[key]; !done && v.preview.key == key {
		return running + " (" + v.preview.title + ")"
	}
	return cmp.Or(v.results[key], running)
}

// verifyDirective returns the code lens title for the directive of a document. If the search is slow, the lens
// meanwhile shows what the evidence for an earlier version implies.
func (v *verifier) verifyDirective(ctx context.Context, key, path string, p *molly.Program) (string, error) {
	if v.histories[path] == nil {
		v.histories[path] = &verification.History{}
	}
	history, options, start := v.histories[path], molly.Options{Solver: solver.CDCL}, time.Now()
	if result := history.Begin(ctx, p, options); result != "" {
		timer := time.AfterFunc(previewDelay-time.Since(start), func() { v.show(key, result) })
		defer timer.Stop()
	}
	how := forVerdict
	how.AnyWitnesses = true
	q, err := p.Choose(ctx, options, how)
	if err != nil {
		return "", err
	}
	verdict, err := q.Verify(ctx, verification.Default())
	if refuted := verdict != nil && len(verdict.Findings) > 0; err != nil && !refuted {
		return "", err
	}
	history.End(ctx, q, verdict)
	if q.Choice.WholeProof() != nil && verdict.Grade() == verify.GradePass {
		return "✓ " + q.Choice.Claim().Short(), nil
	}
	return titleOf(q.Datalog(), verdict), nil
}

// show publishes the preliminary result of a job.
func (v *verifier) show(key, title string) {
	v.guard.Lock()
	v.preview.key, v.preview.title = key, title
	v.guard.Unlock()
	v.refresh()
}

// run verifies until the session ends.
func (v *verifier) run() {
	for v.awaitChange() {
		for {
			j, ok := v.next()
			if !ok {
				break
			}
			if !v.verify(j) {
				return
			}
		}
	}
}

// awaitChange waits for a change and then for the debounce interval. It returns false if the
// session ends.
func (v *verifier) awaitChange() bool {
	select {
	case <-v.server.ctx.Done():
		return false
	case <-v.woken:
		return v.awaitQuiet()
	}
}

// awaitQuiet waits until nothing has changed for the debounce interval. It returns false if the
// session ends.
func (v *verifier) awaitQuiet() bool {
	for {
		select {
		case <-v.server.ctx.Done():
			return false
		case <-v.woken:
		case <-time.After(debounce):
			return true
		}
	}
}

// jobs returns the jobs of the latest snapshot.
func (v *verifier) jobs() []job {
	v.guard.Lock()
	n := v.latest
	v.guard.Unlock()
	var list []job
	for _, path := range sortedKeys(n.docs) {
		list = append(list, n.jobsOf(v.server, path)...)
	}
	return list
}

// next returns the first unfinished job. It drops the results of obsolete jobs and the histories of
// closed documents.
func (v *verifier) next() (job, bool) {
	jobs := v.jobs()
	v.guard.Lock()
	defer v.guard.Unlock()
	maps.DeleteFunc(v.results, func(key string, _ string) bool {
		return !slices.ContainsFunc(jobs, func(j job) bool { return j.key == key })
	})
	// A document with a syntax error has no jobs, but its next version needs the history.
	maps.DeleteFunc(v.histories, func(path string, _ *verification.History) bool {
		return v.latest.docs[path] == nil
	})
	v.preview.key, v.preview.title = "", ""
	for _, j := range jobs {
		if _, done := v.results[j.key]; !done && (j.done == nil || !j.done()) {
			return j, true
		}
	}
	return job{}, false
}

// verify runs a job, cancelling it if an edit makes it obsolete. It returns false if the session
// ends.
func (v *verifier) verify(j job) bool {
	ctx, cancel := context.WithTimeoutCause(v.server.ctx, v.server.verifyTimeout, errVerifyTimeout)
	defer cancel()
	ctx, stop := memlimit.Watch(ctx, v.server.options.Memory)
	defer stop()
	done := make(chan string, 1)
	go func() {
		defer close(done)
		defer v.server.recovered("verifying "+j.name, nil)
		done <- j.answer(ctx)
	}()
	for {
		select {
		case title := <-done:
			if v.server.ctx.Err() != nil {
				return false
			}
			if j.done != nil {
				return true
			}
			v.guard.Lock()
			v.results[j.key] = cmp.Or(title, "internal error: see the log") // empty after a panic
			v.guard.Unlock()
			v.refresh()
			return true
		case <-v.woken:
			if !v.awaitQuiet() {
				cancel()
				<-done
				return false
			}
			if !slices.ContainsFunc(v.jobs(), j.same) {
				cancel()
				<-done
				return true
			}
		}
	}
}

var errVerifyTimeout = errors.New("timed out after " + verifyTimeout.String())

// refresh asks the client to request code lenses again.
func (v *verifier) refresh() {
	if v.server.client.Workspace.CodeLens.RefreshSupport {
		v.server.ask("workspace/codeLens/refresh", nil)
	}
}

// job verifies one directive or expectation, or lints a program. A lint job has line 0 and stores
// its result in the program.
type job struct {
	key     string
	line    int // starts at 1
	name    string
	ask     func(context.Context) (string, error)
	program *program // the program to lint
	done    func() bool
}

// same reports whether two jobs do the same work.
func (j job) same(other job) bool { return j.key == other.key && j.program == other.program }

// answer runs the job and returns its code lens title, which may describe an error.
func (j job) answer(ctx context.Context) string {
	title, err := j.ask(ctx)
	switch {
	case err == nil:
		return title
	case context.Cause(ctx) == errVerifyTimeout:
		return "no verdict yet: " + errVerifyTimeout.Error() + " (click to verify without a time limit)"
	}
	return "no verdict: " + firstLine(err.Error())
}

// jobsOf returns the jobs for a document's directive and expectations, followed by its lint job. A
// program with errors has none.
func (n *snapshot) jobsOf(s *Server, path string) []job {
	if o := n.outline(path); o == nil || !o.program {
		return nil
	}
	if s.copies.contains(path) { // its proofs would delay the verdicts of the user's own files
		return nil
	}
	p := n.program(s.ctx, path)
	if p.loaded == nil {
		return nil
	}
	var list []job
	// The title of a doubt has its line, and a lint:ignore comment can change the verdict.
	var text strings.Builder
	text.WriteString(p.canonical() + verify.DoubtsIn(p.loaded.Program, p.loaded.Warnings).Describe())
	for _, comment := range p.loaded.Ignores() {
		text.WriteString(fmt.Sprint("\x00", comment.Pos, comment.Code, comment.Whole))
	}
	if at := p.loaded.Settings().Pos; at.IsValid() {
		list = append(list, job{key: text.String(), line: at.Line, name: path, ask: func(ctx context.Context) (string, error) {
			return s.verdicts.verifyDirective(ctx, text.String(), path, p.loaded)
		}})
	}
	for _, e := range p.expected {
		list = append(list, job{key: text.String() + "\x00" + e.String() + "\x00" + strings.Join(e.Nodes, ","), line: e.Pos.Line, name: e.Place(),
			ask: func(ctx context.Context) (string, error) {
				return checkExpectation(ctx, p.loaded, e)
			}})
	}
	return append(list, job{key: "lint", name: path, program: p, done: func() bool { return p.linted.Load() != nil },
		ask: func(ctx context.Context) (string, error) {
			found, err := p.loaded.Lint(ctx)
			if !errors.Is(context.Cause(ctx), context.Canceled) { // partial results after a timeout are still valid
				p.linted.Store(&found)
				s.publish.woken.signal()
			}
			return "", err
		}})
}

// canonical returns the program's text without layout and comments.
func (p *program) canonical() string {
	p.written.Do(func() { p.text = p.loaded.Program.String() })
	return p.text
}

// titleOf summarizes a verdict in one line.
func titleOf(p *datalog.Program, v *molly.Verdict) string {
	switch unchecked := v.PropertiesWith(verify.StatusVacuous, verify.StatusUnreached); {
	case v.Kind == verify.Counterexample && len(v.Findings[0].Scenario) == 0:
		return "✗ counterexample without any fault"
	case v.Kind == verify.Counterexample:
		return "✗ counterexample: " + expect.Written(v.Findings[0].Scenario)
	case v.Doubts.Mistake() != nil:
		mistake := *v.Doubts.Mistake()
		mistake.Pos.File = filepath.Base(mistake.Pos.File) // a lens has no room for a path
		return "inconclusive: " + mistake.Reason()
	case len(v.Trivial) > 0:
		return "vacuous: " + v.Trivial[0].Reason.Text
	case v.Kind == verify.Certified && v.Vacuous:
		return "vacuous: the precondition never holds under " + v.Spec.String()
	case v.Kind == verify.Certified && len(unchecked) > 0:
		return unchecked[0].Describe()
	case v.Kind == verify.Certified && v.OnlyClaims:
		return "claims reached; " + verify.NoInvariant
	case v.Unproved && v.UnderItsBounds().Grade().Passes():
		return "inconclusive: no proof; no violation under " + v.Spec.String()
	case v.Inconclusive() != "":
		return "inconclusive: " + v.Inconclusive()
	case v.Grade().Passes():
		title := "✓ " + claim.Certified(p, verify.Options{Spec: v.Spec, Nodes: v.Nodes}, claim.Part{}).Short()
		if v.Scenarios != nil {
			title += ": " + numeral.CountBig(v.Scenarios, "scenario")
		}
		return title
	}
	return "inconclusive: " + v.Reason
}
