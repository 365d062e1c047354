package debug

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"molly/failure"
	"molly/node/sample/raft"
)

// kafka opens the counterexample of replication/kafka-0.8.
func kafka(t *testing.T) *tab {
	t.Helper()
	return runOfSpec(t, "replication/kafka-0.8", failure.Omit("b", "z", 1), failure.Omit("c", "z", 1), failure.Omit("u", "a", 1),
		failure.Omit("a", "b", 3), failure.Omit("a", "c", 3), failure.CrashAt("a", 4))
}

func TestWhyShowsTheCrash(t *testing.T) {
	p := kafka(t)
	for _, c := range [][2]string{
		{`crash("a", "a", 4)`, "holds: a crashes at 4"},
		{`heartbeat("z", "a")`, "lost to the crash of a at 4"},
		{`stored("b", "x")`, "lost to the crash of a at 4"},
	} {
		p.ask("w", c[0])
		p.Wait("working === 0 && $('detail-title').textContent.includes(`" + c[0] + "`)")
		p.Expect("$('detail-body').innerText.includes(`"+c[1]+"`)", "true")
		p.Expect(`$("detail-body").querySelectorAll("p, summary").length <= 35`, "true")
	}
	p.Picture("why-crash")

	// The panel leaves the history in reach.
	steps := p.Text(`view.path.length`)
	p.click("#back")
	p.click("#forward")
	p.Expect(`view.path.length`, steps)
	p.Wait(`document.querySelector("#space .ring")`)
	p.Picture("after-why")
}

func TestErrorOfADialogLeavesTheViolation(t *testing.T) {
	p := kafka(t)
	violation := p.Text(`$("message").innerText`)
	p.Expect(`$("message").innerText.startsWith("violation: ")`, "true")
	p.ask("w", `stord("b", "x")`)
	p.Wait(`working === 0 && $("ask-error").textContent.includes("did you mean stored?")`)
	p.Picture("why-error")
	p.keys(kb.Escape)
	p.Wait(`!$("ask").open`)
	p.Expect(`$("message").innerText`, violation)
}

func TestReplacingATraceNeedsItsButton(t *testing.T) {
	p := kafka(t)
	file := filepath.Join(t.TempDir(), "path.trace")
	size := func() int64 {
		t.Helper()
		info, err := os.Stat(file)
		if err != nil {
			t.Fatal(err)
		}
		return info.Size()
	}
	p.ask("S", file)
	p.Wait(`working === 0 && $("message").innerText.includes("saved as")`)
	long := size()
	p.click("#first")
	p.ask("S", file)
	p.Wait(`working === 0 && !$("ask-confirm").hidden`)
	p.keys(kb.Enter + kb.Enter)
	p.Wait(`working === 0 && waiting.length === 0`)
	p.Expect(`[$("ask").open, $("ask-confirm").innerText]`, "true,Replace")
	if size() != long {
		t.Fatal("Enter replaced the trace")
	}
	p.Picture("replace")
	p.click("#ask-confirm")
	p.Wait(`!$("ask").open`)
	if size() >= long {
		t.Error("the button did not replace the trace")
	}

	// The consent is for one name.
	p.ask("S", file)
	p.Wait(`working === 0 && !$("ask-confirm").hidden`)
	p.keys("x")
	p.Expect(`$("ask-confirm").hidden`, "true")
}

func TestProcessOlderThanItsFile(t *testing.T) {
	p, edit := greeters(t)
	const state = `{"greeted": True}`
	greet := func(version string) {
		edit(`["helo"]`, `["hello"]`, state, `{"log": list(range(200)), "peer": "b", "version": `+version+`, "done": True}`)
	}
	greet("1")
	p.click("#reload")
	p.click(`#node-0 [data-action="Fire"]`)
	p.Expect(`$("outdated").hidden`, "true")

	greet("22")
	p.click("#back")
	p.click(`#node-0 [data-action="Fire"]`)
	p.Expect(`view.nodes[0].state.version`, "1")
	p.Expect(`/^The processes of a, b are older than .*greeter.py/.test($("outdated").innerText)`, "true")
	p.Picture("outdated")

	p.click("#outdated button")
	p.Expect(`[$("outdated").hidden, view.nodes[0].state.version]`, "true,22")
	p.Expect(`[...document.querySelectorAll("#differs mark")].map(e => e.textContent)`, `"version":1,"version":22`)
	p.Expect(`[...document.querySelectorAll("#differs dd")].every(e => e.scrollHeight <= e.clientHeight)`, "true")
	p.Picture("changed-field")

	// The notice needs no step.
	greet("333")
	p.Wait(`!$("outdated").hidden`)
}

// A process that has exited still has its result on the page.
func TestFailureOlderThanItsFile(t *testing.T) {
	p, edit := greeters(t)
	p.click(`#node-0 [data-action="Fire"]`)
	p.click(`#node-1 [data-action="Fire"]`)
	p.Expect(`[document.querySelectorAll("#nodes .broken").length, $("outdated").hidden]`, "2,true")
	edit(`["helo"]`, `["hello"]`)
	p.Wait(`!$("outdated").hidden && /^The processes of a, b are older than .*greeter.py/.test($("outdated").innerText)`)
	p.Picture("outdated-failure")
	p.click("#outdated button")
	p.Expect(`[document.querySelectorAll("#nodes .broken").length, $("outdated").hidden]`, "0,true")
}

func TestProcessOlderThanAModule(t *testing.T) {
	needPython(t)
	source, err := os.ReadFile("testdata/greeter.py")
	if err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"main.py"}, {"-m", "lib.greeter"}} {
		t.Run(args[0], func(t *testing.T) {
			t.Chdir(t.TempDir())
			write := func(name, text string) {
				if err := errors.Join(os.MkdirAll("lib", 0o777), os.WriteFile(name, []byte(text), 0o666)); err != nil {
					t.Fatal(err)
				}
			}
			write("main.py", "import lib.greeter\n")
			write("lib/greeter.py", string(source))
			p := twoProcesses(t, append([]string{"python3"}, args...)...)
			write("lib/notes.txt", "not code")
			p.Run(`refresh()`)
			p.Wait(`renewing === null`)
			p.Expect(`$("outdated").hidden`, "true")
			write("lib/greeter.py", strings.Replace(string(source), "VERSION = 1", "VERSION = 22", 1))
			p.Wait(`!$("outdated").hidden && /older than lib.greeter.py/.test($("outdated").innerText)`)
			p.Picture("outdated-module")
			p.click("#outdated button")
			p.Wait(`$("outdated").hidden && $("node-0").innerText.includes("runs version 22")`)
		})
	}
}

func TestBreakpointOnAValueThatNeverOccurs(t *testing.T) {
	p := laptop(t, func() string { return page5(t, raft.Options{Nodes: 3}) })
	p.ask("B", `S1.role == "leeder"`)
	p.Wait(`view.breaks.length === 1 && !$("ask").open`)
	p.Expect(`$("message").innerText`, `the breakpoint is set, but so far the value in S1.role == "leeder" has never been "leeder", only "follower"`)
	p.click(`#node-0 [data-action="Fire"]`)
	p.click("#settle")
	p.Expect(`$("message").innerText.endsWith('has never been "leeder" (did you mean "leader"?)')`, "true")
	p.Picture("breakpoint-value")
	p.click("#breaks button")
	p.ask("B", `S1.role == "leader"`)
	p.Wait(`view.breaks[0]?.includes("leader") && !$("ask").open`)
	p.Expect(`$("message").innerText`, "")
}

// Values appear in the order in which they are stored, whatever their script.
func TestRightToLeftText(t *testing.T) {
	p, edit := greeters(t)
	edit(`["helo"]`, `["hello"]`, `{"greeted": True}`, `{"list": ["\u05d0\u05d1", "\u05d2", 1, "\u05d3"], "name": "x\u202eyz"}`)
	p.click("#reload")
	p.click(`#node-0 [data-action="Fire"]`)
	p.click("#inspect")
	p.Wait(`$("detail-body").innerText.includes("after this event")`)
	p.Run(`window.leftOf = (root, letter) => {
		const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT), range = new Range();
		while (!walker.nextNode().data.includes(letter));
		range.setStart(walker.currentNode, walker.currentNode.data.indexOf(letter));
		range.setEnd(walker.currentNode, range.startOffset + 1);
		return range.getBoundingClientRect().left;
	}`)
	for _, root := range []string{`document.querySelector("#node-0 .tree")`, `$("detail-body").lastChild`} {
		p.Expect(`["\u05d0", "\u05d2", "1", "\u05d3"].map(c => leftOf(`+root+`, c)).every((x, i, all) => i === 0 || x > all[i - 1])`, "true")
		p.Expect(root+`.innerText.includes('"x\\u202eyz"')`, "true")
	}
	p.Expect(`document.body.innerText.includes("\u202e")`, "false")
	p.Picture("right-to-left")
}

// A step that cannot be repeated is named by its message, not by an ID.
func TestMessageThatIsNoLongerSent(t *testing.T) {
	p, edit := greeters(t)
	edit(`["helo"]`, `["hello"]`)
	p.click("#reload")
	p.click(`#node-0 [data-action="Fire"]`)
	p.click("#settle")
	edit(`response["messages"]`, "_", `["helo"]`, `["hello"]`)
	p.click("#reload")
	p.Expect(`$("message").innerText`, "cannot replay step 3: the message hello from a to b is not pending")
}

func TestFilterSearchesAllBranches(t *testing.T) {
	p := laptop(t, func() string { return page5(t, raft.Options{Nodes: 3}) })
	p.click(`#node-0 [data-action="Fire"]`)
	p.click(`#node-1 [data-action="Drop"]`)
	dropped := p.Text(`view.current`)
	p.click("#settle")
	p.click("#first")
	p.click(`#node-1 [data-action="Fire"]`)
	p.Do(chromedp.SendKeys("#filter", "drop"))
	p.Expect(`[...document.querySelectorAll(".step")].map(e => e.dataset.state)`, dropped)
	p.click(".step")
	p.Expect(`view.current`, dropped)
}

func TestMisspelledBreakpoint(t *testing.T) {
	p := laptop(t, func() string { return page5(t, raft.Options{Nodes: 3}) })
	p.ask("B", `S1.rol == "leader"`)
	p.Wait(`working === 0 && /"rol" is missing.*role/.test($("ask-error").textContent)`)
	p.Expect(`view.breaks.length`, "0")
	p.keys(kb.Escape)
	p.ask("B", `S1.snapshotted == 1`)
	p.Wait(`view.breaks.length === 1`)
	p.Expect(`$("message").innerText.startsWith("the breakpoint is set, but so far S1.snapshotted exists in no state")`, "true")
}

func TestHangingHandlerShowsTheWait(t *testing.T) {
	p, edit := greeters(t)
	release := filepath.Join(t.TempDir(), "release")
	edit(`["helo"]`, `["hello"]`, "-> str:\n", "-> str:\n    while not __import__('os').path.exists('"+release+"'): __import__('time').sleep(0.01)\n")
	p.click("#reload")
	p.ClickOn(`document.querySelector('#node-0 [data-action="Fire"]')`)
	p.Wait(`$("message").innerText.startsWith("waiting for a response")`)
	if err := os.WriteFile(release, nil, 0o666); err != nil {
		t.Fatal(err)
	}
	p.Wait(`working === 0 && view.nodes[0].state?.greeted`)
	p.Expect(`$("message").innerText`, "")
}
