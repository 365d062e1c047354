package playground

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// This file has the input of a user: the mouse at coordinates of the window, keys and files.

// click clicks the middle of the first element that matches a selector.
func (v *visit) click(selector string) {
	v.Helper()
	v.clickOn(`document.querySelector(` + quoted(selector) + `)`)
}

// clickOn clicks the middle of the element that an expression selects. It fails if the element is hidden or covered.
func (v *visit) clickOn(element string) {
	v.Helper()
	v.clickAt(`(e => {
		if (!e?.checkVisibility()) throw new Error("it is not shown: " + ` + quoted(element) + `);
		const middle = () => (b => ({ x: b.x + b.width / 2, y: b.y + b.height / 2 }))(e.getBoundingClientRect());
		const isHit = ({ x, y }) => (e.ownerSVGElement ?? e).contains(document.elementFromPoint(x, y));
		if (!isHit(middle())) e.scrollIntoView({ block: "center", inline: "center" });
		if (!isHit(middle())) throw new Error("it is covered: " + ` + quoted(element) + `);
		return middle();
	})(` + element + `)`)
}

// clickAt clicks the point of the window that an expression returns.
func (v *visit) clickAt(point string) {
	v.Helper()
	var at struct{ X, Y float64 }
	if err := json.Unmarshal([]byte(v.Text(`JSON.stringify(`+point+`)`)), &at); err != nil {
		v.Fatal(err)
	}
	v.Do(chromedp.MouseClickXY(at.X, at.Y))
}

// selectFile clicks the tab of a file.
func (v *visit) selectFile(name string) {
	v.Helper()
	v.clickOn(`[...document.querySelectorAll("#files button")].find(b => b.textContent === ` + quoted(name) + `)`)
	v.Wait(area + `?.getAttribute("aria-label").endsWith(` + quoted(name) + `)`)
}

// fill types over the text of a field, and leaves the focus there.
func (v *visit) fill(id, text string) {
	v.Helper()
	v.click("#" + id)
	v.Run(`document.activeElement.select()`)
	v.Do(chromedp.KeyEvent(kb.Backspace + text))
}

// pressVerify presses Ctrl+Enter.
func (v *visit) pressVerify() {
	v.Helper()
	v.Do(chromedp.KeyEvent(kb.Enter, chromedp.KeyModifiers(2)))
}

// upload picks files of the README in a file input, and waits until the editor shows one of them.
func (v *visit) upload(id string, names ...string) {
	v.Helper()
	var paths []string
	for _, name := range names {
		path := filepath.Join(v.TempDir(), name)
		if err := os.WriteFile(path, []byte(readme(v.T, name)), 0o666); err != nil {
			v.Fatal(err)
		}
		paths = append(paths, path)
	}
	v.Do(chromedp.SetUploadFiles("#"+id, paths))
	v.Wait(quoted(strings.Join(names, " ")) + `.split(" ").includes(` + area + `?.getAttribute("aria-label"))`)
}

// hold keeps the requests with some methods from the engines until release, so that a test can act at that stage.
func (v *visit) hold(methods string) {
	v.Helper()
	v.Run(`if (!window.held) {
		const post = Worker.prototype.postMessage;
		Worker.prototype.postMessage = function (message) {
			if (holding.includes(message.method)) held.push(() => post.call(this, message));
			else post.call(this, message);
		};
	}
	window.held = [];
	window.holding = ` + quoted(methods) + `.split(" ")`)
}

func (v *visit) release() {
	v.Helper()
	v.Run(`holding = []; for (const post of held.splice(0)) post()`)
}
