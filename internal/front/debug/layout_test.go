package debug

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"molly/node/sample/raft"
	"molly/node/session"
)

// layoutProblems measures the rendered page.
const layoutProblems = `(() => {
  const all = (q) => [...document.querySelectorAll(q)], box = (e) => e.getBoundingClientRect();
  const problems = [], labels = all("#space .label"), lanes = all(".lane").map((l) => l.y1.baseVal.value);
  labels.forEach((e, i) => labels.slice(0, i).forEach((f) => {
    const a = box(e), b = box(f);
    if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
      problems.push(e.textContent + " overlaps " + f.textContent);
  }));
  for (const path of all(".msg")) {
    const k = path.parentNode.dataset.event, step = diagram.marks[k].step;
    const from = path.getPointAtLength(0), to = path.getPointAtLength(path.getTotalLength());
    if (Math.abs(from.y - lanes[step.from]) > 1 || Math.abs(to.y - lanes[step.node]) > 1 || to.x <= from.x)
      problems.push("misplaced: " + step.text);
    if (all('[data-event="' + k + '"] .label')[0]?.textContent !== step.type)
      problems.push("unlabelled: " + step.text);
  }
  for (const e of all("html, .node, .items, .item, .name, .what, .bar, .acts"))
    if (e.scrollWidth > e.clientWidth + 1) problems.push("cut off: " + e.textContent);
  const area = box($("diagram"));
  if (area.width < 900 || area.height < 400) problems.push("the diagram is small");
  return problems.join("; ");
})()`

func TestReadablePage(t *testing.T) {
	ctx := browser(t)
	p := visit(t, ctx, page5(t, raft.Options{Nodes: 5}))
	click := func(selector, then string) {
		t.Helper()
		p.Do(chromedp.Click(selector))
		p.Wait("working === 0 && " + then)
	}
	click(`#node-0 [data-action="Fire"]`, `view.current === 6`)
	click(`#node-1 [data-action="Duplicate"]`, `view.path.at(-1).kind === "duplicate"`)
	click(`#node-2 [data-action="Drop"]`, `view.path.at(-1).kind === "drop"`)
	click(`#node-3 [data-action="Deliver"]`, `view.path.at(-1).kind === "deliver"`)
	p.Expect(`document.querySelectorAll(".flight .msg").length`, "4")
	// The copy starts at the original send.
	p.Expect(`new Set(diagram.marks.filter(m => m.sent && m.step.from === 0).map(m => m.sent)).size`, "1")
	p.Expect(layoutProblems, "")

	click("#back", `view.current === 8`)
	p.Expect(`document.querySelector(".ahead .what").firstChild.textContent`, "S4: RequestVote from S1")
	click(`#node-4 [data-action="Drop"]`, `view.current === 10`)
	click(".step.other", `view.current === 9`)
	click("#first", `view.current === 5`)
	click("#forward", `view.current === 6`)
	click("#last", `view.current === 9`)

	const large = "9007199254740993" // 2^53 + 1
	click(`#node-4 li:not(.timer) [data-action="Inspect"]`, `!$("detail").hidden && view.current === 9`)
	p.dialog("e")
	p.Do(chromedp.SetValue("#ask-text", `{"Term": `+large+`}`))
	click("#ask-ok", `view.path.at(-1).kind === "change"`)
	click(`#node-4 [data-action="Deliver"]`, `$("node-4").textContent.includes("term: `+large+`")`)
	p.Wait(`$("detail-body").textContent.includes("` + large + `")`)
	p.keys(kb.Escape + "/drop S3")
	p.Expect(`[...document.querySelectorAll(".step")].map(e => e.dataset.state)`, "8")

	p.Text(`post("random", { steps: 40 })`)
	p.Wait(`view.path.length > 40`)
	p.Expect(layoutProblems, "")

	x, err := session.New(raft.System(raft.Options{Nodes: 3}))
	if err != nil {
		t.Fatal(err)
	}
	p.Do(chromedp.Navigate(serve(t, x, Options{Recorded: true})), chromedp.WaitVisible(".node"))
	p.keys("c" + kb.Enter + "b")
	p.Wait(`view.current === 2 && view.states.length === 4`)
	p.Expect(`[...document.querySelectorAll("#nodes button")].filter(b => b.offsetWidth).map(b => b.textContent)`,
		"Inspect,Inspect")
}

func TestStepSummaries(t *testing.T) {
	before := json.RawMessage(`{"time":1,"holds":{"log":[["a",1]]}}`)
	after := json.RawMessage(`{"time":2,
		"holds":{"log":[["a",1],["a",9007199254740993]],"done":[["a"]],"age":[["a",2]],"done.stored":[["a"]]},
		"next": {"log":[["a",1],["a",9007199254740993]],"done.stored":[["a"]],"age":[["a",3]]}}`)
	if got := gained(before, after); !slices.Equal(got, []string{"done", "log(9007199254740993)"}) {
		t.Errorf("gained %q", got)
	}
	if got := clock(after); got != "2" {
		t.Errorf("clock %q", got)
	}
	for body, want := range map[string]string{
		`{"src":"n0","dest":"n1","body":{"v":1}}`: `{"v":1}`,
		`{"body":1}`: `{"body":1}`,
	} {
		if got := summarize(json.RawMessage(body)); got != want {
			t.Errorf("summarize(%s) = %s", body, got)
		}
	}
}

// On a phone, every panel has the full width, and the inspector does not permanently cover a control.
func TestPhoneLayout(t *testing.T) {
	p := visit(t, browser(t), page5(t, raft.Options{Nodes: 3}))
	p.Do(chromedp.EmulateViewport(390, 844))
	const problems = `[...document.querySelectorAll("button, input, #figure, #history, #detail, .node, dialog")].flatMap((e) => {
		const box = e.getBoundingClientRect();
		const narrow = e.matches("section") && box.width < 370;
		return box.width > 0 && (box.left < 0 || box.right > 390 || narrow) ? [e.id || e.textContent] : [];
	}).concat(document.documentElement.scrollWidth > 390 ? ["page"] : []).join()`
	click := func(selector, then string) {
		t.Helper()
		p.Do(chromedp.Click(selector))
		p.Wait("working === 0 && " + then)
		p.Expect(problems, "")
	}
	click(`#node-0 [data-action="Fire"]`, `view.path.at(-1).kind === "fire"`)
	click(`#node-1 [data-action="Deliver"]`, `view.path.at(-1).kind === "deliver"`)
	p.Run(`scrollTo(0, 0)`)
	p.Picture("phone")
	p.Expect(`$("diagram").clientHeight > 200 && document.querySelectorAll("#space .msg").length > 1`, "true")
	click(`#node-2 li:not(.timer) [data-action="Inspect"]`, `!$("detail").hidden`)
	p.Run(`scrollTo(0, document.body.scrollHeight)`)
	p.Expect(`$("history").getBoundingClientRect().bottom <= $("detail").getBoundingClientRect().top + 1`, "true")
	p.Picture("phone inspector")
	click("#detail-close", `$("detail").hidden`)
	click("#back", `view.path.at(-1).kind === "fire"`)
	p.dialog("m")
	p.Expect(problems, "")
}
