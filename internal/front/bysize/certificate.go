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

// ProgramOf returns the program for which a proof was issued, and its size. Only the role of the file, and those with
// the same nodes, differ from the given program. The error is a *certify.InvalidError.
func (c *Certificates) ProgramOf(
	ctx context.Context, p *molly.Program, proof *prove.Certificate,
) (_ *molly.Program, size int, _ error) {
	role, err := roles.Named(p.Program, c.Role)
	if err != nil {
		return nil, 0, &certify.InvalidError{Text: err.Error()}
	}
	var resized []dedalus.Role
	for _, constant := range proof.Constants {
		text, isRole := strings.CutPrefix(constant, dedalus.RolePrefix)
		stored, err := dedalus.ParseRole(text)
		isTwin := func(r dedalus.Role) bool { return r.Name == stored.Name }
		if isRole && err == nil && slices.ContainsFunc(roles.Twins(p.Program, role), isTwin) {
			resized = append(resized, stored)
		}
	}
	other := *p
	other.Program, _ = p.WithRoles(ctx, resized...)
	if other.Program == nil {
		return nil, 0, cmp.Or[error](context.Cause(ctx), &certify.InvalidError{Text: "its roles do not fit the spec"})
	}
	role, _ = roles.Named(other.Program, c.Role)
	return &other, len(role.Nodes), nil
}
