package livecmd

import (
	"os"
	"path/filepath"
)

// A keeper saves each result of a minimization, so that even a killed process loses none.
type keeper struct {
	file     string // or "" to save nothing
	original string // the file of the trace that is minimized
	spare    string // has an unconfirmed result, or is ""
}

// save writes a result. An unconfirmed one may pass with the full settle time, so it never replaces
// the original.
func (k *keeper) save(g *group) error {
	if k.file == "" {
		return nil
	}
	target, _ := os.Stat(k.file) // a missing file is not the original
	source, _ := os.Stat(k.original)
	if g.Unconfirmed && os.SameFile(target, source) {
		if k.spare == "" { // unusedName creates the file
			k.spare = unusedName(filepath.Dir(k.file), g.Violation.Kind+"-unconfirmed")
		}
		return g.save(k.spare)
	}
	err := g.save(k.file)
	if err == nil && k.spare != "" {
		err = os.Remove(k.spare)
		k.spare = ""
	}
	return err
}
