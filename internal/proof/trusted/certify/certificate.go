package certify

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/textfile"
)

// Question is the verification problem that a certificate answers. The inputs of Spec come from the
// program and are not stored.
type Question struct {
	Program   string       `json:"program"`             // its Identity
	Constants []string     `json:"constants,omitempty"` // overridden constants, such as K=5
	Nodes     []string     `json:"nodes"`
	Spec      failure.Spec `json:"spec"`
	Outcomes  string       `json:"outcomes"` // AllOutcomes or FailureFree
}

// Certificate is a verdict with its evidence.
type Certificate struct {
	// OldVersion is the format version of a file that an earlier release wrote, or 0.
	OldVersion int `json:"-"`

	Question
	// Selected names the invariants that the verdict is about, if the user has selected some. It is nil otherwise.
	Selected []string `json:"selected,omitempty"`

	Invariant string `json:"invariant"` // such as PrePost
	Verdict   string `json:"verdict"`   // Certified or Counterexample
	Vacuous   bool   `json:"vacuous"`   // the invariant is vacuous in the failure-free run
	// Inboxes means that the program has queues.
	Inboxes bool `json:"inboxes,omitempty"`
	// Refined is [datalog.Program.RefinedChoices].
	Refined bool `json:"refined,omitempty"`

	// AcceptedDoubts has the codes of the warnings that were accepted without a comment. No check depends on it.
	AcceptedDoubts []string `json:"accepted_doubts,omitempty"`

	// For a counterexample: its faults in order, such as O(a,b,1); its inputs in order, such as
	// bcast("a", "x")@2; and its violations, sorted: missing tuples such as post("b", "hello")@4, and
	// `never` tuples at their first times.
	Faults   []string `json:"faults,omitempty"`
	Inputs   []string `json:"inputs,omitempty"`
	Violated []string `json:"violated,omitempty"`

	// Impossible lists facts that hold in no admissible run, in the order of their variables. The
	// encoding omits the rule instances that read them, and the proof must rule them out.
	Impossible []string `json:"impossible,omitempty"`

	// For a certified program: the sets of facts, by name, that get loop formulas; the CNF in
	// DIMACS; and its refutation in DRAT.
	Loops [][]string `json:"loops,omitempty"`
	Seal  string     `json:"seal"` // a hash of the rest of the header, to detect accidental edits
	CNF   string     `json:"-"`
	Proof string     `json:"-"`
	Hints string     `json:"-"` // optional; see [Plain.CheckHintedProof]
}

// The values of a certificate's Outcomes, Invariant and Verdict.
const (
	AllOutcomes    = "all"
	FailureFree    = "failure-free"
	PrePost        = "pre-post"
	Persistent     = "persistent"
	Never          = "never"
	PrePostNever   = "pre-post, never"
	Certified      = "certified"
	Counterexample = "counterexample"
)

// version is the format version of new certificates. Older ones have the same syntax.
const version = 9

// The first versions with some features.
const (
	listingSince  = 7 // [Certificate.Refined] also applies to a program with queues
	selectedSince = 9 // [Certificate.Selected]
)

// The section markers of a certificate file.
const (
	formatName = "molly certificate "
	cnfStart   = "-- cnf\n"
	proofStart = "-- proof\n"
	hintsStart = "-- hints\n"
	end        = "-- end\n"
)

func hash(text []byte) string { return fmt.Sprintf("%x", sha256.Sum256(text)) }

// Constants returns a program's constants in source order, such as K=5 or Leader="a", then its
// roles, such as "role writer=w1,w2", and the subset that is overridden.
func Constants(p *dedalus.Program) (all, replaced []string) {
	for _, k := range p.Constants() {
		all = append(all, fmt.Sprintf("%s=%v", k.Name, k.Value))
		if k.Given {
			replaced = append(replaced, all[len(all)-1])
		}
	}
	for _, r := range p.Roles() {
		all = append(all, dedalus.RolePrefix+r.String())
		if r.Given {
			replaced = append(replaced, all[len(all)-1])
		}
	}
	return all, replaced
}

// InvariantOf returns the kind of a program's invariant.
func InvariantOf(p *datalog.Program) string {
	prePost, never := p.Pre != datalog.NoRelation, p.Never != datalog.NoRelation
	switch {
	case prePost && never:
		return PrePostNever
	case prePost:
		return PrePost
	case never:
		return Never
	}
	return Persistent
}

// Broken splits Violated into missing tuples and `never` tuples.
func (c *Certificate) Broken() (lacks, never []string) {
	for _, tuple := range c.Violated {
		if c.Invariant != Persistent && strings.HasPrefix(tuple, Never+"(") {
			never = append(never, tuple)
		} else {
			lacks = append(lacks, tuple)
		}
	}
	return lacks, never
}

// of returns a copy of q whose failure model has the optional inputs of p.
func (q Question) of(p *datalog.Program) *Question {
	q.Spec.Inputs = p.Choices()
	return &q
}

// firstLine returns the line that begins a file of some format version.
func firstLine(version int) string { return fmt.Sprintf("%s%d\n", formatName, version) }

// Bytes returns the certificate file, with a freshly computed Seal.
func (c *Certificate) Bytes() []byte {
	sealed := *c
	sealed.Seal = ""
	sealed.Seal = hash(sealed.header())
	file := append([]byte(firstLine(cmp.Or(c.OldVersion, version))), sealed.header()...)
	if c.Verdict == Certified {
		file = append(file, cnfStart+c.CNF+proofStart+c.Proof...)
		if c.Hints != "" {
			file = append(file, hintsStart+c.Hints...)
		}
	}
	return append(file, end...)
}

func (c *Certificate) header() []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	if err := e.Encode(c); err != nil {
		panic(err) // plain data always encodes
	}
	return b.Bytes()
}

// ErrNoCertificate reports that a file is not a certificate of a supported version.
var ErrNoCertificate = fmt.Errorf(`the first line must be "%sN", with N from 1 to %d`, formatName, version)

// Parse reads a certificate file. The format is canonical: the result must print as the same bytes,
// except for encoding, line endings and final newlines. It fails with ErrNoCertificate, or if the
// file is malformed or its fields conflict.
func Parse(file []byte) (*Certificate, error) {
	file = textfile.Decode(file)
	if !bytes.HasSuffix(file, []byte(end)) {
		file = append(slices.Clip(bytes.TrimRightFunc(file, unicode.IsSpace)), '\n')
	}
	first := file[:bytes.IndexByte(file, '\n')+1]
	if bytes.HasPrefix(first, []byte(formatName)) && len(bytes.TrimSpace(first)) < len(first)-1 {
		return nil, errors.New("line 1 has trailing white space, which the format does not allow")
	}
	stored, _ := strconv.Atoi(strings.TrimSpace(strings.TrimPrefix(string(first), formatName)))
	if stored < 1 || stored > version || string(first) != firstLine(stored) {
		return nil, ErrNoCertificate
	}
	header, complete := bytes.CutSuffix(file[len(first):], []byte(end))
	if !complete {
		return nil, errors.New("the file is truncated: its last line is not \"-- end\"")
	}
	c := &Certificate{}
	if stored < version {
		c.OldVersion = stored
	}
	header, rest, _ := bytes.Cut(header, []byte("\n"+cnfStart))
	cnf, proof, _ := bytes.Cut(rest, []byte(proofStart))
	proof, hints, _ := bytes.Cut(proof, []byte(hintsStart))
	c.CNF, c.Proof, c.Hints = string(cnf), string(proof), string(hints)
	fields := json.NewDecoder(bytes.NewReader(header))
	fields.DisallowUnknownFields()
	if err := fields.Decode(c); err != nil {
		return nil, fmt.Errorf("invalid header: %w", err)
	}
	if err := c.checkFields(); err != nil {
		return nil, err
	}
	// Printing again checks the seal. It also rejects JSON that another reader
	// could interpret differently, such as a repeated key.
	if printed := c.Bytes(); !bytes.Equal(printed, file) {
		return nil, fmt.Errorf("line %d is not in canonical form or was edited", firstDifference(string(printed), string(file)))
	}
	n := 0
	for line := range strings.Lines(c.Proof) {
		n++
		if _, _, ok := step(line); !ok {
			return nil, fmt.Errorf("line %d of the proof is malformed: %.40q", n, line)
		}
	}
	if c.Hints != "" && (strings.Count(c.Hints, "\n") != n || !strings.HasSuffix(c.Hints, "\n")) {
		return nil, errors.New("the hints must have one line for each line of the proof")
	}
	return c, nil
}

// checkFields checks the certificate's fields for consistency, independently of the program.
func (c *Certificate) checkFields() error {
	certified := c.Verdict == Certified
	switch {
	case !certified && c.Verdict != Counterexample:
		return invalid("%.40q is not a verdict", c.Verdict)
	case !slices.Contains([]string{PrePost, Persistent, Never, PrePostNever}, c.Invariant):
		return invalid("%.40q is not a kind of invariant", c.Invariant)
	case c.Selected != nil && c.OldVersion != 0 && c.OldVersion < selectedSince:
		return invalid("the field selected does not match the version in line 1")
	case certified && len(c.Faults)+len(c.Inputs)+len(c.Violated) > 0:
		return invalid("its verdict is %s, but it lists faults, inputs or violations", c.Verdict)
	case !certified && len(c.Violated) == 0:
		return invalid("its verdict is %s, but it lists no violation", c.Verdict)
	case !certified && len(c.Loops)+len(c.Impossible) > 0:
		return invalid("its verdict is %s, but it has loops or impossible facts", c.Verdict)
	}
	for i, l := range c.Loops {
		if len(l) == 0 || hasDuplicates(l) {
			return invalid("loop %d is empty, or has a fact twice", i+1)
		}
	}
	return c.Question.checkFields()
}

// checkFields validates q's fields, independently of the program.
func (q *Question) checkFields() error {
	if q.Outcomes != AllOutcomes && q.Outcomes != FailureFree {
		return invalid("invalid outcomes value %.40q", q.Outcomes)
	}
	for _, n := range q.Nodes {
		if n == "" || !utf8.ValidString(n) || strings.ContainsFunc(n, func(c rune) bool { return !unicode.IsPrint(c) }) {
			return invalid("invalid node name %.40q", n)
		}
	}
	if hasDuplicates(q.Constants) {
		return invalid("duplicate constant in the header")
	}
	if len(q.Nodes) == 0 || hasDuplicates(q.Nodes) {
		return invalid("the node list is empty or has duplicates")
	}
	// JSON decoding accepts any string as a set, so require the form that its parser returns.
	if l, err := failure.ParseLinks(string(q.Spec.Lossy)); q.Spec.Lossy != "" && (err != nil || l != q.Spec.Lossy) {
		return invalid("invalid link list %.40q", q.Spec.Lossy)
	}
	for _, set := range []failure.NodeSet{q.Spec.Crashable, q.Spec.Pausable} {
		if n, err := failure.ParseNodeSet(string(set)); set != "" && (err != nil || n != set) {
			return invalid("invalid node list %.40q", set)
		}
	}
	if err := cmp.Or(q.Spec.Validate(len(q.Nodes)), q.Spec.CheckNames(q.Nodes)); err != nil {
		return invalid("%v", err)
	}
	return nil
}

// tooLarge returns a *SizeError if even the list of faults would be too large.
func (q *Question) tooLarge() error {
	// The estimate uses floating point because untrusted bounds could overflow an integer.
	n := float64(len(q.Nodes))
	eff := float64(q.Spec.EFF)
	delay := float64(q.Spec.Delay)
	size := (eff + float64(q.Spec.EOT)) * n * n
	variants := 1 + delay
	if q.Spec.Twice {
		variants += (1 + delay) * max(1, delay) // a duplicate after each possible arrival
	}
	size += (eff + delay) * n * n * (variants - 1)
	if q.Spec.Restarts > 0 {
		size += eff * eff * n * n
	}
	if q.Spec.EOT > maxEOT || size > maxHeld {
		return &SizeError{fmt.Sprintf("%v over %d nodes", q.Spec, len(q.Nodes))}
	}
	return nil
}

func hasDuplicates(names []string) bool {
	return len(slices.Compact(slices.Sorted(slices.Values(names)))) < len(names)
}

// firstDifference returns the number of the first line in which two texts differ.
func firstDifference(x, y string) int {
	n := 0
	for n < min(len(x), len(y)) && x[n] == y[n] {
		n++
	}
	return 1 + strings.Count(x[:n], "\n")
}
