package format

import (
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"molly/internal/base/atomicfile"
	"molly/viz/scene"
	"slices"
)

// Target is the destination and format of a diagram.
type Target struct {
	Path   string // a file, or - for standard output
	Format Format
}

// fileTarget returns the target for a file, in the format of its extension.
func fileTarget(path string) (Target, error) {
	if f, found := byPath(path); found {
		return Target{path, f}, nil
	}
	all := strings.Join(endings(), ", ")
	if ending := strings.ToLower(filepath.Ext(path)); ending != "" {
		return Target{}, fmt.Errorf("unknown extension %s: choose %s", ending, all)
	}
	return Target{}, fmt.Errorf("missing file extension: choose %s", all)
}

// Targets parses output paths, which must be distinct. The path - is standard output, in the format
// that standard names. An error message begins with the offending path.
func Targets(paths []string, standard string) ([]Target, error) {
	list := make([]Target, len(paths))
	for i, path := range paths {
		if slices.ContainsFunc(list[:i], func(t Target) bool { return filepath.Clean(t.Path) == filepath.Clean(path) }) {
			return nil, fmt.Errorf("%s is given twice", path)
		}
		if path != "-" {
			var err error
			if list[i], err = fileTarget(path); err != nil {
				return nil, fmt.Errorf("%s: %w", path, err)
			}
			continue
		}
		if standard == "" {
			return nil, fmt.Errorf("- needs a --format: %s", strings.Join(Names(), ", "))
		}
		known, found := ByName(standard)
		if !found {
			return nil, fmt.Errorf("-: unknown format %s: choose %s", standard, strings.Join(Names(), ", "))
		}
		list[i] = Target{path, known}
	}
	return list, nil
}

// Write writes a scene to all targets, or to none if some format cannot encode it or some file
// is not an earlier figure. Each file is written atomically.
func Write(s *scene.Scene, targets []Target, standard io.Writer) error {
	contents := make([][]byte, len(targets))
	for i, to := range targets {
		var err error
		if contents[i], err = to.Format.Write(s); err != nil {
			return fmt.Errorf("cannot write the figure as %s: %w", to.Format.Name, err)
		}
		if err := Figure.Check(to.Path); err != nil && to.Path != "-" {
			return fmt.Errorf("cannot write the figure: %w", err)
		}
	}
	for i, to := range targets {
		var err error
		if to.Path == "-" {
			_, err = standard.Write(contents[i])
		} else {
			err = atomicfile.Write(to.Path, Figure, contents[i])
		}
		if err != nil {
			return fmt.Errorf("cannot write the figure: %w", err)
		}
	}
	return nil
}
