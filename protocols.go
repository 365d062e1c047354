package molly

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"molly/dedalus"
	"molly/internal/base/atomicfile"
	"molly/internal/base/nearest"
	"molly/internal/output/text"
	"molly/protocols"
	"molly/verify/expect"
)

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
// different content, it copies nothing and returns an *OtherFileError. It can also fail with an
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
			return nil, &OtherFileError{target}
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

// OtherFileError reports that the target of a copy exists with different content.
type OtherFileError struct{ Path string }

func (e *OtherFileError) Error() string {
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
