package command

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"molly/internal/base/atomicfile"
	"molly/node"
)

// checkOutput reports, before the work, that a file cannot be written. A device such as
// /dev/stdout is written in place and needs no check.
func checkOutput(file string) error {
	if file == "" || atomicfile.InPlace(file) {
		return nil
	}
	if err := atomicfile.Writable(file); err != nil {
		return err
	}
	return prepareDirectory(filepath.Dir(file))
}

// prepareDirectory creates a directory and checks that it accepts new files.
func prepareDirectory(dir string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	probe, err := os.CreateTemp(dir, ".molly-*")
	if err != nil {
		return fmt.Errorf("cannot create files in %s: %w", dir, errors.Unwrap(err)) // without the probe's name
	}
	_ = probe.Close() // nothing was written
	return os.Remove(probe.Name())
}

// warnOfMistakes prints the likely programming errors that a search noticed in the nodes.
func (s *Set) warnOfMistakes(c *node.Coverage) {
	for _, mistake := range slices.Sorted(maps.Keys(c.Mistakes)) {
		s.Complain("warning: " + mistake)
	}
}
