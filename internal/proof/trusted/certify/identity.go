package certify

import (
	"cmp"
	"strings"

	"molly/dedalus"
)

// identityPrefix distinguishes an Identity from the digests of old certificates.
const identityPrefix = "tokens:"

// Identity identifies a program by its tokens and directives, independently of other comments
// and of formatting.
func Identity(p *dedalus.Program) string {
	var lines []byte
	for _, s := range p.Sources() {
		lines = append(lines, SourceIdentity(s)+"\n"...)
	}
	return identityPrefix + hash(lines)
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

// SourceIdentity returns the part of an [Identity] that stands for one file.
func SourceIdentity(s dedalus.Source) string {
	identity := s.Identity()
	return cmp.Or(raisedBounds[identity], identity)
}

// checkProgram returns an error unless the certificate was issued for p.
func (c *Certificate) checkProgram(p *dedalus.Program) error {
	if c.Program == Identity(p) {
		return nil
	}
	cause := "the clauses or directives have changed"
	if first := p.Sources()[0]; first.Library {
		cause = "the bundled protocol " + strings.TrimSuffix(first.Name, ".ded") + " has changed in the library"
	}
	return invalid("the certificate is for another program, or %s since it was issued; reissue it with verify --certificate", cause)
}
