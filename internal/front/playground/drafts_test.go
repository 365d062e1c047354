package playground

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

const draftOptions = `[...document.getElementById("drafts").children]`

// pick selects the example or draft whose option contains a text.
func (v *visit) pick(text string) {
	v.Helper()
	v.Run(fmt.Sprintf(`(e => {
		e.value = [...e.options].find(o => o.textContent.includes(%s)).value;
		e.dispatchEvent(new Event("change"));
	})(document.getElementById("examples"))`, quoted(text)))
}

// hasDrafts waits until the page lists exactly the drafts with these first lines, sorted.
func (v *visit) hasDrafts(titles string) {
	v.Helper()
	v.Wait(draftOptions + `.map(o => o.textContent.split(": ").at(-1)).sort().join() === ` + quoted(titles))
}

func (v *visit) reload() {
	v.Helper()
	v.Do(chromedp.Reload())
	v.Wait(`document.body.dataset.ready === "yes"`)
}

func TestDraftsAreNeverLost(t *testing.T) {
	v := open(t, browser(t), site(t, nil))

	// The example is picked before the delayed save.
	v.write("", "// first\n")
	v.pick("delivery/retry")
	v.Wait(area + `?.value.includes("@async")`)
	v.reload()
	v.hasDrafts("first")
	v.write("", "// second\n")
	v.pick(": first")
	v.Wait(area + `.value === "// first\n"`)
	v.hasDrafts("first,second")

	// Another tab, which has its own Drafts, edits the same draft.
	v.Run(`(other => {
		const draft = other.list().find(d => d.files[d.main] === "// first\n");
		other.begin(draft);
		other.save({...draft, files: {[draft.main]: "// there\n"}});
	})(new Drafts())`)
	v.write("", "// here\n")
	v.hasDrafts("here,second,there")

	v.click("#discard")
	v.hasDrafts("second,there")
	v.click("#said button")
	v.Wait(area + `?.value === "// here\n"`)
	v.hasDrafts("here,second,there")

	// An earlier release stored a single program. This one comes from a page with a different initial
	// program.
	v.Run(`addEventListener("pagehide", () => // after the page's own save
		localStorage.setItem("molly playground", JSON.stringify({main: "old.ded", files: {"old.ded": "// old"}, first: "x"})))`)
	v.reload()
	v.hasDrafts("here,old,second,there")

	v.Run(`Storage.prototype.setItem = () => { throw new Error("full"); }`)
	v.write("", "// too much\n")
	v.Wait(`document.getElementById("said").textContent.includes("cannot store this draft")`)
	v.quiet()
}

func TestPhone(t *testing.T) {
	ctx, address := browser(t), site(t, nil)
	v := open(t, ctx, address)
	v.Do(chromedp.EmulateViewport(390, 844))
	v.write("// Best-effort", "// "+strings.Repeat("a long line ", 20)+strings.Repeat("x", 60))
	v.Run(`document.activeElement.blur()`)
	const clipped = `[...document.querySelectorAll(".editor, .code textarea, #results pre")].filter(e =>
		e.scrollWidth > e.clientWidth + 1 || e.matches("textarea") && e.scrollHeight > e.clientHeight + 1).map(e => e.id || e.tagName).join()`
	v.Expect(clipped, "")
	v.Wait(`(lines => [...document.querySelector(".gutter").children].every((number, i) =>
		Math.abs(number.getBoundingClientRect().top - lines[i].getBoundingClientRect().top) < 2))(document.querySelector(".code pre").children)`)
	v.Expect(`document.getElementById("verify").getBoundingClientRect().bottom <= innerHeight`, "true")
	v.picture("phone editor")

	v.click("#verify")
	v.verified("counterexample")
	v.Expect(`(box => box.top >= document.getElementById("bar").getBoundingClientRect().bottom && box.bottom < innerHeight / 2)(
		document.getElementById("headline").getBoundingClientRect())`, "true")
	v.Expect(clipped, "")
	v.narrow()
	v.picture("phone verdict")

	v.click("#share")
	v.Wait(`location.hash.length > 50`)
	link := v.Text(`location.href`)
	truncated := open(t, ctx, link[:len(link)-40])
	truncated.Expect(`document.getElementById("said").textContent.includes("the link is truncated")`, "true")
}

func TestReliableNetwork(t *testing.T) {
	v := open(t, browser(t), site(t, nil))
	v.slide("eff", "3") // the shortest delay needs it
	v.Run(`document.getElementById("reliable").click()`)
	v.click("#verify")
	v.verified("certified: no admissible run of 4 rounds violates the invariant of delivery/simple")
	v.Expect(`document.body.textContent.includes("bounds ⟨4,3,0; async reliable⟩")`, "true")
	v.Expect(`document.getElementById("async").checked`, "true")
	v.Run(`document.getElementById("async").click()`)
	v.click("#verify")
	v.verified("counterexample")
	v.Expect(`document.getElementById("reliable").checked`, "false")
}

func TestCertifiedSpecShowsWitness(t *testing.T) {
	v := open(t, browser(t), site(t, nil))
	v.Run(`(e => {
		e.value = [...e.options].find(o => /starter.cache(?!-)/.test(o.textContent)).value;
		e.dispatchEvent(new Event("change"));
	})(document.getElementById("examples"))`)
	v.click("#verify")
	v.verified("certified")
	v.Wait(`document.querySelector("#view-lineage svg")?.textContent.includes("Goal “a written value is cached”")`)
}
