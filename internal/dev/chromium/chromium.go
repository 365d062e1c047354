// Package chromium opens pages in a headless browser. Tests are skipped if there is none.
package chromium

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"molly/internal/dev/tier"
)

// Start starts a browser with a time limit, or skips the test. what names the page that it would
// open.
func Start(t *testing.T, what string, limit time.Duration) context.Context {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	t.Cleanup(cancel)
	ctx, stop := allocate(ctx, find(t, what))
	t.Cleanup(stop)
	return ctx
}

// find returns the path of the browser, or skips the test.
func find(t *testing.T, what string) string {
	t.Helper()
	tier.Second(t, "opens a browser")
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	t.Skipf("NO BROWSER: %s is not opened. Debian has one: apt-get install chromium", what)
	return ""
}

// unusedFeatures extends chromedp's default list with features that start extra renderers.
const unusedFeatures = "Translate,BlinkGenPropertyTrees,SpareRendererForSitePerProcess," +
	"WebUIOmniboxPopup,WebUIOmniboxAimPopup,PreloadTopChromeWebUI,InitialWebUI"

func allocate(ctx context.Context, path string) (_ context.Context, stop func()) {
	ctx, release := chromedp.NewExecAllocator(ctx, append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.DisableGPU,
		chromedp.Flag("disable-features", unusedFeatures))...)
	ctx, cancel := chromedp.NewContext(ctx)
	return ctx, func() { cancel(); release() }
}

// Page is an open page.
type Page struct {
	*testing.T
	Ctx context.Context
	// Said is an optional expression for the page's status, which Wait prints on a timeout.
	Said string

	mu       sync.Mutex
	requests []string
	messages []string
}

// Open opens an address in a new tab of the given size in pixels, and records its requests and
// console messages. The context must come from Shared. Pages do not share cookies or storage.
func Open(t *testing.T, ctx context.Context, address string, width, height int64) *Page {
	t.Helper()
	ctx, cancel := chromedp.NewContext(ctx, chromedp.WithNewBrowserContext())
	t.Cleanup(cancel)
	p := &Page{T: t, Ctx: ctx}
	requests, console := chromedp.Events(ctx, network.RequestWillBeSent), chromedp.Console(ctx)
	go func() {
		for ev, err := range requests {
			if err != nil {
				return
			}
			p.note(&p.requests, ev.Request.URL)
		}
	}()
	go func() {
		for m, err := range console {
			if err != nil {
				return
			}
			p.note(&p.messages, fmt.Sprintf("%s: %s", m.Type, m.Text))
		}
	}()
	p.Do(chromedp.EmulateViewport(width, height), chromedp.Navigate(address))
	return p
}

func (p *Page) note(list *[]string, text string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	*list = append(*list, text)
}

// Requests returns the addresses that the page has requested.
func (p *Page) Requests() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.requests)
}

// Messages returns the console messages.
func (p *Page) Messages() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.messages)
}

// Do runs browser actions.
func (p *Page) Do(steps ...chromedp.Action[chromedp.Void]) {
	p.Helper()
	if err := chromedp.Do(p.Ctx, steps...); err != nil {
		p.Fatal(err)
	}
}

// Center scrolls the element that an expression yields into view, and returns its center on the screen.
// The test fails if another element covers that point.
func (p *Page) Center(element string) (x, y float64) {
	p.Helper()
	p.Wait(element)
	point := p.Text(`((e) => {
		e.scrollIntoView({ block: "nearest", inline: "nearest" });
		const box = e.getBoundingClientRect(), x = box.x + box.width / 2, y = box.y + box.height / 2;
		return e.contains(document.elementFromPoint(x, y)) ? x + " " + y : "covered";
	})(` + element + `)`)
	if _, err := fmt.Sscan(point, &x, &y); err != nil {
		p.Fatalf("%s is %s", element, point)
	}
	return x, y
}

// ClickOn clicks the mouse at the [Page.Center] of an element.
func (p *Page) ClickOn(element string) {
	p.Helper()
	p.Do(chromedp.MouseClickXY(p.Center(element)))
}

// Run runs a script.
func (p *Page) Run(script string) {
	p.Helper()
	p.Do(chromedp.Evaluate[chromedp.Void](script))
}

// Text evaluates an expression, as a string.
func (p *Page) Text(expression string) string {
	p.Helper()
	s, err := chromedp.Run(p.Ctx, chromedp.Evaluate[string]("String("+expression+")"))
	if err != nil {
		p.Fatalf("%s: %v", expression, err)
	}
	return s
}

// Expect checks the string value of an expression.
func (p *Page) Expect(expression, want string) {
	p.Helper()
	if got := p.Text(expression); got != want {
		p.Errorf("%s is %q, want %q", expression, got, want)
	}
}

// Wait waits up to a minute for an expression to be true.
func (p *Page) Wait(expression string) {
	p.Helper()
	for end := time.Now().Add(time.Minute); time.Now().Before(end); time.Sleep(25 * time.Millisecond) {
		if is, err := chromedp.Run(p.Ctx, chromedp.Evaluate[bool]("Boolean("+expression+")")); err != nil {
			p.Fatalf("%s: %v", expression, err)
		} else if is {
			return
		}
	}
	p.Picture("failed " + p.Name())
	said := ""
	if p.Said != "" {
		said = p.Text(p.Said)
	}
	p.Fatalf("timed out waiting for %s\nstatus and console: %q, %q", expression, said, p.Messages())
}

// Picture returns a PNG screenshot, and saves it in the directory MOLLY_SCREENSHOTS if that is set.
func (p *Page) Picture(name string) []byte {
	p.Helper()
	content, err := chromedp.Run(p.Ctx, chromedp.CaptureScreenshot())
	if err != nil {
		p.Fatal(err)
	}
	if folder := os.Getenv("MOLLY_SCREENSHOTS"); folder != "" {
		if err := os.WriteFile(filepath.Join(folder, filepath.Base(name)+".png"), content, 0o666); err != nil {
			p.Fatal(err)
		}
	}
	return content
}
