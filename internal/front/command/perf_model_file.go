package command

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"

	"molly/internal/base/atomicfile"
)

// Users edit the saved model and pass it to --model. Its checksum reveals such edits.
const (
	modelFile         = "model.json"
	modelChecksumFile = ".model.sha256"
)

var modelChecksum = atomicfile.Matching("a checksum", `^[0-9a-f]{64}  model\.json\n$`)

func checksumOfModel(text []byte) []byte {
	return fmt.Appendf(nil, "%x  %s\n", sha256.Sum256(text), modelFile)
}

// holdsOtherModel reports whether saving a model would destroy a file that may have been edited.
func (f *perfFlags) holdsOtherModel(model []byte) bool {
	old, _ := os.ReadFile(f.path(modelFile))         // a missing file needs no protection
	sum, _ := os.ReadFile(f.path(modelChecksumFile)) // a missing checksum matches nothing
	return len(old) > 0 && !bytes.Equal(old, model) && !bytes.Equal(sum, checksumOfModel(old))
}

// saveModel writes the model and its checksum. The caller has checked holdsOtherModel.
func (f *perfFlags) saveModel(model []byte) error {
	if err := atomicfile.Write(f.path(modelFile), atomicfile.Any, model); err != nil {
		return err
	}
	return atomicfile.Write(f.path(modelChecksumFile), modelChecksum, checksumOfModel(model))
}
