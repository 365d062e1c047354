package bysize

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/internal/base/textfile"
	"molly/internal/spec/roles"
	"molly/verify/certify"
	"molly/verify/prove"
)

// The file has a line with its format, a line with the role, and then the two lines of each ordinary certificate.
// Those list the nodes of their roles, so the file states no size that a check would not confirm.
const (
	// The name extends that of an ordinary certificate, so that earlier releases refuse the file as a newer
	// version of that format.
	formatName = "molly inductive invariant by size"
	header     = formatName + " 1"
)

// Certificate returns the file with the proofs of all sizes.
func (t *Table) Certificate() ([]byte, error) {
	if t.Verdict() != Proved {
		return nil, errors.New("with --sizes, every size must be proved")
	}
	file := []byte(header + "\n" + dedalus.RolePrefix + t.Role.Name + "\n")
	for _, row := range t.Rows {
		file = append(file, row.Proof.Certificate(row.Program.Program).Bytes()...)
	}
	return file, nil
}

// IsCertificate reports whether a file claims to be that of [Table.Certificate], in any version.
func IsCertificate(file []byte) bool {
	return bytes.HasPrefix(textfile.Decode(file), []byte(formatName))
}

// Certificates has the proofs of a file.
type Certificates struct {
	Role   string
	Proofs []*prove.Certificate
}

// ParseCertificate reads the file of [Table.Certificate].
func ParseCertificate(file []byte) (*Certificates, error) {
	lines := strings.Split(strings.TrimSpace(string(textfile.Decode(file))), "\n")
	if strings.TrimSpace(lines[0]) != header {
		return nil, fmt.Errorf("line 1 is not %q: the file may come from a newer release", header)
	}
	const preamble = 2
	if len(lines) < preamble+2 || len(lines)%2 != 0 || !strings.HasPrefix(lines[1], dedalus.RolePrefix) {
		return nil, errors.New("the file is truncated: it needs a role in line 2, and then two lines for each proof")
	}
	c := &Certificates{Role: strings.TrimSpace(strings.TrimPrefix(lines[1], dedalus.RolePrefix))}
	for i := preamble; i < len(lines); i += 2 {
		proof, err := prove.ParseCertificate([]byte(lines[i] + "\n" + lines[i+1]))
		if err != nil {
			return nil, fmt.Errorf("the proof that begins in line %d: %w", i+1, err)
		}
		c.Proofs = append(c.Proofs, proof)
	}
	return c, nil
}

// ProgramOf returns the program for which a proof was issued, and its size. Only the role of the file, and those that
// contain it, differ from the given program. The error is a *certify.InvalidError.
func (c *Certificates) ProgramOf(
	ctx context.Context, p *molly.Program, proof *prove.Certificate,
) (_ *molly.Program, size int, _ error) {
	role, err := roles.Named(p.Program, c.Role)
	if err != nil {
		return nil, 0, &certify.InvalidError{Text: err.Error()}
	}
	nodes := c.nodesOf(proof)
	if nodes == nil {
		return nil, 0, &certify.InvalidError{Text: "it lists no nodes for the role " + c.Role}
	}
	other := *p
	other.Program, _ = p.WithRoles(ctx, roles.Replace(p.Program, role, nodes)...)
	if other.Program == nil {
		return nil, 0, cmp.Or[error](context.Cause(ctx), &certify.InvalidError{Text: "its roles do not fit the spec"})
	}
	return &other, len(nodes), nil
}

// nodesOf returns the nodes that a proof has in the role of the file.
func (c *Certificates) nodesOf(proof *prove.Certificate) []string {
	return definedNodes(proof.Constants, c.Role)
}

// MissesRequest returns why no proof is for the nodes that the user has listed for the role, or "".
func (c *Certificates) MissesRequest(p *molly.Program) string {
	requested := definedNodes(p.Define, c.Role)
	if requested == nil {
		return ""
	}
	var proved []string
	for _, proof := range c.Proofs {
		nodes := c.nodesOf(proof)
		if slices.Equal(slices.Sorted(slices.Values(nodes)), slices.Sorted(slices.Values(requested))) {
			return ""
		}
		proved = append(proved, roles.List(nodes))
	}
	return fmt.Sprintf("the certificate has proofs for the role %s with %s, but %s was requested",
		c.Role, strings.Join(proved, " and with "), roles.List(requested))
}

// CheckDefinitions returns the definitions with which check-certificate accepts the file of a table of p. The user's
// nodes for the role need not be among the sizes.
func (t *Table) CheckDefinitions(p *molly.Program) []string {
	if definedNodes(p.Define, t.Role.Name) == nil {
		return p.Define
	}
	return t.Rows[len(t.Rows)-1].Program.Define
}

// definedNodes returns the nodes of a role in a list of constants and roles, or nil.
func definedNodes(definitions []string, role string) (nodes []string) {
	for _, definition := range definitions {
		text, isRole := strings.CutPrefix(definition, dedalus.RolePrefix)
		if r, err := dedalus.ParseRole(text); isRole && err == nil && r.Name == role {
			nodes = r.Nodes
		}
	}
	return nodes
}
