// Package option reports invalid settings of live runs. A setting comes from a flag or from a
// cluster file, and only the command knows which, so an error keeps the setting's name as a value.
package option

import (
	"fmt"
	"slices"
	"strings"
)

// Error reports an invalid setting. A wrapper's text is lost if the command locates the error in a
// cluster file, so Problem must have the whole message.
type Error struct {
	Name    string // of the flag, without dashes
	Problem error  // its text continues the name, and so begins with a space or a colon
}

func (e *Error) Error() string { return "--" + e.Name + e.Problem.Error() }

// Unwrap returns the problem.
func (e *Error) Unwrap() error { return e.Problem }

// At returns the error for a setting that comes from a line of a file.
func (e *Error) At(file string, line int) error {
	return fmt.Errorf("%s:%d: %s%w", file, line, e.Name, e.Problem)
}

// Errorf returns an [*Error] with a formatted problem.
func Errorf(name, format string, args ...any) error {
	return &Error{Name: name, Problem: fmt.Errorf(format, args...)}
}

// OneOf returns an [*Error] unless a setting has one of the allowed values.
func OneOf(name, value string, allowed []string) error {
	if slices.Contains(allowed, value) {
		return nil
	}
	return Errorf(name, " %s", Unlisted(value, allowed))
}

// Unlisted describes a value that is not among the allowed ones.
func Unlisted(value string, allowed []string) string {
	return fmt.Sprintf("%q: expected one of %s", value, strings.Join(allowed, ", "))
}
