package grid

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/textfile"
	"molly/internal/proof/trusted/certify"
	"molly/internal/spec/roles"
	"molly/verify/prove"
)

// The file has a line with its format, a line with the axes, and then the two lines of each ordinary certificate.
// Those have their constants, roles and failure model, so the file states no value that a check would not confirm.
const (
	// The names extend that of an ordinary certificate, so that earlier releases refuse the file as a newer
	// version of that format.
	formatName  = "molly inductive invariant by "
	sizeHeader  = formatName + "size 1" // if only a size varies
	valueHeader = formatName + "value 1"
)

func (axes Axes) header() string {
	if axes.OnlySizes() {
		return sizeHeader
	}
	return valueHeader
}

// Certificate returns the file with the proofs of all cells that pass.
func (t *Table) Certificate() ([]byte, error) {
	proved, _ := t.with(Proved)
	bounded, _ := t.with(Certified)
	switch {
	case t.Axes.OnlySizes() && t.Verdict() != Proved:
		return nil, errors.New("with --sizes, every size must be proved")
	case bounded != nil:
		return nil, errors.New("the certificate of a table has only proofs for all run lengths; remove EOT and EFF")
	case proved == nil:
		return nil, errors.New("no cell is proved")
	}
	file := []byte(t.Axes.header() + "\n" + t.Axes.String() + "\n")
	for _, c := range t.Cells {
		if c.Verdict == Proved {
			file = append(file, c.Proof.Certificate(c.Program.Program).Bytes()...)
		}
	}
	return file, nil
}

// CheckDefinitions returns the definitions with which check-certificate accepts the file of a table of p. The user's
// nodes for a resized role need not be among the sizes.
func (t *Table) CheckDefinitions(p *molly.Program) []string {
	last := t.nearestProved(len(t.Cells) - 1)
	if last == nil || definedNodes(p.Define, t.role.Name) == nil {
		return p.Define
	}
	return slices.DeleteFunc(slices.Clone(last.Program.Define), t.Axes.varies)
}

func (t *Table) nearestProved(i int) *Cell {
	if proved := t.byDistance(i, Proved); proved != nil {
		return &t.Cells[proved[0]]
	}
	return nil
}

// IsCertificate reports whether a file claims to be that of [Table.Certificate], in any version.
func IsCertificate(file []byte) bool {
	return bytes.HasPrefix(textfile.Decode(file), []byte(formatName))
}

// Certificates has the proofs of a file.
type Certificates struct {
	Axes   Axes // without values
	Proofs []*prove.Certificate
}

// ParseCertificate reads the file of [Table.Certificate].
func ParseCertificate(file []byte) (*Certificates, error) {
	lines := strings.Split(strings.TrimSpace(string(textfile.Decode(file))), "\n")
	header := strings.TrimSpace(lines[0])
	if header != sizeHeader && header != valueHeader {
		return nil, fmt.Errorf("line 1 is neither %q nor %q: the file may come from a newer release", sizeHeader, valueHeader)
	}
	const preamble = 2
	if len(lines) < preamble+2 || len(lines)%2 != 0 {
		return nil, errors.New("the file is truncated: it needs the varying settings in line 2, and then two lines for each proof")
	}
	c := &Certificates{Axes: parseAxes(lines[1])}
	if c.Axes == nil || c.Axes.header() != header {
		return nil, errors.New("line 2 does not name the varying settings")
	}
	for i := preamble; i < len(lines); i += 2 {
		proof, err := prove.ParseCertificate([]byte(lines[i] + "\n" + lines[i+1]))
		if err != nil {
			return nil, fmt.Errorf("the proof that begins in line %d: %w", i+1, err)
		}
		c.Proofs = append(c.Proofs, proof)
	}
	return c, nil
}

// parseAxes reads [Axes.String], or returns nil.
func parseAxes(line string) (axes Axes) {
	for item := range strings.SplitSeq(line, ",") {
		kind, name, _ := strings.Cut(strings.TrimSpace(item), " ")
		a := Axis{Kind: Kind(kind), Name: name}
		isNamed, isFault := a.Kind == Constant || a.Kind == Size, a.Kind == Delay || a.Kind == Skew
		isRepeated := slices.ContainsFunc(axes, func(b Axis) bool { return b.Flag() == a.Flag() })
		if isNamed != (name != "") || isNamed == isFault || isRepeated {
			return nil
		}
		axes = append(axes, a)
	}
	if axes.Check() != nil {
		return nil
	}
	return axes
}

func invalid(format string, args ...any) error {
	return &certify.InvalidError{Text: fmt.Sprintf(format, args...)}
}

// ProgramOf returns the program for which a proof was issued, and its point. It differs from the given program only
// in the axes, and in the roles that contain a resized one. The error is a *certify.InvalidError.
func (c *Certificates) ProgramOf(ctx context.Context, p *molly.Program, proof *prove.Certificate) (*molly.Program, Point, error) {
	at := make(Point, len(c.Axes))
	var constants []dedalus.Constant
	for i, a := range c.Axes {
		switch a.Kind {
		case Constant:
			value, found := definedValue(proof.Constants, a.Name)
			if !found {
				return nil, nil, invalid("it has no value for the constant %s", a.Name)
			}
			at[i], constants = value, append(constants, dedalus.Constant{Name: a.Name, Value: datalog.Int(int64(value))})
		case Size:
			at[i] = len(definedNodes(proof.Constants, a.Name))
		case Delay:
			at[i] = proof.Spec.Delay
		case Skew:
			at[i] = proof.Spec.Skew
		}
	}
	p, err := withConstants(ctx, p, constants)
	if err != nil {
		return nil, nil, cmp.Or(context.Cause(ctx), invalid("its constants do not fit the spec"))
	}
	if i := c.Axes.index(Size); i >= 0 {
		p, err = withNodes(ctx, p, c.Axes[i].Name, definedNodes(proof.Constants, c.Axes[i].Name))
	}
	return p, at, err
}

func withNodes(ctx context.Context, p *molly.Program, name string, nodes []string) (*molly.Program, error) {
	role, err := roles.Named(p.Program, name)
	if err != nil {
		return nil, invalid("%v", err)
	}
	if nodes == nil {
		return nil, invalid("it lists no nodes for the role %s", name)
	}
	other := *p
	other.Program, _ = p.WithRoles(ctx, roles.Replace(p.Program, role, nodes)...)
	if other.Program == nil {
		return nil, cmp.Or(context.Cause(ctx), invalid("its roles do not fit the spec"))
	}
	return &other, nil
}

// Requested groups the proofs whose constants and roles agree with the user's definitions. The proofs of a group
// differ only in their failure models, of which one must cover a request. The error is a *certify.InvalidError.
func (c *Certificates) Requested(p *molly.Program) (groups [][]int, _ error) {
	var keys, all []string
	for i, proof := range c.Proofs {
		key := strings.Join(c.definitions(proof.Constants, proof.Constants), " and ")
		if !slices.Contains(all, key) {
			all = append(all, key)
		}
		if !slices.Equal(c.definitions(proof.Constants, p.Define), c.definitions(p.Define, p.Define)) {
			continue
		}
		if !slices.Contains(keys, key) {
			keys, groups = append(keys, key), append(groups, nil)
		}
		k := slices.Index(keys, key)
		groups[k] = append(groups[k], i)
	}
	if groups == nil {
		return nil, invalid("the certificate has proofs for %s, but %s was requested",
			strings.Join(all, " and for "), strings.Join(c.definitions(p.Define, p.Define), " and "))
	}
	return groups, nil
}

// Lacks returns why no proof is for the constants and roles that a program has, or "".
func (c *Certificates) Lacks(p *molly.Program) string {
	own, _ := certify.Constants(p.Program)
	wanted := c.definitions(own, own)
	if slices.ContainsFunc(c.Proofs, func(proof *prove.Certificate) bool { return slices.Equal(c.definitions(proof.Constants, own), wanted) }) {
		return ""
	}
	return "the certificate has no proof for " + strings.Join(wanted, " and ") + ", which the spec has; select a proof with -D or --role"
}

// For returns the unchecked proofs that have the constants of a program, and some nodes. It fails if there is none.
func (c *Certificates) For(p *molly.Program, nodes []string) (proofs []*prove.Certificate, _ error) {
	own, _ := certify.Constants(p.Program)
	for _, proof := range c.Proofs {
		sameNodes := slices.Equal(slices.Sorted(slices.Values(proof.Nodes)), slices.Sorted(slices.Values(nodes)))
		if sameNodes && slices.Equal(c.definitions(proof.Constants, own), c.definitions(own, own)) {
			proofs = append(proofs, proof)
		}
	}
	if proofs != nil {
		return proofs, nil
	}
	var flags []string
	for _, a := range c.Axes {
		switch a.Kind {
		case Constant:
			flags = append(flags, a.Flag()+"=VALUE")
		case Size:
			flags = append(flags, "--role "+a.Name+"=NODES")
		}
	}
	if flags == nil {
		return nil, errors.New("none of its proofs is for these nodes")
	}
	return nil, fmt.Errorf("none of its proofs is for these nodes and constants; select one with %s", strings.Join(flags, " "))
}

// definitions returns the values in a list of those varying constants and roles that the list among has.
func (c *Certificates) definitions(list, among []string) (values []string) {
	for _, a := range c.Axes {
		_, hasValue := definedValue(among, a.Name)
		switch {
		case a.Kind == Constant && hasValue:
			value, _ := definedValue(list, a.Name)
			values = append(values, a.describe(value))
		case a.Kind == Size && definedNodes(among, a.Name) != nil:
			nodes := slices.Sorted(slices.Values(definedNodes(list, a.Name)))
			values = append(values, fmt.Sprintf("the role %s with %s", a.Name, roles.List(nodes)))
		}
	}
	return values
}

// definedValue returns the value of an integer constant in a list of constants and roles.
func definedValue(definitions []string, name string) (value int, found bool) {
	for _, definition := range definitions {
		if text, isNamed := strings.CutPrefix(definition, name+"="); isNamed {
			n, err := strconv.Atoi(text)
			value, found = n, err == nil
		}
	}
	return value, found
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
