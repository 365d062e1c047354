package setting

import (
	"slices"
	"strings"
)

// Redefine appends definitions of the form NAME=VALUE to a copy of a list, and removes the earlier
// definitions of those names.
func Redefine(list []string, overrides ...string) []string {
	list = slices.Clone(list)
	for _, override := range overrides {
		name, _, _ := strings.Cut(override, "=")
		list = slices.DeleteFunc(list, func(d string) bool { return strings.HasPrefix(d, name+"=") })
	}
	return append(list, overrides...)
}
