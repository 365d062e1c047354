package randprog

import "molly/dedalus"

// IgnoringDoubts returns a source file with comments that accept all its doubts. Most random programs have an
// unused relation or a similar warning, so a law about passes would otherwise see none.
func IgnoringDoubts(source string) string {
	source += "\n"
	for _, code := range dedalus.Codes() {
		if code.Class == dedalus.Doubt {
			source += "// lint:file-ignore " + code.Name + " the program is random\n"
		}
	}
	return source
}
