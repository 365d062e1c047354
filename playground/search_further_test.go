package playground

import (
	"os"
	"testing"
)

// A pass without a proof has no tick, and the page offers to search further.
func TestSearchFurther(t *testing.T) {
	text, err := os.ReadFile("../cmd/molly/testdata/cases/decide/shallow.ded")
	if err != nil {
		t.Fatal(err)
	}
	v := open(t, browser(t), site(t, nil))
	v.click("#new")
	v.Wait(area + `?.getAttribute("aria-label") === "program.ded"`)
	v.write("", string(text))
	// The default effort would take too long.
	v.Run(`(post => {
		Worker.prototype.postMessage = function (message) {
			if (["verify", "run"].includes(message.method)) {
				const params = { effort: 1, ...JSON.parse(message.params) };
				window.lastEffort = params.effort;
				message.params = JSON.stringify(params);
			}
			post.call(this, message);
		};
	})(Worker.prototype.postMessage)`)
	v.click("#verify")
	v.verified("certified")
	v.Expect(`document.getElementById("headline").className`, "doubt")
	v.Expect(`/^Not proved.*audit/.test(document.getElementById("unproved").innerText)`, "true")
	v.picture("unproved")

	v.click("#further")
	v.Wait(`window.lastEffort === 5`)
	v.click("#cancel")
	v.Wait(`document.getElementById("progress").textContent === "cancelled"`)
	v.quiet()
}
