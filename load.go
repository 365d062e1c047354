package molly

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/format"
	"molly/dedalus/syntax"
	"molly/failure"
	"molly/internal/base/atomicfile"
	"molly/internal/base/nearest"
	"molly/internal/legacy"
	"molly/internal/output/text"
	"molly/protocols"
	"molly/verify/expect"
)

// Program is a program that has passed the static checks, with its warnings.
type Program struct {
	*dedalus.Program
	Files    []string // as given to Load
	Include  []string // additional search directories for includes
	Define   []string // overridden constants and roles, as in Sources.Define
	Warnings dedalus.Diagnostics

	written *Program // the spec as written, if Define removes a guard
}

// Sources configures how programs are loaded. The zero Sources reads from disk and falls back to
// the bundled protocols, which have names such as delivery/ack.
type Sources struct {
	// Include lists additional directories to search for included files.
	Include []string
	// Stdin is read for the file name "-".
	Stdin io.Reader
	// Define overrides the program's constants (const K = 3;). Each entry is NAME=VALUE, such as
	// K=5 or Leader=b. An entry such as "role writer=w1,w2" overrides the nodes of a role, and one such as
	// "accept-doubt unread,no-match" accepts doubts. For [Sources.Load], one such as "without 42:notin fenced"
	// removes a guard.
	Define []string
	// Overlay replaces the contents of files, such as with an editor's unsaved buffers. The keys
	// are absolute paths with symbolic links resolved.
	Overlay map[string]string
	// Open, if set, is called instead of [os.Open] by [Sources.Load], for example to confine a program
	// and its includes to some directories.
	Open func(name string) (fs.File, error)
	// Syntax, if set, is called instead of [syntax.Parse], for example to cache its results.
	Syntax func(name, text string) *syntax.File
	// FS, if set, replaces both the disk and the bundled protocols.
	FS fs.FS
	// Suggest, if set, receives suggested simplifications from [Sources.Lint]. They cover only the
	// program formed by the named files, not the programs in directories.
	Suggest func(dedalus.Diagnostics)
	// Unevaluated, if set, receives each program that gets only the static checks of [Sources.Lint],
	// because its directive lacks EOT or EFF.
	Unevaluated func(*Program)

	substitute func(dedalus.Source) string // see [dedalus.Loader]
}

// Load reads and checks a program from files or bundled protocols. It fails with a *LoadError or
// the context's error.
func Load(ctx context.Context, files ...string) (*Program, error) {
	return Sources{}.Load(ctx, files...)
}

// LoadFS is like [Load] but reads from a file system.
func LoadFS(ctx context.Context, files fs.FS, names ...string) (*Program, error) {
	return Sources{FS: files}.Load(ctx, names...)
}

// Parse parses and checks source text, which can include only bundled protocols. Source positions
// use name as the file name. The error is a *LoadError.
func Parse(name, text string) (*Program, error) {
	return Sources{}.Parse(context.Background(), name, text)
}

// Parse is [Parse] with cancellation, and the constants and roles of Define. The text can include only bundled
// protocols or, if FS is set, its files. The error can also be a *DefinitionError or the context's.
func (s Sources) Parse(ctx context.Context, name, text string) (*Program, error) {
	l, err := s.loader(ctx)
	if err != nil {
		return nil, err
	}
	p, found := l.ParseString(name, text)
	if ended := context.Cause(ctx); ended != nil && p == nil {
		return nil, ended
	}
	return loaded(p, found, []string{name}, s)
}

// Load reads and checks a program of one or more files. The error is a *LoadError or the
// context's.
func (s Sources) Load(ctx context.Context, files ...string) (*Program, error) {
	if i := slices.IndexFunc(s.Define, removesGuard); i >= 0 {
		return s.loadWithout(ctx, i, files)
	}
	l, err := s.loader(ctx)
	if err != nil {
		return nil, err
	}
	load := l.Load
	if s.FS != nil {
		load = l.LoadShipped
	}
	program, found := load(files...)
	p, err := loaded(program, found, files, s)
	if ended := context.Cause(ctx); ended != nil && err != nil {
		return nil, ended // canceled while parsing or waiting for standard input
	}
	return p, err
}

// LoadForOldFile is like [Sources.Load], for checking a certificate or a trace of an earlier release.
// If the program has errors only with today's text of a bundled spec, it loads the archived text.
func (s Sources) LoadForOldFile(ctx context.Context, files ...string) (*Program, error) {
	again := s
	again.substitute, again.Syntax = legacy.Substitute, nil
	if s.Stdin != nil { // both attempts need its text
		var read bytes.Buffer
		s.Stdin, again.Stdin = io.TeeReader(s.Stdin, &read), &read
	}
	p, err := s.Load(ctx, files...)
	if errors.As(err, new(*LoadError)) {
		if old, failed := again.Load(ctx, files...); failed == nil {
			return old, nil
		}
	}
	return p, err
}

func (s Sources) loader(ctx context.Context) (dedalus.Loader, error) {
	l := dedalus.Loader{Context: ctx, IncludeDirs: s.Include, Stdin: s.Stdin, Overlay: s.Overlay, Open: s.Open, Syntax: s.Syntax, Library: protocols.Library(), Constants: map[string]string{}}
	if s.FS != nil {
		l.Library = s.FS
	}
	l.Substitute = s.substitute
	l.Roles = map[string][]string{}
	for _, text := range s.Define {
		if text, isRole := strings.CutPrefix(text, dedalus.RolePrefix); isRole {
			if err := defineRole(l.Roles, text); err != nil {
				return l, err
			}
			continue
		}
		if list, accepts := strings.CutPrefix(text, dedalus.AcceptPrefix); accepts {
			codes, err := dedalus.ParseDoubts(list)
			if err != nil {
				return l, &DefinitionError{text, err.Error()}
			}
			l.Accepted = append(l.Accepted, codes...)
			continue
		}
		if removesGuard(text) {
			return l, &DefinitionError{text, "a guard can be removed only from one spec that is loaded from files"}
		}
		name, value, ok := strings.Cut(text, "=")
		if !ok || name == "" {
			return l, &DefinitionError{text, "write NAME=VALUE, such as K=5"}
		}
		if other, twice := l.Constants[name]; twice && other != value {
			return l, &DefinitionError{text, name + " is already given as " + other}
		}
		l.Constants[name] = value
	}
	return l, nil
}

func defineRole(roles map[string][]string, text string) error {
	r, err := dedalus.ParseRole(text)
	if err != nil {
		return &DefinitionError{dedalus.RolePrefix + text, err.Error()}
	}
	if other, twice := roles[r.Name]; twice && !slices.Equal(other, r.Nodes) {
		return &DefinitionError{dedalus.RolePrefix + text, r.Name + " is already given as " + failure.QuoteNodes(other)}
	}
	roles[r.Name] = r.Nodes
	return nil
}

// DefinitionError reports a constant definition that is malformed or conflicts with another.
type DefinitionError struct{ Text, Problem string }

func (e *DefinitionError) Error() string {
	return strconv.Quote(e.Text) + " is not a valid definition: " + e.Problem
}

// Findings returns the static diagnostics that "molly check" prints: the warnings that need no
// evaluation, such as times beyond the directive's EOT, and unused ignore comments.
func (p *Program) Findings() dedalus.Diagnostics { return p.Program.Findings() }

// Select returns the program with only the named invariants and reachability claims. Without names
// it returns p.
func (p *Program) Select(names ...string) (*Program, error) {
	return p.with(p.Program.Select(names...))
}

// with returns a copy of p that wraps the transformed program, or p if it is unchanged or err is set.
func (p *Program) with(changed *dedalus.Program, err error) (*Program, error) {
	if err != nil || changed == p.Program {
		return p, err
	}
	q := *p
	q.Program = changed
	return &q, nil
}

// Name returns the program's file names and any removed guard, for use in messages.
func (p *Program) Name() string { return p.Datalog().Named(strings.Join(p.Files, " ")) }

func loaded(p *dedalus.Program, found dedalus.Diagnostics, files []string, s Sources) (*Program, error) {
	if p == nil {
		return nil, &LoadError{found}
	}
	return &Program{Program: p, Files: files, Include: s.Include, Define: s.Define, Warnings: found}, nil
}

// LoadError reports an invalid program.
type LoadError struct {
	// Diagnostics holds both errors and warnings.
	Diagnostics dedalus.Diagnostics
}

// Error renders the errors with their source lines.
func (e *LoadError) Error() string {
	var b strings.Builder
	_ = e.Diagnostics.Errors().Render(&b) // writing to a Builder cannot fail
	return strings.TrimSuffix(b.String(), "\n")
}

// Files lists the named files and the .ded files under the named directories, skipping entries that
// begin with a dot. The list has no duplicates, follows the order of the arguments, and is sorted
// within each directory.
func Files(names ...string) ([]string, error) { return expect.Find(nil, names...) }

// Format returns the source in canonical formatting (docs/integrations.md), preserving its meaning and
// comments. If the file name ends in .md, the text is Markdown and its code blocks are formatted.
// Syntax errors are returned as a *format.Error.
func Format(name, text string) (string, error) { return format.Text(name, text) }

// Protocol is a bundled protocol with its default failure model and its expectations. Its EOT is 0 if
// it leaves the bounds to Molly.
type Protocol = expect.Protocol

// Protocols lists the named bundled protocols or directories of them, or all if no name is given.
// An unknown name returns an *UnknownProtocolError.
func Protocols(names ...string) ([]Protocol, error) {
	chosen := protocols.All()
	if len(names) > 0 {
		chosen = nil
		for _, n := range names {
			found, err := named(n)
			if err != nil {
				return nil, err
			}
			chosen = append(chosen, found...)
		}
	}
	var list []Protocol
	for _, p := range chosen {
		f, err := expect.ReadShipped(dedalus.Loader{Library: protocols.Library()}, p.File())
		if err != nil {
			return nil, err
		}
		s, err := ownSetting(f.Program)
		if err != nil {
			return nil, err
		}
		list = append(list, Protocol{Name: p.Name, Title: p.Title, Setting: s, Expected: f.Expectations})
	}
	return list, nil
}

// ownSetting returns the failure model of a protocol's directive. EOT and EFF are 0 if it has no bounds.
func ownSetting(p *dedalus.Program) (dedalus.Setting, error) {
	if p.Settings().EOT != nil {
		return p.Setting(dedalus.Settings{})
	}
	s, err := p.UnlistedSetting(dedalus.Settings{EOT: new(1), EFF: new(0)})
	s.Spec.EOT = 0
	return s, err
}

// The default bounds of the bundled protocols that set none. An exact search takes seconds.
const (
	bundledEOT = 6
	bundledEFF = 3
)

// withBundledBounds completes the bounds of a bundled protocol, because callers rely on every such
// protocol having a [Question].
func (p *Program) withBundledBounds(o Options) Options {
	if p.Settings().EOT != nil || !p.isBundled() {
		return o
	}
	if o.EOT == nil {
		eff := cmp.Or(o.EFF, new(0))
		o.EOT = new(max(bundledEOT, *eff))
	}
	if o.EFF == nil {
		o.EFF = new(min(bundledEFF, *o.EOT))
	}
	return o
}

// isBundled compares the text too, because a file on disk can have the name of a bundled protocol.
func (p *Program) isBundled() bool {
	if len(p.Files) != 1 {
		return false
	}
	bundled, found := protocols.Text(p.Files[0])
	for _, source := range p.Sources() {
		if found && source.Text == bundled {
			return true
		}
	}
	return false
}

func named(name string) ([]protocols.Protocol, error) {
	if found := protocols.Named(name); found != nil {
		return found, nil
	}
	var names []string
	for _, p := range protocols.All() {
		names = append(names, p.Name)
	}
	return nil, &UnknownProtocolError{name, nearest.Word(name, names)}
}

// UnknownProtocolError reports a name that matches no bundled protocol.
type UnknownProtocolError struct {
	Name string
	Near string // a similar name to suggest, or ""
}

func (e *UnknownProtocolError) Error() string {
	return "unknown bundled protocol " + text.Quote(e.Name) + nearest.Question(e.Near)
}

// CopyProtocol copies a bundled protocol, or a directory of them, and their includes into a
// directory, creating it if necessary. It returns the paths of the copies. If a target exists with
// different content, it copies nothing and returns an error. It can also fail with an
// *UnknownProtocolError or a file system error.
func CopyProtocol(name, folder string) ([]string, error) {
	chosen, err := named(name)
	if err != nil {
		return nil, err
	}
	files, err := withIncludes(chosen)
	if err != nil {
		return nil, err
	}
	var paths []string
	texts := map[string][]byte{} // the contents of the copies, by target path
	for _, f := range files {
		content, err := fs.ReadFile(protocols.Library(), f)
		if err != nil {
			return nil, err
		}
		target := filepath.Join(folder, path.Base(f))
		paths = append(paths, target)
		old, err := os.ReadFile(target)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			texts[target] = content
		case err != nil:
			return nil, err
		case string(old) != string(content):
			return nil, &otherFileError{target}
		}
	}
	if err := os.MkdirAll(folder, 0o777); err != nil {
		return nil, err
	}
	for _, target := range paths {
		if content, fresh := texts[target]; fresh {
			if err := atomicfile.Write(target, atomicfile.New, content); err != nil {
				return nil, err
			}
		}
	}
	return paths, nil
}

// otherFileError reports that the target of a copy exists with different content.
type otherFileError struct{ Path string }

func (e *otherFileError) Error() string {
	return e.Path + " already exists with different content: nothing was copied"
}

// withIncludes lists the files of the protocols and their includes, sorted. They share one
// directory, so they can be copied into one.
func withIncludes(list []protocols.Protocol) ([]string, error) {
	var files []string
	for _, p := range list {
		program, found := dedalus.Loader{Library: protocols.Library()}.LoadShipped(p.File())
		if program == nil {
			return nil, fmt.Errorf("%s: %s", p.Name, found[0].Message)
		}
		for _, s := range program.Sources() {
			files = append(files, s.Name)
		}
	}
	slices.Sort(files)
	return slices.Compact(files), nil
}
