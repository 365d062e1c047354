package certify

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"

	"molly/dedalus"
)

// identityPrefix distinguishes an Identity from a Digest.
const identityPrefix = "tokens:"

// Identity identifies a program by its tokens and directives, independently of other comments
// and of formatting. Certificates of version 3 store it; earlier versions store a [Digest].
func Identity(p *dedalus.Program) string {
	return identityPrefix + hashSources(p, sourceIdentity)
}

// raisedBounds maps the identities of bundled files to those that they had when they were released
// with smaller default bounds. Only the directive differs, and certificates and journals record
// their own bounds, so they remain valid.
var raisedBounds = map[string]string{
	// agreement/multi-paxos.ded
	"d055ac3968e89b7ac0e28272d11013fb6b00d321f396c9d55f8d5319269fff6b": "be3778a55ae2d280737635ed940badee05179dda475de06b299e92761501ba65",
	// agreement/paxos.ded
	"9975c25870bb84b7d010ac9f8e98fc40413e147e886660c7b75d2e8daa62c7df": "4fecbc7c6610f3ed3ecbd1ecd3e52ea4a3e9f5b6a14074da920adce963e58aca",
	// agreement/raft.ded
	"632bf1fc93c87ba71f3e7a24069ed59aeca653521e22119a9eb708f62b28a1b2": "b3e6103b60560198a9c16448ea57580fd44b76c5a8c10f370603c9b0f2e05db7",
}

func sourceIdentity(s dedalus.Source) string {
	identity := s.Identity()
	return cmp.Or(raisedBounds[identity], identity)
}

func hashSources(p *dedalus.Program, hashOf func(dedalus.Source) string) string {
	var lines []byte
	for _, s := range p.Sources() {
		lines = append(lines, hashOf(s)+"\n"...)
	}
	return hash(lines)
}

// released lists the library files of the two releases that stored digests. Each line has the
// release, the path, the SHA-256 of the file and its dedalus.Source.Identity.
//
//go:embed released.txt
var released string

// LegacyDigests returns the digests under which earlier releases may have stored a program: those
// of its files with either line ending, and of released library files with the same tokens.
func LegacyDigests(p *dedalus.Program) []string {
	if slices.ContainsFunc(p.Sources(), hasConfinedConstant) {
		return nil
	}
	var digests []string
	// Earlier releases misread a lone CR, so their results for such a file do not apply.
	if !slices.ContainsFunc(p.Sources(), hasLoneCR) {
		digests = append(digests, Digest(p))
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
	identity := sourceIdentity(s)
	for line := range strings.Lines(released) {
		f := strings.Fields(line) // release, path, hash, identity
		pathMatches := !s.Library || f[1] == s.Name
		if f[0] == release && f[3] == identity && pathMatches {
			return f[2]
		}
	}
	return hash([]byte(s.Text))
}

// checkProgram returns an error unless the certificate was issued for p.
func (c *Certificate) checkProgram(p *dedalus.Program) error {
	legacy := !strings.HasPrefix(c.Program, identityPrefix)
	if c.Program == Identity(p) {
		return nil
	}
	if legacy && slices.Contains(LegacyDigests(p), c.Program) {
		return nil
	}
	if slices.ContainsFunc(p.Sources(), hasConfinedConstant) {
		return invalid("the certificate is for another program, or from a release in which a constant " +
			"replaced a variable of the bundled spec; reissue it with verify --certificate")
	}
	cause := "the clauses or directives have changed"
	if first := p.Sources()[0]; first.Library {
		cause = "the bundled protocol " + strings.TrimSuffix(first.Name, ".ded") + " has changed in the library"
	} else if legacy {
		cause = "the source text (including comments, for this certificate version) has changed"
	}
	return invalid("the certificate is for another program, or %s since it was issued; reissue it with verify --certificate", cause)
}
