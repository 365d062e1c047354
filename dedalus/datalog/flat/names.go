package flat

import "strings"

// Spelled maps an identifier, injectively, to letters, digits and underscores.
func Spelled(name string) string { return spelling.Replace(name) }

var spelling = strings.NewReplacer("_", "__", ".", "_d", "?", "_q")
