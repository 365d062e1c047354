// Package protocols embeds the bundled Dedalus specs and their expected verdicts, so that `molly
// verify delivery/ack` works in any directory.
//
// Each protocol begins with a comment that has its title on the first line, then a directive with
// an interesting failure model, then a description. Files without a directive are include files.
// The directives of the series consensus leave EOT and EFF to Molly.
//
// Users include these specs and store certificates for them, so a test pins the identity of each file.
package protocols

import (
	"embed"
	"io/fs"
	"path"
	"strings"
)

//go:embed agreement commit consensus delivery replication starter
var files embed.FS

// Library returns the files; a protocol's name is its path without ".ded".
func Library() fs.FS { return files }

// Protocol is a bundled spec.
type Protocol struct {
	Name  string // such as "delivery/ack"
	Title string // the first line of its comment
}

// File is the protocol's path in the library.
func (p Protocol) File() string { return p.Name + ".ded" }

// All lists the protocols, sorted by name.
func All() []Protocol {
	var list []Protocol
	err := fs.WalkDir(files, ".", func(file string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || path.Ext(file) != ".ded" {
			return err
		}
		text, err := fs.ReadFile(files, file)
		if err != nil || !strings.Contains(string(text), "\n// molly:") {
			return err
		}
		title, _, _ := strings.Cut(string(text), "\n")
		list = append(list, Protocol{
			Name:  strings.TrimSuffix(file, ".ded"),
			Title: strings.TrimSpace(strings.TrimPrefix(title, "//")),
		})
		return nil
	})
	if err != nil {
		panic("protocols: the embedded files cannot be read: " + err.Error())
	}
	return list
}

// Named lists the protocol with a name, or all protocols in a directory.
func Named(name string) []Protocol {
	name = strings.TrimSuffix(strings.TrimSuffix(name, "/"), ".ded")
	var list []Protocol
	for _, p := range All() {
		if p.Name == name || strings.HasPrefix(p.Name, name+"/") {
			list = append(list, p)
		}
	}
	return list
}

// Text returns the source of a protocol, or of an include file such as delivery/network.
func Text(name string) (text string, found bool) {
	for _, file := range []string{name, name + ".ded"} {
		if text, err := fs.ReadFile(files, file); err == nil {
			return string(text), true
		}
	}
	return "", false
}
