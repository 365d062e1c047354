// Package playground builds the playground: one self-contained page with an editor and the whole
// verifier. It works from disk or from any static file server.
//
//	page ── the program as it is typed ──▶ a worker with the engine ── diagnostics, colours ──▶ page
//	     ── a search ────────────────────▶ a spare, cancelable worker ── the verdict ─────────▶ page
//	     ── a run, a goal ───────────────▶ the worker that found the verdict ── figures ──────▶ page
//
// The engine is package internal/front/playground/engine, compiled to WebAssembly through internal/front/playground/wasm
// ([Sources.Compile]). The project contains no compiled files, so building the page needs the go
// command. The page embeds the module as gzip in base64.
package playground

import (
	"bytes"
	"embed"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html"
	"strings"

	"molly/dedalus/highlight"
	"molly/docs"
	"molly/internal/base/lazy"
	"molly/internal/front/skeleton"
	"molly/internal/output/htmlview"
)

//go:embed assets
var assets embed.FS

// scripts are the parts of the page's script, in dependency order.
var scripts = []string{
	"page.js", "engine.js", "paint.js", "editor.js", "settings.js", "share.js", "drafts.js", "program.js",
	"arrows.js", "picture.js", "result.js", "execution.js", "why.js", "search.js", "main.js",
}

// Page returns the page that embeds m. The page opens with the user's last program, unless [With]
// sets one.
func Page(m Module) []byte {
	var script strings.Builder
	script.WriteString(htmlview.Script)
	for _, name := range scripts {
		script.WriteString(asset(name) + "\n")
	}
	parts := map[string]string{
		"style": highlight.Style + htmlview.Style + asset("style.css"), "help": asset("help.html"), "version": m.Version, "first": "",
		"blank": skeleton.Text("program"), "go": m.Glue, "worker": asset("worker.js"), "script": script.String(),
		"notices": html.EscapeString(docs.Notices),
		"packed":  base64.StdEncoding.EncodeToString(m.Packed),
	}
	for _, name := range []string{"blank", "go", "worker", "script"} {
		if strings.Contains(strings.ToLower(parts[name]), "</script") {
			panic("playground: a script ends in the middle: " + name)
		}
	}
	return []byte(placeholder().ReplaceAllStringFunc(asset("page.html"), func(at string) string { return parts[strings.Trim(at, "{}")] }))
}

// placeholder matches the placeholders in page.html.
var placeholder = lazy.Regexp(`{{[a-z]+}}`)

// noFirst is the empty element that [With] fills with the initial program.
const noFirst = `<script type="application/json" id="first"></script>`

// With returns a copy of page that opens with p, until the user edits it.
func With(page []byte, p Program) []byte {
	first, err := json.Marshal(p) // escapes <, so the script element cannot end early
	if err != nil {
		panic("playground: strings that JSON cannot hold: " + err.Error())
	}
	return bytes.Replace(page, []byte(noFirst), []byte(strings.Replace(noFirst, "><", ">"+string(first)+"<", 1)), 1)
}

func asset(name string) string {
	text, err := assets.ReadFile("assets/" + name)
	if err != nil {
		panic("playground: " + err.Error())
	}
	return string(text)
}

// mark identifies a playground page by its first line.
const mark = "<!-- molly playground -->"

// isPage reports whether text is a playground page of any version.
func isPage(text []byte) bool {
	line, _, _ := bytes.Cut(text, []byte("\n"))
	return bytes.Contains(line, []byte(mark))
}

// Module is the compiled engine.
type Module struct {
	Packed  []byte // the WebAssembly module, compressed by gzip
	Glue    string // Go's wasm_exec.js
	Version string // the Go version
	Size    int    // uncompressed size in bytes
}

// String describes the module's size.
func (m Module) String() string {
	return fmt.Sprintf("%.1f MB of WebAssembly, %.1f MB compressed", float64(m.Size)/1e6, float64(len(m.Packed))/1e6)
}
