package wasm

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// ManifestVersion numbers the interface between a module and its Kernel.
const ManifestVersion = 1

const manifestSection = "molly"

// Manifest marks a module that molly build has produced.
type Manifest struct {
	Version    int      `json:"version"`
	Assertions []string `json:"assertions"` // that some run must satisfy
	// Sources has the SourceHash of the user's files, by their path from the module's directory.
	Sources map[string]string `json:"sources,omitempty"`
}

// SourceHash identifies the content of a file. It is "" unless that is a regular file.
func SourceHash(file string) string {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	text, _ := os.ReadFile(file) // an unreadable file counts as changed
	return fmt.Sprintf("%.8x", sha256.Sum256(text))
}

// Stale describes a source file that has changed since the module was built, or is "".
func (m *Manifest) Stale(module string) string {
	for _, name := range slices.Sorted(maps.Keys(m.Sources)) {
		file := filepath.Join(filepath.Dir(module), filepath.FromSlash(name))
		if hash := SourceHash(file); hash != "" && hash != m.Sources[name] { // a copy may have no source
			return fmt.Sprintf("%s has changed since %s was built: run molly build again", file, module)
		}
	}
	return ""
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
