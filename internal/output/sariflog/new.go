package sariflog

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
)

// Finding is a diagnostic, with the steps that lead to it if it concerns an execution.
type Finding struct {
	dedalus.Diagnostic
	Flow  string // a description of the steps
	Steps []Step

	source datalog.Position // see Within
}

// Within returns a finding that is located at source if it has no position, instead of at Tool.Source.
func Within(source datalog.Position, f Finding) Finding {
	f.source = source
	return f
}

// Findings converts diagnostics that have no steps.
func Findings(list dedalus.Diagnostics) []Finding {
	out := make([]Finding, len(list))
	for i, d := range list {
		out[i].Diagnostic = d
	}
	return out
}

// Tool describes the program that writes the log.
type Tool struct {
	Version string
	// Docs is the URL of the documentation, with a trailing slash, or "".
	Docs string
	// Shipped reports whether a file is bundled with the tool.
	Shipped func(file string) bool
	// Source locates findings that have no position, because GitHub rejects results without one.
	Source datalog.Position
}

// Ending describes how the invocation ended.
type Ending struct {
	Code     int
	Complete bool   // it ran to completion
	Text     string // the final error message, or ""
}

// The SARIF version and base ID that New writes.
const (
	version = "2.1.0"
	schema  = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json"
	library = "MOLLY_LIBRARY" // the base ID of bundled files
)

// New returns the log of an invocation. The results are in the order of the findings.
func New(t Tool, list []Finding, end Ending) Log {
	b := builder{Tool: t, files: map[string]bool{}, seen: map[string]int{}}
	run := Run{
		Tool: ToolInfo{Driver{Name: "molly", Version: t.Version, InformationURI: t.Docs, Rules: rules(t, list)}}, ColumnKind: "unicodeCodePoints",
		Invocations: []Invocation{{Successful: end.Complete, ExitCode: end.Code}}, Results: []Result{},
	}
	if end.Text != "" {
		level := "note"
		if !end.Complete {
			level = "error"
		}
		run.Invocations[0].Notifications = []Notification{{level, message(end.Text)}}
	}
	for _, f := range list {
		r := b.result(f)
		r.RuleIndex = slices.IndexFunc(run.Tool.Driver.Rules, func(x Rule) bool { return x.ID == f.Code })
		run.Results = append(run.Results, r)
	}
	if b.shipped {
		run.OriginalURIBaseIDs = map[string]Base{library: {Message{Text: "Bundled protocols. Run molly protocols copy NAME DIR to get the source."}}}
	}
	return Log{schema, version, []Run{run}}
}

// braces escapes the characters that delimit a placeholder (SARIF 2.1.0, section 3.11.5).
var braces = strings.NewReplacer("{", "{{", "}", "}}")

// message returns the message that a viewer displays as text.
func message(text string) Message { return Message{Text: braces.Replace(text)} }

// builder converts findings to results.
type builder struct {
	Tool
	files   map[string]bool // by file: whether it is bundled
	shipped bool            // some file is bundled
	seen    map[string]int  // how many results have had the same fingerprint
}

func (b *builder) result(f Finding) Result {
	r := Result{RuleID: f.Code, Level: f.Severity.String(), Fingerprints: b.fingerprint(f)}
	if !f.Pos.IsValid() {
		// An error in a flag can precede every file.
		f.Pos = cmp.Or(f.source, b.Source, datalog.Position{File: ".", Line: 1, Column: 1})
	}
	text := f.Message
	if f.Hint != "" {
		text += "\nhint: " + f.Hint
	}
	r.Message = message(text)
	if p := b.physical(f.Pos, f.Width, f.Line); p != nil {
		r.Locations = []Location{{Physical: p}}
	}
	for i, n := range f.Notes {
		if !n.Pos.IsValid() {
			n.Pos = f.Pos
		}
		at := b.physical(n.Pos, 1, n.Line)
		r.Related = append(r.Related, Location{ID: i + 1, Physical: at, Message: new(message(n.Text))})
	}
	for _, x := range f.Fixes {
		r.Fixes = append(r.Fixes, b.fix(x))
	}
	if len(f.Steps) > 0 {
		r.CodeFlows = []CodeFlow{b.flow(f)}
	}
	return r
}

// fingerprint identifies a finding even if lines are added or removed elsewhere. It hashes the
// code, the file and the text of the line, or the message if there is no line. A counter
// distinguishes findings with the same hash.
func (b *builder) fingerprint(f Finding) map[string]string {
	about := strings.Join(strings.Fields(f.Line), " ")
	if f.Line == "" {
		about = f.Message
	}
	hash := fmt.Sprintf("%x", sha256.Sum256([]byte(f.Code+"\x00"+filepath.ToSlash(f.Pos.File)+"\x00"+about)))[:32]
	b.seen[hash]++
	return map[string]string{"molly/v1": hash + ":" + strconv.Itoa(b.seen[hash])}
}

// physical returns nil for an invalid position.
func (b *builder) physical(at datalog.Position, width int, line string) *Physical {
	if !at.IsValid() {
		return nil
	}
	p := &Physical{Artifact: b.artifact(at.File), Region: &Region{StartLine: at.Line, StartColumn: at.Column, EndColumn: at.Column + max(width, 1)}}
	if line != "" {
		p.Context = &Region{StartLine: at.Line, Snippet: &Content{line}}
	}
	return p
}

// artifact returns the URI of a file. A relative path is relative to the working directory, or to
// the library for a bundled file.
func (b *builder) artifact(file string) Artifact {
	is, known := b.files[file]
	if !known {
		is = b.Shipped != nil && b.Shipped(file)
		b.files[file] = is
	}
	path := filepath.ToSlash(file)
	if is {
		b.shipped = true
		return Artifact{URI: (&url.URL{Path: path}).EscapedPath(), BaseID: library}
	}
	u := url.URL{Path: path}
	if filepath.IsAbs(file) {
		u.Scheme = "file"
		u.Path = "/" + strings.TrimPrefix(path, "/") // a Windows drive letter needs the slash too
	}
	return Artifact{URI: u.String()}
}

func (b *builder) fix(x dedalus.Fix) Fix {
	fix := Fix{Description: message(x.Title)}
	for _, e := range x.Edits {
		a := b.artifact(e.Pos.File)
		i := slices.IndexFunc(fix.Changes, func(c Change) bool { return c.Artifact == a })
		if i < 0 {
			i, fix.Changes = len(fix.Changes), append(fix.Changes, Change{Artifact: a})
		}
		fix.Changes[i].Replacements = append(fix.Changes[i].Replacements, Replacement{
			Deleted:  Region{StartLine: e.Pos.Line, StartColumn: e.Pos.Column, EndColumn: e.Pos.Column + e.Width},
			Inserted: Content{e.Text},
		})
	}
	return fix
}
