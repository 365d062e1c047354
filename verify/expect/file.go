package expect

import (
	"cmp"
	"context"
	"io/fs"
	"path/filepath"
	"time"
	"unicode/utf8"

	"molly/dedalus"
	"molly/internal/base/textfile"
)

// File is a program with its expectations.
//
// Invariant: Program is nil if and only if it failed to load, and Errors then has the reasons.
// Errors also lists invalid expectations, which Expectations omits.
type File struct {
	Name         string
	Program      *dedalus.Program
	Expectations []Expectation
	Errors       dedalus.Diagnostics
	Warnings     dedalus.Diagnostics // static warnings under the file's directive
	Limit        time.Duration       // time limit per expectation; 0 means none
	Effort       int                 // as for molly verify, in about CPU seconds; 0 means 20
	Define       []string            // overridden constants, as NAME=VALUE
	Certificates string              // output directory for certificates; "" disables them
}

// Protocol is a bundled program with its default failure model and its expectations.
type Protocol struct {
	Name, Title string
	dedalus.Setting
	Expected []Expectation
}

// Read loads a file from disk, or else from the bundled protocols. It returns nil if the file has
// no expectations.
func Read(l dedalus.Loader, name string) (*File, error) {
	text, err := textfile.ReadFile(name, textfile.MaxSize)
	if err == nil {
		return read(l.Context, name, string(text), l.Load), nil
	}
	if f, e := ReadShipped(l, name); e == nil {
		return f, nil
	}
	return nil, err
}

// ReadShipped loads a bundled file, ignoring any file of that name on disk.
func ReadShipped(l dedalus.Loader, name string) (*File, error) {
	if l.Library == nil {
		return nil, fs.ErrNotExist
	}
	text, err := fs.ReadFile(l.Library, filepath.ToSlash(name))
	if err != nil {
		return nil, err
	}
	return read(l.Context, name, string(text), func(names ...string) (*dedalus.Program, dedalus.Diagnostics) {
		return l.LoadShipped(names[0])
	}), nil
}

func read(ctx context.Context, name, text string, load func(...string) (*dedalus.Program, dedalus.Diagnostics)) *File {
	comments := dedalus.Comments(ctx, name, text)
	if utf8.ValidString(text) && !Has(comments) && !dedalus.HasStrayComment(name, text) {
		return nil
	}
	f := &File{Name: name}
	program, found := load(name)
	f.Program, f.Errors, f.Warnings = program, found.Errors(), found.Warnings()
	if program != nil {
		f.Warnings = program.Findings()
		f.Expectations, f.Errors = Parse(cmp.Or(ctx, context.Background()), comments, program)
	}
	return f
}

// Names are the names of the expectations.
func (f *File) Names() []string {
	names := make([]string, len(f.Expectations))
	for i, e := range f.Expectations {
		names[i] = e.Name
	}
	return names
}
