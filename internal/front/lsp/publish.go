package lsp

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
)

// publisher sends the diagnostics of the latest snapshot. It is a single goroutine, so stale
// diagnostics never overtake newer ones.
type publisher struct {
	server *Server
	woken  wakeup
	sent   map[string]sent // the diagnostics last sent, by path
}

// sent is a published set of diagnostics, with the document.opening that it belongs to.
type sent struct {
	publishDiagnosticsParams
	opening int
}

func newPublisher(s *Server) *publisher {
	return &publisher{server: s, woken: make(wakeup, 1), sent: map[string]sent{}}
}

func (p *publisher) run() {
	for {
		select {
		case <-p.server.ctx.Done():
			return
		case <-p.woken:
			p.publishLatest()
		}
	}
}

// publishLatest publishes the diagnostics of the latest snapshot.
func (p *publisher) publishLatest() {
	defer p.server.recovered("publishing diagnostics", nil)
	p.server.mu.Lock()
	n := p.server.current
	p.server.mu.Unlock()
	found := n.diagnose(p.server)
	for _, path := range sortedKeys(p.sent) {
		if _, ok := found[path]; !ok {
			p.send(n, path, nil)
			delete(p.sent, path)
		}
	}
	// Changed documents go last, so a client that has the diagnostics for its latest edit has all
	// the others too.
	changed := func(path string) bool {
		d, old := n.docs[path], p.sent[path]
		return d != nil && (old.Version == nil || *old.Version != d.version || old.opening != d.opening)
	}
	for _, last := range []bool{false, true} {
		for _, path := range sortedKeys(found) {
			if changed(path) == last {
				p.send(n, path, found[path])
			}
		}
	}
	p.server.verdicts.consider(n)
}

// send publishes a file's diagnostics, unless the client already has them.
func (p *publisher) send(n *snapshot, path string, list []finding) {
	params := sent{URI: n.uri(path), Diagnostics: []Diagnostic{}}
	if d := n.docs[path]; d != nil {
		params.Version, params.opening = &d.version, d.opening
	}
	for _, f := range list {
		params.Diagnostics = append(params.Diagnostics, f.shown)
	}
	if old, ok := p.sent[path]; ok && reflect.DeepEqual(old, params) {
		return
	}
	p.sent[path] = params
	p.server.notify("textDocument/publishDiagnostics", params.publishDiagnosticsParams)
}

// finding pairs a diagnostic with its protocol form.
type finding struct {
	dedalus.Diagnostic
	shown Diagnostic
}

// diagnose returns the findings for each file of the open documents' programs, in source order.
func (n *snapshot) diagnose(s *Server) map[string][]finding {
	found := map[string][]finding{}
	for _, path := range sortedKeys(n.docs) {
		roots, _ := n.programsOf(path)
		for _, root := range roots {
			for _, file := range n.filesOf(root) {
				if !isBundled(file) {
					found[file] = nil
				}
			}
		}
	}
	for file := range found {
		found[file] = n.findingsIn(s, file)
	}
	return found
}

// findingsIn returns the findings in a file, which may belong to several programs. An error is
// reported if any program has it, a warning only if all do.
func (n *snapshot) findingsIn(s *Server, file string) []finding {
	roots, alone := n.programsIncluding(file)
	var list []finding
	count := map[string]int{}
	for _, root := range roots {
		for _, d := range n.program(s.ctx, root).findings() {
			d = n.outsideBundled(d, root)
			if at := n.fileOf(d.Pos, root); at != file || (alone && n.suppressed(s, d, root)) {
				continue
			}
			f := finding{d, n.toProtocol(s, file, d, root)}
			key := d.Code + "\x00" + d.Message + "\x00" + d.Pos.String()
			count[key]++
			if count[key] == 1 {
				list = append(list, f)
			}
		}
	}
	list = slices.DeleteFunc(list, func(f finding) bool {
		key := f.Code + "\x00" + f.Message + "\x00" + f.Pos.String()
		return f.Severity != dedalus.Error && count[key] < len(roots)
	})
	slices.SortStableFunc(list, func(a, b finding) int {
		return compareRanges(a.shown.Range, b.shown.Range)
	})
	return list
}

// programsIncluding returns the open documents' programs that include file. See programsOf for
// alone.
func (n *snapshot) programsIncluding(file string) (list []string, alone bool) {
	for _, path := range sortedKeys(n.docs) {
		roots, single := n.programsOf(path)
		for _, root := range roots {
			if slices.Contains(n.filesOf(root), file) && !slices.Contains(list, root) {
				list = append(list, root)
				alone = alone || single
			}
		}
	}
	return list, alone && len(list) == 1
}

// suppressed reports whether to hide d in a file that may be a fragment of a program: the file has
// no invariant, and other files could resolve d.
func (n *snapshot) suppressed(s *Server, d dedalus.Diagnostic, root string) bool {
	if !slices.Contains(wholeProgramCodes, d.Code) {
		return false
	}
	p := n.program(s.ctx, root)
	return p.loaded == nil || (!p.loaded.Datalog().HasInvariant() && p.loaded.Datalog().Never == datalog.NoRelation)
}

// fileOf returns the path of the file that a position is in. The default is root.
func (n *snapshot) fileOf(at datalog.Position, root string) string {
	if at.File == "" || at.File == root {
		return root
	}
	return realPath(at.File)
}

// toProtocol converts a diagnostic to its protocol form.
func (n *snapshot) toProtocol(s *Server, file string, d dedalus.Diagnostic, root string) Diagnostic {
	shown := Diagnostic{Range: n.rangeOf(s, file, d.Pos, d.Width), Severity: severityError, Code: d.Code, Source: "molly", Message: d.Message}
	linksCodes := s.options.Docs != "" && s.client.TextDocument.PublishDiagnostics.CodeDescriptionSupport
	if _, known := dedalus.CodeNamed(d.Code); known && linksCodes {
		shown.CodeDescription = &codeDescription{s.options.Docs + "lint.md#" + d.Code}
	}
	switch d.Severity {
	case dedalus.Warning:
		shown.Severity = severityWarning
	case dedalus.Info:
		shown.Severity = severityInfo
	}
	if s.client.takesTags() && (d.Code == "unread" || d.Code == "single-use") {
		shown.Tags = []int{tagUnnecessary}
	}
	var more strings.Builder
	for _, note := range d.Notes {
		linkable := note.Pos.IsValid() && !isBundled(note.Pos.File)
		if linkable && s.client.TextDocument.PublishDiagnostics.RelatedInformation {
			at := n.fileOf(note.Pos, root)
			shown.RelatedInformation = append(shown.RelatedInformation, relatedInformation{
				Location{n.uri(at), n.rangeOf(s, at, note.Pos, 1)}, note.Text,
			})
			continue
		}
		more.WriteString("\nnote: ")
		if note.Pos.IsValid() {
			more.WriteString(note.Pos.Short() + ": ")
		}
		more.WriteString(note.Text)
	}
	if d.Hint != "" {
		more.WriteString("\nhint: " + d.Hint)
	}
	shown.Message += more.String()
	return shown
}

// rangeOf returns the protocol range of width characters at a parser position.
func (n *snapshot) rangeOf(s *Server, file string, at datalog.Position, width int) Range {
	t := n.text(file, s.enc)
	if t == nil || !at.IsValid() {
		return Range{}
	}
	from := t.sourceOffset(at.Line, at.Column)
	to := t.sourceOffset(at.Line, at.Column+max(1, width))
	return t.between(from, to)
}

// compareRanges orders ranges by start, then by end.
func compareRanges(a, b Range) int {
	return cmp.Or(comparePositions(a.Start, b.Start), comparePositions(a.End, b.End))
}

func comparePositions(a, b Position) int {
	return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Character, b.Character))
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// A wakeup is a channel with a buffer of one that coalesces requests to a background goroutine.
type wakeup chan struct{}

// signal wakes the goroutine, without blocking.
func (w wakeup) signal() {
	select {
	case w <- struct{}{}:
	default:
	}
}
