package atomicfile

import (
	"io"

	"molly/internal/base/lazy"
	"molly/internal/base/textfile"
)

// A Kind is a kind of output file.
type Kind struct {
	Name string // with its article: "a trace"
	// Owns reports whether this or an earlier release wrote the content as this kind.
	Owns func(content io.Reader) bool
}

// The kinds that command-line flags name. Package viz/format defines figures.
var (
	Trace        = Matching("a trace", `(?s)^\s*\{.*"format"\s*:\s*"molly-(trace|live)"`)
	Certificate  = Matching("a certificate", `^molly (certificate|inductive invariant) `)
	JUnit        = Matching("a JUnit report", `^<\?xml .*\?>\s*<testsuites name="molly `)
	TestBaseline = Matching("a test baseline", `(?s)^\s*\{\s*"baseline"\s*:.*"verdicts"\s*:`)
	PerfBaseline = Matching("a perf baseline", `(?s)^\s*\{\s*"condition"\s*:.*"seed"\s*:.*"model"\s*:`)
	CNF          = Matching("a CNF formula", `^c -?\d+ .*\n(c -?\d+|p cnf) `)
	LRAT         = Matching("an LRAT proof", `^\d+ (d (\d+ )*0|(-?\d+ )*0 (-?\d+ )+0)\r?\n`)
)

var (
	// Any replaces every file. It is for caches, and for files that the caller has identified.
	Any = &Kind{"a file", func(io.Reader) bool { return true }}
	// New replaces only an empty file.
	New = &Kind{"a file", func(io.Reader) bool { return false }}
)

// headSize is the number of bytes that identify a text file.
const headSize = 64 << 10

// Matching returns the kind of text files whose beginning matches a regular expression.
func Matching(name, pattern string) *Kind {
	signature := lazy.Regexp(pattern)
	return &Kind{name, func(content io.Reader) bool {
		head, err := io.ReadAll(io.LimitReader(content, headSize))
		return err == nil && signature().Match(textfile.Decode(head))
	}}
}

// Satisfying returns the kind of files whose whole content satisfies a predicate.
func Satisfying(name string, owns func(content []byte) bool) *Kind {
	return &Kind{name, func(content io.Reader) bool {
		all, err := io.ReadAll(content)
		return err == nil && owns(all)
	}}
}
