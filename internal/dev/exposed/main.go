// Command exposed filters a report of apidiff -m -allow-internal. It keeps the changes to public
// packages, and to the internal types that those expose through aliases, fields and signatures.
//
// .ci/apidiff runs it in the directory of the released module:
//
//	exposed MODULE < report
package main

import (
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"log"
	"os"
	"os/exec"
	"regexp"
	"strings"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: exposed MODULE < report")
	}
	api, err := load(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	report, err := io.ReadAll(os.Stdin)
	if err != nil {
		log.Fatal(err)
	}
	for change := range strings.Lines(string(report)) {
		if api.affectedBy(change) {
			fmt.Print(change)
		}
	}
}

// surface is the part of a module that its users can reach.
type surface struct {
	module  string
	reached map[string]bool // each named type as PATH.NAME, and its PATH
	methods map[string]bool // the method sets of those types, as NAME.METHOD
	visited map[types.Type]bool
}

// load reads the compiler's export data for the module in the working directory.
func load(module string) (*surface, error) {
	list := exec.Command("go", "list", "-export", "-f", "{{.ImportPath}} {{.Export}}", "./...")
	list.Stderr = os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	for line := range strings.Lines(string(out)) {
		if path, file, compiled := strings.Cut(strings.TrimSpace(line), " "); compiled {
			files[path] = file
		}
	}
	open := func(path string) (io.ReadCloser, error) { return os.Open(files[path]) }
	packages := importer.ForCompiler(token.NewFileSet(), "gc", open)
	s := &surface{
		module:  module,
		reached: map[string]bool{},
		methods: map[string]bool{},
		visited: map[types.Type]bool{},
	}
	for path := range files {
		if isInternal(path) {
			continue
		}
		p, err := packages.Import(path)
		if err != nil {
			return nil, err
		}
		for _, name := range p.Scope().Names() {
			s.visitExported(p.Scope().Lookup(name))
		}
	}
	return s, nil
}

func isInternal(path string) bool { return strings.Contains(path+"/", "/internal/") }

func (s *surface) visitExported(o types.Object) {
	if o.Exported() {
		s.visit(o.Type())
	}
}

func (s *surface) visit(t types.Type) {
	if s.visited[t] {
		return
	}
	s.visited[t] = true
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		if p := t.Obj().Pkg(); p != nil {
			s.reached[p.Path()] = true
			s.reached[p.Path()+"."+t.Obj().Name()] = true
		}
		for _, receiver := range []types.Type{t, types.NewPointer(t)} {
			for method := range types.NewMethodSet(receiver).Methods() {
				s.methods[t.Obj().Name()+"."+method.Obj().Name()] = true
				s.visitExported(method.Obj())
			}
		}
		s.visit(t.Underlying())
	case *types.Struct:
		for field := range t.Fields() {
			if field.Exported() || field.Embedded() {
				s.visit(field.Type())
			}
		}
	case *types.Interface:
		for method := range t.Methods() {
			s.visitExported(method)
		}
	case *types.Signature:
		s.visit(t.Params())
		s.visit(t.Results())
	case *types.Tuple:
		for v := range t.Variables() {
			s.visit(v.Type())
		}
	case *types.Map:
		s.visit(t.Key())
		s.visit(t.Elem())
	case interface{ Elem() types.Type }:
		s.visit(t.Elem())
	}
}

var (
	packageChange = regexp.MustCompile(`^- package (\S+):`)
	// A promoted method is reported under the embedded type. The outer type has no path.
	promotedChange = regexp.MustCompile(`^- \S+\.(\w+), method set of \*?(\w+)`)
	// This note is about an object that has its own line too.
	duplicateNote = regexp.MustCompile(`^(! second, different message|  first: |  second: )`)
	// The subject is a name or a receiver, as in "- ./internal/p.(*T).M: removed".
	objectChange = regexp.MustCompile(`^- \.(/[^.]+)\.[(*]*(\w+)`)
)

// affectedBy reports whether a line of the report concerns users. A line of an unknown form does.
func (s *surface) affectedBy(change string) bool {
	if m := packageChange.FindStringSubmatch(change); m != nil {
		return !isInternal(m[1]) || s.reached[m[1]]
	}
	if m := promotedChange.FindStringSubmatch(change); m != nil {
		return s.methods[m[2]+"."+m[1]]
	}
	if m := objectChange.FindStringSubmatch(change); m != nil {
		path := s.module + m[1]
		return !isInternal(path) || s.reached[path+"."+m[2]]
	}
	return !duplicateNote.MatchString(change)
}
