package playground

import (
	"path"
	"path/filepath"
	"strings"

	"molly/dedalus"
)

// Program is a program that a page opens with.
type Program struct {
	Main  string            `json:"main"`            // name of the main file
	Files map[string]string `json:"files,omitempty"` // file contents by name, except for bundled files
}

// Opens converts loaded sources to a Program. The first source is the main file. Files from disk
// are named relative to their closest common directory.
func Opens(sources []dedalus.Source) Program {
	p := Program{Files: map[string]string{}}
	top := ""
	for _, s := range sources {
		if s.Path != "" {
			top = commonDir(top, filepath.ToSlash(filepath.Dir(s.Path)))
		}
	}
	for _, s := range sources {
		name := s.Name
		switch {
		case s.Path != "":
			name = strings.TrimPrefix(strings.TrimPrefix(filepath.ToSlash(s.Path), top), "/")
		case !s.Library:
			name = "program.ded" // standard input
		}
		if p.Main == "" {
			p.Main = name
		}
		if !s.Library {
			p.Files[name] = s.Text
		}
	}
	return p
}

// commonDir returns the closest common ancestor of two directories, or b if a is "".
func commonDir(a, b string) string {
	if a == "" {
		return b
	}
	for a != b && a != path.Dir(a) {
		if strings.HasPrefix(b+"/", strings.TrimSuffix(a, "/")+"/") {
			return a
		}
		a = path.Dir(a)
	}
	return a
}
