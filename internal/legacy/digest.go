package legacy

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/internal/proof/trusted/certify"
)

// Releases 0.1.0 and 0.2.0 named a program by a digest: the SHA-256 of the SHA-256 hashes of its files,
// one per line.

// released lists the library files of the two releases that stored digests. Each line has the
// release, the path, the SHA-256 of the file and its dedalus.Source.Identity.
//
//go:embed released.txt
var released string

// Digests returns the digests under which earlier releases may have stored a program: those
// of its files with either line ending, and of released library files with the same tokens.
func Digests(p *dedalus.Program) []string {
	if slices.ContainsFunc(p.Sources(), hasConfinedConstant) {
		return nil
	}
	var digests []string
	// Earlier releases misread a lone CR, so their results for such a file do not apply.
	if !slices.ContainsFunc(p.Sources(), hasLoneCR) {
		digests = append(digests, hashSources(p, func(s dedalus.Source) string { return hash(s.Bytes()) }))
	}
	for _, ending := range []string{"\n", "\r\n"} {
		for _, mark := range []string{"", "\uFEFF"} {
			saved := func(text string) string { return hash([]byte(mark + strings.ReplaceAll(text, "\n", ending))) }
			digests = append(digests,
				hashSources(p, func(s dedalus.Source) string { return saved(s.Text) }),
				hashSources(p, func(s dedalus.Source) string { return saved(strings.TrimRight(s.Text, "\n") + "\n") }))
		}
	}
	for _, release := range []string{"9c7cf0f", "4ac0442"} {
		digests = append(digests, hashSources(p, func(s dedalus.Source) string { return releasedHash(release, s) }))
	}
	return digests
}

// hasConfinedConstant reports whether earlier releases replaced a variable of a bundled spec by a
// constant of s. Only then does its identity depend on more than its text.
func hasConfinedConstant(s dedalus.Source) bool {
	return s.Identity() != dedalus.Source{Name: s.Name, Text: s.Text}.Identity()
}

func hasLoneCR(s dedalus.Source) bool {
	return strings.Contains(strings.ReplaceAll(string(s.Bytes()), "\r\n", ""), "\r")
}

// releasedHash returns the hash of a release's library file with the same tokens as s, or else
// the hash of s itself.
func releasedHash(release string, s dedalus.Source) string {
	identity := certify.SourceIdentity(s)
	for line := range strings.Lines(released) {
		f := strings.Fields(line) // release, path, hash, identity
		pathMatches := !s.Library || f[1] == s.Name
		if f[0] == release && f[3] == identity && pathMatches {
			return f[2]
		}
	}
	return hash([]byte(s.Text))
}

func hashSources(p *dedalus.Program, hashOf func(dedalus.Source) string) string {
	var lines []byte
	for _, s := range p.Sources() {
		lines = append(lines, hashOf(s)+"\n"...)
	}
	return hash(lines)
}

func hash(text []byte) string { return fmt.Sprintf("%x", sha256.Sum256(text)) }
