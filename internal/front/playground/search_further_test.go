package playground

import (
	"os"
	"testing"
)

// A pass without a proof has no tick, and the page offers to search further.
func TestSearchFurther(t *testing.T) {
	text, err := os.ReadFile("../../../cmd/molly/testdata/cases/decide/shallow.ded")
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
			if (["verify", "run", "why"].includes(message.method)) {
				const params = { effort: 1, ...JSON.parse(message.params) };
				window.lastEffort = params.effort;
				message.params = JSON.stringify(params);
			}
			post.call(this, message);
		};
	})(Worker.prototype.postMessage)`)
	v.click("#verify")
	v.verified("inconclusive: no violation was found in program.ded, but there is no proof")
	v.Expect(`document.getElementById("headline").className`, "doubt")
	v.Expect(`/^Not proved.*audit/.test(document.getElementById("unproved").innerText)`, "true")
	v.picture("unproved")

	// An explanation of the run that is shown does not end the search.
	v.hold("verify")
	v.click("#further")
	v.Wait(`held.length === 1`)
	v.click("#tables button")
	v.Wait(whyTitle + `.startsWith("Why ")`)
	v.Expect(progress, "verifying")
	v.release()
	v.Wait(`window.lastEffort === 5`)
	v.click("#cancel")
	v.Wait(progress + ` === "cancelled"`)
	v.Expect(`document.getElementById("stale").hidden`, "true")
	v.quiet()
}

// A link has the effort of its verdict, and the choice of all derivations.
func TestLinkHasEffortAndDerivations(t *testing.T) {
	ctx := browser(t)
	v := open(t, ctx, site(t, nil))
	// The first example needs no further effort, so the test offers some.
	v.Run(`(() => {
		const { set } = Object.getOwnPropertyDescriptor(Worker.prototype, "onmessage");
		Object.defineProperty(Worker.prototype, "onmessage", { set(hear) {
			set.call(this, hear && (event => {
				if (event.data.answer?.result?.found) event.data.answer.result.furtherEffort = 25;
				hear(event);
			}));
		} });
	})()`)
	v.hold("verify")
	v.click("#verify")
	v.click("#cancel") // the next worker is a new one
	v.release()
	v.click("#verify")
	v.verified("counterexample")
	v.click("#further")
	v.verified("counterexample")
	v.click("#violated button")
	v.Wait(idle)
	v.click("#full")
	v.Wait(idle)
	explanation := v.Text(`document.getElementById("why-text").textContent`)
	v.click("#share")
	v.Wait(`location.hash.length > 20`)

	other := open(t, ctx, v.Text(`location.href`))
	other.Expect(`document.getElementById("full").checked`, "true")
	other.Expect(`document.getElementById("why-text").textContent`, explanation)
	other.Run(`(post => {
		Worker.prototype.postMessage = function (message) {
			if (message.method === "verify") window.effort = JSON.parse(message.params).effort;
			post.call(this, message);
		};
	})(Worker.prototype.postMessage)`)
	other.click("#verify") // it keeps the effort of the result
	other.Wait(`window.effort === 25`)
	other.quiet()
}
