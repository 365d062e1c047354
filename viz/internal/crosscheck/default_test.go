package crosscheck

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/internal/dev/causes"
	"molly/internal/dev/runs"
	"molly/internal/explain/outline"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/internal/explain/wording"
	"molly/viz/internal/figure"
	"molly/viz/scene"
)

// runOf runs a spec with some faults. define is a constant such as "Flaw=0", or "".
func runOf(t *testing.T, source, define string, eot int, faults ...string) *molly.Execution {
	t.Helper()
	file := filepath.Join(t.TempDir(), "spec.ded")
	if err := os.WriteFile(file, []byte(source), 0o666); err != nil {
		t.Fatal(err)
	}
	p, err := molly.Sources{Define: strings.Fields(define)}.Load(t.Context(), file)
	if err != nil {
		t.Fatal(err)
	}
	q, scenario, err := must(p.Question(molly.Options{EOT: &eot, EFF: new(3)})).Replay(faults...)
	if err != nil {
		t.Fatal(err)
	}
	return must(q.Run(t.Context(), scenario))
}

// outlineText returns the text of an outline's figure, after checking it against the run.
func outlineText(t *testing.T, x *molly.Execution) (*causes.Outlined, string) {
	t.Helper()
	o := must(causes.Outline(t.Context(), x, nil, waits.DefaultWork))
	if o == nil {
		t.Fatal("the run has no outline")
	}
	for _, p := range o.Check() {
		t.Errorf("%s: %s", p.Kind, p.Detail)
	}
	return o, visibleText(figure.Outline(o.Outline, column))
}

// The receivers of an offer read its term and its index. Its load only feeds a statistic.
const offers = `
role leader = "l";
role follower = "f", "g";
persistent accepted, load;
entry("l", 7, 1, 30)@1;
entry("l", 7, Second, 40)@2;
const Second = 2;
offer(F, Term, Index, Load)@async :- entry(_L, Term, Index, Load), follower(F);
accepted(F, Term, Index)@next, load(F, Load)@next :- offer(F, Term, Index, Load);
never("gap", F) :- accepted(F, _, 1), now(F, 4), F == "g";`

func TestValuesHaveNamesUnlessNoRuleNeedsThem(t *testing.T) {
	_, text := outlineText(t, runOf(t, offers, "", 5))
	checkText(t, text, "accepted(term 7, index 1)|offer|!offer(") // the box has the values that a rule needs
	page := &wording.Page{Width: 118}
	outline.Of(tell(t, runOf(t, offers, "", 5))).Write(page)
	checkText(t, strings.ReplaceAll(page.String(), "\u00a0", " "), "offer(term 7, index 1)|!offer(term 7, index 1, load")

	// Without their loads, these two offers would look the same.
	s := tell(t, runOf(t, offers, "Second=1", 5))
	steps := slices.DeleteFunc(s.All(), func(step *story.Step) bool { return step.Kind != story.Message })
	words := wording.Labeler{Story: s}
	words.Project(steps)
	checkText(t, strings.Join(words.Lines(steps), "\n"), "load\u00a030|load\u00a040")
}

func TestAKeyIsCompleteOrAbsent(t *testing.T) {
	_, x := bugNamed("rejoin").replay(t, "bug")
	s, short := tell(t, x), column
	short.Height = 120 * millimetre
	checkText(t, visibleText(figure.Chart(s, short)),
		"append(1,0)|append(session,prev)|accepted(session,I)|refused(session,prev)")
	short.NoLegend = true
	checkText(t, visibleText(figure.Chart(s, short)), "append(session 1, prev 0)|!append(session,prev)")
}

func TestAKeyHasOnlyTheNotationOfItsChart(t *testing.T) {
	x := runOf(t, `// molly: nodes=a crashes=0
		persistent vote(Node, SlotOfTheVote, BallotOfTheVote) key(Node, SlotOfTheVote);
		first("a")@1; second("a")@2; third("a")@3;
		vote(N, 1, 7)@next :- first(N);
		vote(N, 2, 8)@next :- second(N);
		vote(N, 3, 9)@next :- third(N);
		persistent done;
		done(N)@next :- vote(N, 1, _), vote(N, 2, _), vote(N, 3, _);
		never("done") :- done(_);`, "", 5)
	small := column
	small.Width, small.Height = 50*millimetre, 10*millimetre
	checkText(t, visibleText(figure.Chart(tell(t, x), small)),
		"vote(1): 7|vote(slot_of_the_vote): ballot_of_the_vote|!vote(slot_of_the_vote,")
}

func TestEachArrowOfABroadcastBeginsAtItsSender(t *testing.T) {
	chart := figure.Chart(tell(t, runOf(t, offers, "", 5)), column)
	var levels []float64
	for _, it := range chart.Items {
		if it.Edge != nil && slices.Contains(it.Data, scene.Attribute{Name: "sent", Value: "1"}) {
			levels = append(levels, it.Edge.Route.Steps[0].To.Y)
		}
	}
	if len(levels) != 2 || levels[0] == levels[1] {
		t.Errorf("the arrows to f and g are at %v, want two different levels", levels)
	}
}

func TestEveryVoteOfAQuorumHasAnEdge(t *testing.T) {
	const election = `
	role candidate = "c";
	role voter = "a", "b";
	persistent leads;
	ask(V, C)@async :- boot(C), candidate(C), voter(V);
	vote(C, V)@async :- ask(V, C);
	fresh(C, V)@next :- vote(C, V);
	leads(C)@next :- fresh(C, _);
	never(C) :- leads(C), voter(C);`
	x := runOf(t, election, "", 6)
	goal := runs.Pattern(t, x.Run, "leads c", 6)
	s := must(causes.Reach(t.Context(), x.Run, goal)).Story
	s.Apply(story.Edit{Mark: []story.Selector{{Node: "a", Relation: "vote"}}}) // so the voters share no box
	lineage := figure.Lineage(s, column)
	checkText(t, visibleText(lineage), "any 1 of 2")
	for _, box := range lineage.Items {
		leadsOn := func(it scene.Item) bool { return it.Edge != nil && it.Edge.To == box.Node.ID }
		if box.Class == "step" && !slices.ContainsFunc(lineage.Items, leadsOn) {
			t.Errorf("the box %q leads nowhere", box.Node.Label)
		}
	}
}

// A worker fetches jobs forever, but announces itself only once.
const enrolment = `
role worker = "w";
role queue = "q", "r";
persistent home, enrolled, busy;
home(W, choose<Q>)@next :- boot(W), worker(W), queue(Q);
hello(Q, W)@async :- boot(W), worker(W), queue(Q);
enrolled(Q, W)@next :- hello(Q, W);
polls(W) :- worker(W), notin busy(W) every 3;
fetch(Q, W)@async :- polls(W), home(W, Q);
busy(W)@async :- fetch(Q, W), enrolled(Q, W);
pre(W) :- worker(W);
post(W) :- busy(W);`

func TestAStuckRunIsDrawn(t *testing.T) {
	o, text := outlineText(t, runOf(t, enrolment, "", 15, "omit=w:r:1", `input=w chooses home("w", "r")@1`))
	checkText(t, text, "hello|forever: every 3 rounds|fetch|needs enrolled(w)")
	checkText(t, text, "!rerun|!Repeats|!Lost:|!Inputs:")
	onlyQ := strings.Replace(enrolment, "fetch(Q, W), enrolled(Q, W)", `fetch("q", W)`, 1)
	_, text = outlineText(t, runOf(t, onlyQ, "", 15, `input=w chooses home("w", "r")@1`))
	checkText(t, text, "after choice of home(r)")

	isArrow := func(it scene.Item) bool { return it.Edge != nil }
	isWait := func(it scene.Item) bool { return it.Class == "remark" }
	for problem, removed := range map[string]func(scene.Item) bool{"undrawn loop": isArrow, "wrong waits": isWait} {
		broken := *o
		broken.Figure = new(*o.Figure)
		broken.Figure.Items = slices.DeleteFunc(slices.Clone(o.Figure.Items), removed)
		if !slices.ContainsFunc(broken.Check(), func(p causes.Problem) bool { return p.Kind == problem }) {
			t.Errorf("the check does not report %q", problem)
		}
	}
}

// Two caches hand an evicted key back and forth, next to a counter that does not matter.
const echo = `
role cache = "a", "b";
persistent holds(N, K), ticks(N, C) key(N) default 0 at cache;
holds("a", "old")@1;
holds(*, "hot")@1;
due(N) :- cache(N) every 2;
ticks(N, C + 1)@next :- due(N), ticks(N, C), C < 1000;
spill(M, "old")@async :- due(N), holds(N, "old"), cache(M), M != N;
delete holds(N, "old")@next :- due(N);
holds(N, K)@next :- spill(N, K);
pre(N) :- cache(N);
post(N) :- cache(N), notin holds(N, "old");`

func TestAnOscillationHasAnOutline(t *testing.T) {
	o, text := outlineText(t, runOf(t, echo, "", 41))
	checkText(t, text, "loop: every 4 rounds|−holds(old)|spill(old)|!hot|!ticks")
	if len(o.Milestones) > 8 {
		t.Errorf("the outline has %d milestones, want one turn of the loop", len(o.Milestones))
	}
}

// A mirror confirms a file that it does not copy.
const mirror = `
role origin = "o";
role mirror = "m";
const Flaw = 1;
persistent copy, excluded, confirmed;
excluded("m", "iso")@1;
upload("o", "iso")@1;
file(M, O, F)@async :- upload(O, F), mirror(M);
copy(M, F)@next :- file(M, _, F), notin excluded(M, F);
done(O, F)@async :- file(M, O, F), GUARD;
confirmed(O, F)@next :- done(O, F);
never("no copy", M) :- confirmed(_, F), mirror(M), notin copy(M, F);`

func TestAGuardOnConfigurationExplainsAMissingTuple(t *testing.T) {
	s := tell(t, runOf(t, strings.Replace(mirror, "GUARD", "Flaw == 1", 1), "", 5))
	checkText(t, visibleText(figure.Chart(s, column)), "no copy(iso): has excluded(iso)")
}

func TestTheNoteOfAFixOmitsItsSwitch(t *testing.T) {
	for guard, want := range map[string]string{
		"Flaw == 1":                 "the fix skips this",
		"(Flaw == 1 or copy(M, F))": "the fix: no done(iso)\u00a0→\u00a0o: needs copy(iso)",
	} {
		source := strings.Replace(mirror, "GUARD", guard, 1)
		s := tell(t, runOf(t, source, "", 5))
		s.Against(t.Context(), runOf(t, source, "Flaw=0", 5).Run)
		if got := (wording.Labeler{Story: s}).Instead(); got != want {
			t.Errorf("with the guard %s, the note is %q, want %q", guard, got, want)
		}
	}
}
