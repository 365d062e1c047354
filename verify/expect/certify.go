package expect

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
	"unicode"

	"molly/internal/base/atomicfile"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
)

// Certificate identifies a saved certificate. The zero value means none.
type Certificate struct {
	File string
	Hash string // the hash of the file's content
}

// certify saves a verdict's certificate under f.Certificates. It skips the certificate if it is too
// large or the context ends; the verdict remains valid.
func (f *File) certify(ctx context.Context, e Expectation, v *verify.Verdict) (c Certificate, err error) {
	if f.Certificates == "" || v == nil {
		return c, nil
	}
	if v.Inconclusive() != "" || v.OnlyClaims || !v.HasBounds() {
		return c, nil
	}
	made, err := verify.Certificate(ctx, e.Program(f.Program), verify.Options{Spec: v.Spec, Nodes: e.Nodes}, v)
	var size *certify.SizeError
	if errors.As(err, &size) || (err != nil && ctx.Err() != nil) {
		return c, nil
	}
	if err != nil {
		return c, err
	}
	return f.save(e, made.Bytes())
}

// save writes the certificate of an expectation.
func (f *File) save(e Expectation, content []byte) (c Certificate, err error) {
	name := filepath.Join(f.Certificates, filepath.FromSlash(certificateName(filepath.ToSlash(f.Name), e.Name)))
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return c, err
	}
	if err := atomicfile.Write(name, atomicfile.Certificate, content); err != nil {
		return c, err
	}
	return Certificate{name, fmt.Sprintf("sha256:%x", sha256.Sum256(content))}, nil
}

// certificateName returns the path of an expectation's certificate: one directory per file, with
// 4-2-0.cert for ⟨4,2,0⟩. Longer names get a hash suffix to keep paths unique.
func certificateName(file, name string) string {
	var parts []string
	for part := range strings.SplitSeq(strings.TrimSuffix(file, ".ded"), "/") {
		switch part {
		case "":
			part = "_root" // the leading slash of an absolute path
		case "..":
			part = "_up"
		}
		parts = append(parts, strings.ReplaceAll(part, ":", "_")) // a Windows drive letter
	}
	plain := strings.FieldsFunc(name, func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) })
	short := strings.Join(plain, "-")
	if len(plain) != 3 || name != "⟨"+strings.Join(plain, ",")+"⟩" {
		short += fmt.Sprintf("-%.4x", sha256.Sum256([]byte(name)))
	}
	return path.Join(append(parts, short+".cert")...)
}
