package wasm

import (
	"bytes"
	"encoding/json"
	"slices"
)

// ManifestVersion numbers the interface between a module and the simulator. Modules of version 1
// use WASI and a Kernel; later ones make the system calls of Linux.
const ManifestVersion = 2

const manifestSection = "molly"

// Manifest marks a module that molly build has produced.
type Manifest struct {
	Version    int      `json:"version"`
	Assertions []string `json:"assertions"` // that some run must satisfy
	// Sources has the SourceHash of the user's files, by their path from the module's directory.
	Sources map[string]string `json:"sources,omitempty"`
	// Patterns select the files that are all in Sources, by the path of their directory.
	Patterns map[string][]string `json:"patterns,omitempty"`

	Package string   `json:"package,omitempty"`  // the import path
	Flags   []string `json:"flags,omitempty"`    // of go build, unless a cluster file has them
	BuildID string   `json:"build_id,omitempty"` // of the compiled packages and the flags
}

// AppendTo adds the manifest to a module, as a custom section.
func (m Manifest) AppendTo(module []byte) []byte {
	text, _ := json.Marshal(m)
	content := slices.Concat(sized([]byte(manifestSection)), text)
	return append(append(module, customSection), sized(content)...)
}

// ManifestOf returns the manifest of a module, or nil.
func ManifestOf(module []byte) (m *Manifest) {
	if json.Unmarshal(findCustom(module, manifestSection).data, &m) != nil {
		return nil
	}
	return m
}

// findCustom returns the content of a custom section, which is empty if the section is missing.
func findCustom(module []byte, name string) *reader {
	for r := (&reader{bytes.TrimPrefix(module, []byte(magic)), new(error)}); r.more(); {
		if id, section := r.byte(), r.block(); id == customSection && string(section.block().data) == name {
			return section
		}
	}
	return &reader{nil, new(error)}
}
