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
// with smaller default bounds, or without a statement on their network. Only the directive differs, and certificates
// and journals record their own failure model, so they remain valid.
var raisedBounds = map[string]string{
	// agreement/multi-paxos.ded
	"1039d0c58f0e97baf3489c5f8e25f4120ac79d17b3f37d4fbcab9a3c6c8cfbc6": "be3778a55ae2d280737635ed940badee05179dda475de06b299e92761501ba65",
	// agreement/paxos.ded
	"9975c25870bb84b7d010ac9f8e98fc40413e147e886660c7b75d2e8daa62c7df": "4fecbc7c6610f3ed3ecbd1ecd3e52ea4a3e9f5b6a14074da920adce963e58aca",
	// agreement/raft.ded
	"632bf1fc93c87ba71f3e7a24069ed59aeca653521e22119a9eb708f62b28a1b2": "b3e6103b60560198a9c16448ea57580fd44b76c5a8c10f370603c9b0f2e05db7",
	// delivery/alternating-bit.ded
	"7240bbff21960a84872385da03a6ef41644f3effdce14c6d29a9ccc496e3989c": "a7746eb2b56ebfa0147b782201067ef2de73fd70c3350152d2c59cb2597df81c",
	// delivery/counter.ded
	"e35470bb062c0de426ced07b5ca3fe509cd3a210c046b170fbc6dc587947f20c": "ede09049aa6f2abe170f95383874b9361c91b59b09c9656b3b66295ebee1571c",
	// replication/append.ded
	"56dd51d315e8b29588483233cbe0eff66511ec2b91b4daf9c8c79a562f2092d5": "3d36204a71c850db4ab2520bff77c34d43e5a1628736439ebd59fb545824952d",
	// replication/lease.ded
	"50c8f30dd738ffb0b890f59d96d295fc108e8bee2123de26030a951cc8ca551d": "52f361645c98b36bee111aa7510815ffde5d2c93b028e66a8d65f9ada37cbc7f",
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
