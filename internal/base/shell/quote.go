// Package shell formats command lines for a POSIX shell.
package shell

import "strings"

// Quote writes a word so that a shell reads it as one.
func Quote(word string) string {
	plain := word != ""
	for _, c := range word {
		if !strings.ContainsRune("_-./:@,=+%", c) && (c < '0' || c > '9') && (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') {
			plain = false
		}
	}
	if plain {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
