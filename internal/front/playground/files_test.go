package playground

import "testing"

const mainFile = `document.querySelector("#files .main-file")?.textContent`

// The two specs of the README are pasted in order, the first one over the example or into a new program.
func TestRename(t *testing.T) {
	v := open(t, browser(t), site(t, nil))
	for _, first := range []string{"simple.ded", "program.ded"} {
		v.write("", readme(t, "broadcast.ded"))
		v.click("#add")
		v.fill("added-name", "relay")
		v.click("#adding button")
		v.Wait(mainFile + ` === "relay.ded"`)
		v.write("", readme(t, "relay.ded"))
		v.Wait(`document.querySelector("#findings .error")`)

		v.selectFile(first)
		v.click("#rename")
		v.fill("new-name", "relay")
		v.click("#renaming button")
		v.Expect(`document.getElementById("new-name").validationMessage.includes("already has a file relay.ded")`, "true")
		v.fill("new-name", "broadcast")
		v.picture("renaming")
		v.click("#renaming button")
		v.click("#verify")
		v.verified("proved: relay.ded")
		v.Expect(`[...document.querySelectorAll("#files button")].map(b => b.textContent).sort()`, "broadcast.ded,relay.ded")
		v.picture("renamed")

		v.reload()
		v.Wait(mainFile + ` === "relay.ded"`)
		v.click("#new")
		v.Wait(area + `?.getAttribute("aria-label") === "program.ded"`)
	}
	v.quiet()
}

func TestIncludingFileIsMain(t *testing.T) {
	v := open(t, browser(t), site(t, nil))
	v.upload("file", "broadcast.ded", "relay.ded")
	v.click("#verify")
	v.verified("proved: relay.ded")
	v.Expect(`[`+mainFile+`, `+area+`.getAttribute("aria-label")]`, "relay.ded,relay.ded")
	v.quiet()
}
