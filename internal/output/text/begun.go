package text

import (
	"fmt"
	"io"
)

// Begun reports that a new spec was created, and suggests the next commands.
func Begun(w io.Writer, file string) error {
	name := Quote(file)
	_, err := fmt.Fprintf(w, `Created %[1]s: a client retries a request until the server answers.

Next
  molly verify %[2]s               prove that it tolerates message loss
  molly verify %[2]s --crashes 1   find a crash that breaks it
  molly test %[2]s                 check both expected verdicts
  molly watch %[2]s                verify on every save
`, file, name)
	return err
}
