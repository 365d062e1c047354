package playground

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// A counterexample opens on its diagram beside the verdict's cause. The filters apply to the diagram
// and the tables, and a reload restores the view.
func TestView(t *testing.T) {
	v := open(t, browser(t), site(t, &Program{Main: "delivery/classic.ded"}))
	v.click("#verify")
	v.verified("counterexample")
	words := func(id string) string {
		return strings.Join(strings.Fields(v.Text(`document.getElementById("`+id+`").textContent`)), " ")
	}
	if cause := words("cause"); cause == "" || !strings.Contains(words("verdict"), "Cause "+cause) {
		t.Errorf("the cause %q is not that of the verdict %q", cause, words("verdict"))
	}
	v.Expect(`((d, c) => d.right <= c.left && d.top < 600 && c.top < 600)(
		document.querySelector("#view-diagram svg").getBoundingClientRect(), document.getElementById("cause").getBoundingClientRect())`, "true")
	v.picture("diagram and cause")

	v.Run(`(e => { e.value = 0; e.dispatchEvent(new Event("change")); })(document.getElementById("execution"))`)
	v.Wait(`document.getElementById("caused").hidden`)
	v.slide("time", "3")
	v.Run(`for (const name of ["c", "peer"]) document.querySelector("#filters input[value=" + name + "]").click()`)
	v.click("#tab-lineage")
	v.Wait(`localStorage.getItem("molly playground")?.includes('"verified":true')`)
	for range 2 {
		v.Expect(`location.search`, "?execution=0&tab=lineage&time=3&hide-node=c&hide-relation=peer")
		v.Expect(`[document.getElementById("view-lineage").hidden, document.getElementById("now").textContent]`, "false,3")
		v.Expect(`[...document.querySelectorAll("#view-diagram .message")].every(
			m => m.classList.contains("filtered") === (m.dataset.from === "c" || m.dataset.to === "c"))`, "true")
		v.Expect(`(t => [t.includes("peer"), t.includes('"c", "hello"'), t.includes('"b", "hello"')])(
			document.getElementById("tables").textContent)`, "false,false,true")
		v.Do(chromedp.Reload())
		v.Wait(`document.body.dataset.ready === "yes"`)
	}
	v.click("#new")
	v.Wait(`location.search === ""`)
	v.quiet()
}
