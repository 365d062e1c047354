package playground

import (
	"fmt"
	"strconv"
	"testing"
)

// explains waits for the explanation of a tuple, and returns to the diagram.
func (v *visit) explains(tuple string) {
	v.Helper()
	v.Wait(idle + ` && ` + whyTitle + ` !== ""`)
	v.Expect(whyTitle+`.replace(/^Why (not )?/, "")`, tuple)
	v.click("#tab-diagram")
}

// clickEachPart clicks each label and box of the diagram, and each arrow at a point that no label or shorter
// arrow has. Arrows are clicked a pixel beside their lines too.
func (v *visit) clickEachPart() {
	v.Helper()
	const parts = `document.querySelectorAll("#view-diagram .ask")`
	v.Expect(`document.querySelectorAll("#view-diagram :is(.remark, .change, .input):not(.ask)").length`, "0")
	count, _ := strconv.Atoi(v.Text(parts + `.length`))
	if count < 4 {
		v.Fatalf("the diagram has %d parts to click", count)
	}
	for i := range count {
		part := fmt.Sprintf("%s[%d]", parts, i)
		tuple := v.Text(`JSON.parse(` + part + `.dataset.tuples)[0]`)
		if v.Text(part+`.classList.contains("message")`) == "false" {
			v.clickOn(part)
			v.explains(tuple)
			continue
		}
		v.clickAt(fmt.Sprintf(`(line => {
			line.scrollIntoView({ block: "center", inline: "center" });
			const along = (path, share) => DOMPoint.fromPoint(path.getPointAtLength(share * path.getTotalLength())).matrixTransform(path.getScreenCTM());
			const others = [...document.querySelectorAll("#view-diagram .message > path:first-of-type")].filter(other => other !== line);
			const taken = others.filter(other => other.getTotalLength() <= line.getTotalLength())
				.flatMap(other => Array.from({ length: 200 }, (_, k) => along(other, k / 199)));
			const points = [0.5, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9].map(share => along(line, share));
			const { x, y } = points.find(({ x, y }) => !document.elementFromPoint(x, y).closest(".ask:not(.message)") &&
				taken.every(p => Math.hypot(p.x - x, p.y - y) > 4));
			return { x, y: y + %d };
		})(%s.querySelector("path"))`, i%3-1, part))
		v.explains(tuple)
	}
}

// A click explains the arrow, label or box under the pointer, also between parallel arrows.
func TestClicksInDiagrams(t *testing.T) {
	v := open(t, browser(t), site(t, nil))
	v.click("#verify")
	v.verified("counterexample")
	v.click("#view-diagram .message.lost path")
	v.explains(`log("b", "hello")@2`)
	v.click("#view-diagram .change")
	v.explains(`log("a", "hello")@1`)
	v.click("#view-diagram .label")
	v.explains(`log("c", "hello")@2`) // the label has the colour of the arrow that arrives
	v.Expect(`document.getElementById("others").textContent`, `log("b", "hello")@2`)
	v.click("#view-diagram .remark")
	v.Wait(idle + ` && ` + whyTitle + ` !== ""`)
	v.picture("the cause explained")
	v.explains(`bcast("a", "hello")@4`)
	v.clickEachPart()

	v.pick("commit/2pc:")
	v.click("#verify")
	v.verified("counterexample: commit/2pc")
	v.picture("two-phase commit")
	v.clickEachPart()
	v.click("#run")
	v.Wait(idle + ` && document.getElementById("caused").hidden`)
	v.picture("two-phase commit without faults")
	v.clickEachPart()
	v.quiet()
}
