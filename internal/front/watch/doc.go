// Package watch repeats a computation when a file that it has read, or tried to read, changes.
//
// It polls each path as the computation has spelled it. Unlike notifications of the operating
// system, that needs no special case for a renamed file, a replaced link or directory, a file that
// does not exist yet, or a network file system.
package watch
