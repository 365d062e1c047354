package debug

import (
	"testing"

	"molly/internal/code/live"
	"molly/internal/output/liveview"
	"molly/node/sample/raft"
	"molly/node/session"
)

func TestHistoryTree(t *testing.T) {
	p := visit(t, browser(t), page5(t, raft.Options{Nodes: 5}))
	post := func(request string) {
		t.Helper()
		p.Text("post(" + request + ")")
		p.Wait("working === 0")
	}
	// The first two partitions begin with the same cut.
	post(`"partition", { group: ["S1"] }`)
	p.keys("b")
	p.Wait("working === 0 && view.current === 5")
	post(`"partition", { group: ["S2"] }`)
	fork := p.Text("view.current")
	post(`"partition", { group: ["S3"] }`)
	post(`"travel", { state: ` + fork + ` }`)
	post(`"heal"`)
	post(`"travel", { state: 5 }`)
	post(`"partition", { groups: [["S1"], ["S2"], ["S3", "S4"]] }`)
	const rows = `[...document.querySelectorAll(".step")].slice(6).map((e) =>
		e.querySelector("circle").cx.baseVal.value + " " + e.querySelector(".what").textContent).join("; ")`
	p.Expect(rows, "22 partition S2 | S1 S3 S4 S5; 36 heal 8 links; 22 partition S3 | S1 S4 S5; "+
		"22 partition S1 | S2 | S3 S4; 8 partition S1 | S2 S3 S4 S5")
	p.Expect(`[...document.querySelectorAll(".cut .label")].map((e) => e.textContent)`,
		"partition S1 | S2 | S3 S4")
	p.Expect(`describeLinks({ state: { kind: "cut" }, links: [["a", "b"], ["a", "c"]] })`, "cut 2 links")

	post(`"random", { steps: 20 }`)
	post(`"travel", { state: 13 }`)
	p.Expect(`$("tree").textContent.includes("… 19 steps")`, "true")

	for range 8 {
		post(`"do", { kind: "fire", item: view.nodes[1].items.find((item) => item.timer).id }`)
	}
	const inbox = `document.querySelector("#node-2 .overflow").textContent`
	p.Expect(`/^[1-7] more messages?$/.test(`+inbox+`)`, "true")
	p.Expect(`document.querySelector("#node-1 .overflow").textContent`, "")
	p.Expect(layoutProblems, "")
	p.Picture("tree")
	p.Run(`document.querySelector("#node-2 .items").scrollTop = 1000`)
	p.Wait(inbox + `.endsWith("1 more timer")`)
	p.Expect(`json([{ a: "x".repeat(40) }, {}], undefined, "", "log").firstChild.textContent`, "log: 2 items")
}

func TestLiveTraceOpensAtItsWitness(t *testing.T) {
	ctx := browser(t)
	recording := &live.Trace{
		Config: live.Config{Workload: "lin-kv", Nodes: 2},
		Inputs: []live.Input{{ID: 1}, {ID: 2}, {ID: 3}},
		Events: []live.Event{
			{Kind: live.Ready},
			{Kind: live.Invoke, Node: "n0", Input: 1, Text: "write 1 7000010"},
			{Kind: live.Complete, Node: "n0", Input: 1, Ref: 1, Text: "ok"},
			{Kind: live.Invoke, Node: "n1", Input: 2, Text: "read 1"},
			{Kind: live.Complete, Node: "n1", Input: 2, Ref: 3, Text: "ok", Body: []byte("null")},
			{Kind: live.Invoke, Node: "n0", Input: 3, Text: "read 2"},
		},
		Violation: &live.Violation{Kind: "nonlinearizable", Text: "stale read", Witnesses: []int{1, 3}},
	}
	system, steps, err := liveview.Playback(recording)
	if err != nil {
		t.Fatal(err)
	}
	options := Options{Recorded: true}
	options.Witnesses, options.Related = liveview.Steps(recording)
	server := New(session.NewEmpty(system), options)
	if err := server.Open(steps); err != nil {
		t.Fatal(err)
	}
	p := visit(t, ctx, listen(t, server))
	p.Expect(`view.path.at(-1).type + ", " + $("message").textContent`, "read 1, violation: stale read")
	p.Expect(`document.querySelectorAll(".step.witness, rect.witness").length`, "4")
	p.Expect(`(() => {
		const [write, read] = [...document.querySelectorAll(".command")].map((e) => e.getBoundingClientRect());
		return write.right <= read.left;
	})()`, "true")
}
