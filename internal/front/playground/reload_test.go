package playground

import (
	"bytes"
	"testing"

	"github.com/chromedp/chromedp"
)

// stall keeps the engine from loading while sessionStorage.stall is set.
const stall = `<body><script>
if (sessionStorage.stall) WebAssembly.compileStreaming = () => new Promise(() => {});
</script>`

func TestReloadWhileEngineLoadsKeepsProgram(t *testing.T) {
	const stored = `localStorage.getItem("molly playground")`
	page := bytes.Replace(Page(module(t)), []byte("<body>"), []byte(stall), 1)
	v := open(t, browser(t), publish(t, page))
	v.write("// Best-effort", "// my work")
	v.Wait(stored + `?.includes("my work")`)

	v.Run(`sessionStorage.stall = "yes"`)
	for range 2 {
		v.Do(chromedp.Reload())
		v.Expect(`document.getElementById("counted").textContent`, "Loading the engine…")
		v.Expect(stored+`.includes("my work")`, "true")
	}

	// Edits made while the engine loads survive a reload too.
	v.Wait(area + `?.value.startsWith("// my work")`)
	v.write("// my work", "// more work")
	v.slide("eff", "1")
	v.Run(`delete sessionStorage.stall`)
	v.Do(chromedp.Reload())
	v.Wait(`document.body.dataset.ready === "yes"`)
	v.Expect(area+`.value.startsWith("// more work")`, "true")
	v.Expect(`document.getElementById("eff").value`, "1")
	v.quiet()
}
