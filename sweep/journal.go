package sweep

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"molly/failure"
	"molly/internal/base/atomicfile"
	"molly/internal/base/textfile"
	"molly/verify"
)

// Journal is a file that makes a sweep resumable. It has a header line that identifies the sweep,
// and a line for each verified cell. A nil Journal stores nothing.
type Journal struct {
	about Subject
	file  *os.File
	cells map[string][]Cell // by variant
}

// journalSchema is the version of a journal's lines.
const journalSchema = 3

// oldSchema is the earliest version that is migrated. It was written for language version 1, and
// its "vacuous" describes only the failure-free run.
const oldSchema = 2

// Subject identifies a sweep. Only a sweep with the same subject can resume from a journal.
type Subject struct {
	Program  string // the digest of its sources
	Nodes    []string
	Outcomes verify.Outcomes
	// Aliases are values of Program under which earlier releases stored the same program.
	Aliases []string
	// Superseded is the value of Program for an earlier edition with fewer invariants, or "".
	Superseded string
	// LanguageChanged reports that the program had another meaning in language version 1.
	LanguageChanged bool
	// Revision counts the changes of meaning that affect the program under every failure model, and
	// CellRevision, if set, those under one. A cell that was stored with another revision is verified again.
	Revision     int
	CellRevision func(failure.Spec) int
}

// head is the first line of a journal.
type head struct {
	Schema   int      `json:"schema"`
	Program  string   `json:"program"`
	Nodes    []string `json:"nodes"`
	Outcomes int      `json:"outcomes"`
	Revision int      `json:"revision,omitempty"` // see Subject.Revision
}

// line is a journal line after the header.
type line struct {
	Shift    string `json:"shift,omitempty"`    // the variant
	Revision int    `json:"revision,omitempty"` // see Subject.CellRevision
	Entry
}

// JournalError means that a file is not a valid journal of this sweep. The file is left unchanged.
type JournalError struct {
	Line int // from 1; 0 for the whole file
	Text string
}

func (e *JournalError) Error() string { return e.Text }

// WriteError means that a journal cannot be written.
type WriteError struct{ Err error }

func (e *WriteError) Error() string { return "the journal cannot be written: " + e.Err.Error() }

// OpenJournal opens or creates the journal of a sweep. It drops a last line that a crash truncated.
// A journal of an earlier release is migrated: cells whose meaning has changed are dropped, so that
// the sweep verifies them again.
func OpenJournal(name string, about Subject) (*Journal, error) {
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() && !info.IsDir() {
		return nil, &JournalError{0, "is not a regular file"} // reading a device may never end
	}
	stored, err := textfile.ReadFileRaw(name, textfile.MaxSize)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	j := &Journal{about: about, cells: map[string][]Cell{}}
	current, err := j.read(textfile.Decode(stored))
	if err != nil {
		return nil, err
	}
	if len(stored) == 0 {
		err = os.WriteFile(name, current, 0o666)
	} else if !bytes.Equal(current, stored) {
		err = atomicfile.Replace(name, current)
	}
	if err != nil {
		return nil, err
	}
	if j.file, err = os.OpenFile(name, os.O_WRONLY|os.O_APPEND, 0); err != nil {
		return nil, err
	}
	return j, nil
}

// read loads the cells that still apply and returns the journal in the current format.
func (j *Journal) read(text []byte) ([]byte, error) {
	about := j.about
	wanted := head{journalSchema, about.Program, about.Nodes, int(about.Outcomes), about.Revision}
	current, err := json.Marshal(wanted)
	if err != nil {
		return nil, err
	}
	var stored head
	number := 0
	for whole := range bytes.Lines(text) {
		number++
		switch l := bytes.TrimSpace(whole); {
		case len(l) == 0:
		case stored.Schema == 0:
			if stored, err = about.checkHead(l); err != nil {
				return nil, err
			}
		case !bytes.HasSuffix(whole, []byte("\n")) && !json.Valid(l): // a truncated last line
		default:
			entry, c, err := j.parse(l)
			if err != nil {
				return nil, &JournalError{number, fmt.Sprintf("not a journal entry: %v", err)}
			}
			revised := stored.Revision != wanted.Revision || entry.Revision < j.revisionOf(c.Spec)
			superseded := stored.Program == about.Superseded
			if !revised && !superseded && (stored.Schema > oldSchema || (!c.Vacuous && !about.LanguageChanged)) {
				j.cells[entry.Shift] = append(j.cells[entry.Shift], c)
				current = append(append(current, '\n'), l...)
			}
		}
	}
	return append(current, '\n'), nil
}

// checkHead parses a journal's first line, and returns an error if its subject is not s.
func (s Subject) checkHead(text []byte) (h head, err error) {
	var problem string
	switch {
	case json.Unmarshal(text, &h) != nil || h.Program == "":
		problem = "is not a sweep journal"
	case h.Schema < oldSchema || h.Schema > journalSchema:
		problem = fmt.Sprintf("has journal schema %d, but this version reads %d to %d", h.Schema, oldSchema, journalSchema)
	case h.Program != s.Program && h.Program != s.Superseded && !slices.Contains(s.Aliases, h.Program):
		problem = "is the journal of another program"
	case !slices.Equal(h.Nodes, s.Nodes) || h.Outcomes != int(s.Outcomes):
		problem = "is the journal of a sweep with different --nodes or --outcomes"
	default:
		return h, nil
	}
	return head{}, &JournalError{0, problem + "; it was not changed"}
}

func (j *Journal) parse(text []byte) (l line, c Cell, err error) {
	if err = json.Unmarshal(text, &l); err == nil {
		c, err = l.cell(j.about.Nodes)
	}
	return l, c, err
}

// revisionOf returns line.Revision for a new cell.
func (j *Journal) revisionOf(spec failure.Spec) int {
	if j.about.CellRevision == nil {
		return 0
	}
	return j.about.CellRevision(spec)
}

// Known returns the cells of a variant that the journal had when it was opened.
func (j *Journal) Known(variant string) []Cell {
	if j == nil {
		return nil
	}
	return j.cells[variant]
}

// Write adds a cell. Its error is a *WriteError.
func (j *Journal) Write(variant string, c Cell) error {
	if j == nil {
		return nil
	}
	return j.line(line{variant, j.revisionOf(c.Spec), NewEntry(c)})
}

func (j *Journal) line(v any) error {
	text, err := json.Marshal(v)
	if err == nil {
		_, err = j.file.Write(append(text, '\n'))
	}
	if err != nil {
		return &WriteError{err}
	}
	return nil
}

// Close closes the file.
func (j *Journal) Close() error {
	if j == nil {
		return nil
	}
	return j.file.Close()
}
