package atomicfile

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"

	"molly/internal/base/lazy"
)

const (
	// maxStem is the number of bytes of a name that its temporary names repeat. It leaves room for
	// their suffixes within the usual limit of 255.
	maxStem = 200
	// randomLength is the number of random characters that end a temporary name.
	randomLength = 10
	// stagingName is the name from which the temporary names inside an output directory derive.
	stagingName = "output"
)

// hiddenStem returns the beginning of the names of a path's temporary files, which lie beside it.
func hiddenStem(path string) string {
	folder, name := filepath.Split(path)
	if len(name) > maxStem {
		name = strings.ToValidUTF8(name[:maxStem], "")
	}
	return folder + "." + name + ".molly"
}

// temporaryName returns an unused name beside a path.
func temporaryName(path string) string { return hiddenStem(path) + rand.Text()[:randomLength] }

// isTemporary reports whether an entry of an output directory belongs to a running or killed process.
func isTemporary(name string) bool { return temporaryInside().MatchString(name) }

var temporaryInside = lazy.Regexp(`^\.` + stagingName + `\.molly(-\d+|\.lock|[A-Z2-7]{10}(\.lock|\.old)?)$`)

// removeOrphans removes the temporary directories that killed processes have left beside a path.
// It ignores errors, because no output depends on it.
func removeOrphans(path string) {
	folder, stem := filepath.Split(hiddenStem(path))
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		name, isLock := strings.CutSuffix(entry.Name(), lockSuffix)
		if !isLock || !strings.HasPrefix(name, stem) || len(name) != len(stem)+randomLength {
			continue
		}
		if release := acquireOrphan(folder + entry.Name()); release != nil {
			_ = os.RemoveAll(folder + name)
			_ = os.RemoveAll(folder + name + oldSuffix)
			release()
		}
	}
}
