package playground

import (
	"bytes"
	"context"
	"encoding/json"
	"image/color"
	"image/png"
	"net/url"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"molly/internal/dev/chromium"
	"molly/internal/dev/tier"
)

// browser starts a headless Chromium, or skips the test if it is not installed.
func browser(t *testing.T) context.Context {
	return chromium.Shared(t, "the playground", 10*time.Minute)
}

// visit is an open playground page.
type visit struct{ *chromium.Page }

// open opens a URL in a new tab and waits until the page is ready.
func open(t *testing.T, ctx context.Context, address string) *visit {
	t.Helper()
	v := &visit{chromium.Open(t, ctx, address, 1280, 720)}
	v.Said = `["headline", "said", "progress"].map(id => document.getElementById(id).textContent)`
	v.Wait(`document.body.dataset.ready === "yes"`)
	return v
}

// quiet fails on console messages and on requests for external resources.
func (v *visit) quiet() {
	v.Helper()
	for _, m := range v.Messages() {
		v.Errorf("the console has %s", m)
	}
	for _, r := range v.Requests() {
		if !strings.HasPrefix(r, "data:") && !strings.HasPrefix(r, "blob:") && !strings.HasPrefix(r, "file:") {
			v.Errorf("the page asks for %s", r)
		}
	}
	if len(v.Requests()) == 0 {
		v.Errorf("no requests were seen")
	}
}

// picture takes a screenshot and fails if it is nearly blank.
func (v *visit) picture(name string) {
	v.Helper()
	shot, err := png.Decode(bytes.NewReader(v.Picture(name)))
	if err != nil {
		v.Fatal(err)
	}
	colours := map[color.Color]bool{}
	b := shot.Bounds()
	for y := b.Min.Y; y < b.Max.Y; y++ {
		for x := b.Min.X; x < b.Max.X; x++ {
			colours[shot.At(x, y)] = true
		}
	}
	if len(colours) < 50 {
		v.Errorf("%s: the screenshot has %d colours", name, len(colours))
	}
}

// narrow fails if the page overflows the window horizontally.
func (v *visit) narrow() {
	v.Helper()
	v.Expect(`document.documentElement.scrollWidth <= window.innerWidth`, "true")
}

// quoted returns a JavaScript string literal.
func quoted(text string) string {
	b, err := json.Marshal(text)
	if err != nil {
		panic(err)
	}
	return string(b)
}

// compiled is the module, compiled once for all tests.
var compiled = sync.OnceValues(func() (Module, error) {
	return compileEmbedded(context.Background(), "", func() {})
})

// module returns the engine, which is slow to compile.
func module(t *testing.T) Module {
	t.Helper()
	tier.Second(t, "builds a WebAssembly module")
	m, err := compiled()
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// site writes the playground to a directory and returns its URL.
func site(t *testing.T, opens *Program) string {
	t.Helper()
	page := Page(module(t))
	if opens != nil {
		page = With(page, *opens)
	}
	return publish(t, page)
}

// publish writes a page to a directory and returns its URL.
func publish(t *testing.T, page []byte) string {
	t.Helper()
	path, err := Write(filepath.Join(t.TempDir(), "a site"), page)
	if err != nil {
		t.Fatal(err)
	}
	return (&url.URL{Scheme: "file", Path: path}).String()
}
