package main

import (
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
)

// A comparison that is too wide opens on the counterexample, and a diagram that is too tall keeps the
// names of its nodes in view.
func TestReportKeepsSubjectInView(t *testing.T) {
	ctx := browser(t)
	v := open(t, ctx, filepath.Join(writeReport(t, "commit/3pc", "--limit", "12"), "index.html"))
	v.drawn("diagram")
	v.Expect(`(names => names.length > 2 && new Set(names).size === names.length)(
		[...document.querySelectorAll("#executions button")].map(b => b.textContent.replace(/^#\d+: /, "")))`, "true")

	v.Do(chromedp.EmulateViewport(1280, 500))
	v.Run(`[...document.querySelectorAll("#tabs button")].find(b => b.textContent === "difference").click()`)
	v.drawn("difference")
	const inFrame = `(e => (box => box.left >= 0 && box.right <= document.getElementById("frame").getBoundingClientRect().right &&
		box.left >= document.getElementById("frame").getBoundingClientRect().left)(e.getBoundingClientRect()))`
	const labels = `[...document.querySelectorAll("#image g.node")]`
	v.Expect(labels+`.map`+inFrame+`.slice(4, 5).join()`, "true")
	v.Expect(inFrame+`(`+labels+`[0])`, "false")

	v.Run(`document.getElementById("frame").scrollTop = 200`)
	v.Wait(`document.querySelectorAll("#names span").length === 8`)
	v.Expect(`[...document.querySelectorAll("#names span")].every((name, i) => {
		const own = `+labels+`[i], a = name.getBoundingClientRect(), b = own.getBoundingClientRect();
		const top = document.getElementById("frame").getBoundingClientRect().top;
		return name.textContent === own.dataset.node && Math.abs(a.left + a.right - b.left - b.right) < 4 && a.top >= top && a.top < top + 10;
	})`, "true")
	v.picture("pinned names")
	v.Run(`document.getElementById("frame").scrollTop = 0`)
	v.Wait(`document.querySelectorAll("#names span").length === 0`)
}
