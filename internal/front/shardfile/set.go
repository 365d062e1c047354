package shardfile

import (
	"context"
	"fmt"
	"iter"
	"os"
	"path/filepath"

	"molly/internal/base/shard"
	"molly/internal/base/walk"
)

// Set is the complete list of a campaign's shards.
type Set struct {
	Campaign
	Paths []string // in shard order
}

// Open checks files and directories for missing, repeated, foreign and corrupt shards.
func Open(ctx context.Context, names []string) (*Set, error) {
	paths, err := expand(names)
	if err != nil {
		return nil, err
	}
	var first Header
	byIndex := map[int]string{}
	for i, path := range paths {
		h, err := Read(path, nil)
		if i == 0 {
			first = h
		}
		switch {
		case ctx.Err() != nil:
			return nil, context.Cause(ctx)
		case err != nil:
			return nil, err
		case h.ID() != first.ID():
			return nil, fmt.Errorf("%s is from a different campaign than %s: %s",
				path, paths[0], h.difference(first.Campaign))
		case h.Shard.Of != first.Shard.Of:
			return nil, fmt.Errorf("%s is one of %d shards, but %s is one of %d",
				path, h.Shard.Of, paths[0], first.Shard.Of)
		case byIndex[h.Shard.Index] != "":
			return nil, fmt.Errorf("shard %v is repeated: %s and %s", &h.Shard, byIndex[h.Shard.Index], path)
		}
		byIndex[h.Shard.Index] = path
	}
	s, n := &Set{Campaign: first.Campaign}, first.Shard.Of
	for i := 1; i <= n; i++ {
		if byIndex[i] == "" {
			return nil, fmt.Errorf("shard %d/%d is missing (found %d of %d); "+
				"a shard writes its file only if it finishes", i, n, len(paths), n)
		}
		s.Paths = append(s.Paths, byIndex[i])
	}
	return s, nil
}

// CheckDir creates the directory for the n shards of a campaign. It fails if the directory has a shard
// file that is not one of those. The campaign's own files may be there, because it can be resumed.
func CheckDir(dir, id string, n int) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	paths, err := walk.OnDisk(dir, extension)
	if err != nil {
		return err
	}
	replaced := map[string]bool{}
	for i := 1; i <= n; i++ {
		replaced[filepath.Join(dir, Name(shard.Shard{Index: i, Of: n}))] = true
	}
	for _, path := range paths {
		// An interrupted download can leave a corrupt file, which the campaign replaces.
		h, err := Read(path, nil)
		foreign := err == nil && h.ID() != id
		if foreign || !replaced[filepath.Clean(path)] {
			return fmt.Errorf("%s is from an earlier campaign: remove its files, or name another directory", path)
		}
	}
	return nil
}

func expand(names []string) (paths []string, err error) {
	for _, name := range names {
		found := []string{name}
		if info, err := os.Stat(name); err == nil && info.IsDir() {
			if found, err = walk.OnDisk(name, extension); err != nil {
				return nil, err
			}
		}
		paths = append(paths, found...)
	}
	if len(paths) == 0 {
		return nil, fmt.Errorf("no %s files: name the directory given to --shard-dir", extension)
	}
	return paths, nil
}

// Results reads the results in order, holding one in memory at a time.
func Results[T any](s *Set) iter.Seq2[*T, error] {
	return func(yield func(*T, error) bool) {
		for _, path := range s.Paths {
			result := new(T)
			if _, err := Read(path, result); !yield(result, err) {
				return
			}
		}
	}
}
