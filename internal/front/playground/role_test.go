package playground

import (
	"os"
	"testing"
)

// Role names work in the settings, and the page shows no helper relation of a role or a queue.
func TestRoles(t *testing.T) {
	text, err := os.ReadFile("testdata/one_at_a_time.ded")
	if err != nil {
		t.Fatal(err)
	}
	v := open(t, browser(t), site(t, nil))
	v.Expect(`document.getElementById("roles").parentElement.hidden`, "true")
	v.click("#new")
	v.Wait(area + `?.getAttribute("aria-label") === "program.ded"`)
	v.write("", string(text))
	v.Run(`document.querySelector("#setting details").open = true`)
	v.Wait(`document.getElementById("nodes").value === "bank,c1,c2"`)
	v.Expect(`document.getElementById("roles").value`, "bank=bank client=c1,c2")

	v.fill("roles", "clint=c1")
	v.Wait(`document.getElementById("problem").textContent.startsWith("roles: unknown role clint")`)
	v.fill("roles", "client=x, y")
	v.Wait(`document.getElementById("nodes").value === "bank,x,y"`)
	v.slide("crashes", "1")
	v.fill("crashable", "client")
	v.click("#verify")
	v.verified("counterexample")
	v.Expect(`document.getElementById("crashable").value`, "client")
	v.Expect(`document.getElementById("verdict").textContent.includes("--role 'client=x, y'")`, "true")
	v.Wait(`document.querySelectorAll("#view-diagram .message").length > 0`)
	v.Expect(`/\w\.(waiting|deferred|role|choice)/.exec(document.getElementById("results").textContent)?.[0] ?? "none"`, "none")
	v.picture("roles")
	v.narrow()
	v.quiet()
}
