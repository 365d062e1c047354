package laws

import (
	"os"
	"path/filepath"
)

// FrontEnds is the part of the law [OneAnswer] that every command and front end grades a spec alike. grades
// returns the grade that each gives to a file.
func FrontEnds(dir string, grades func(file string) map[string]string) Law {
	check := func(t *trial) {
		t.meant = t.IntN(3) > 0
		if t.load(t.program) == nil {
			return
		}
		for name, text := range t.files() {
			must(0, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666))
		}
		all := grades(filepath.Join(dir, mainFile))
		t.checked(all["verify"])
		for name, grade := range all {
			if grade != all["verify"] {
				t.fail(name+" disagrees with verify", "%v", all)
			}
		}
	}
	return Law{check: check, share: 0.25, sample: 12, decides: 0.9, evidence: []string{"pass", "counterexample"}}
}
