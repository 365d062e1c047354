package playground

import "testing"

// After an edit, every part of the result is dimmed, and the notice stays in the window.
func TestOldVerdictLooksOld(t *testing.T) {
	v := open(t, browser(t), site(t, nil))
	v.click("#verify")
	v.verified("counterexample")
	const dimmed = `["headline", "verdict", "view-diagram"].map(id => {
		let opacity = 1;
		for (let e = document.getElementById(id); e; e = e.parentElement) opacity *= getComputedStyle(e).opacity;
		return opacity < 0.6;
	})`
	v.Expect(dimmed, "false,false,false")
	v.write("// Best-effort", "// Edited")
	v.Expect(dimmed, "true,true,true")
	v.Run(`scrollTo(0, document.body.scrollHeight)`)
	v.Expect(`(e => (box => scrollY > 300 && document.elementFromPoint(box.x + 5, box.y + 5) === e)(e.getBoundingClientRect()))(
		document.getElementById("stale"))`, "true")
	v.picture("old verdict")
	v.quiet()
}

func TestRangeInASetting(t *testing.T) {
	v := open(t, browser(t), site(t, &Program{Main: "broadcast.ded", Files: map[string]string{"broadcast.ded": readme(t, "broadcast.ded")}}))
	v.click("#setting summary")
	v.fill("delay", "0..2")
	v.Wait(`document.getElementById("problem").textContent.startsWith("delay: 0..2 is a range, and ranges need the command line")`)
	v.Expect(`["eot", "eff"].map(id => document.getElementById(id + "-value").textContent)`, "auto,auto")
	v.picture("range")
	v.quiet()
}
