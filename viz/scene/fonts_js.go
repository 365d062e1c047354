package scene

import (
	"codeberg.org/go-fonts/liberation/liberationsansbold"
	"codeberg.org/go-fonts/liberation/liberationsansregular"
)

// File returns the font's file. The browser build substitutes Sans for the other families, which
// saves 1.4 MB.
func (f *Typeface) File(bold bool) []byte {
	if bold {
		return liberationsansbold.TTF
	}
	return liberationsansregular.TTF
}
