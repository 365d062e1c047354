// Package watch reports changes to files.
//
// It watches their directories, because editors often save by renaming a new file over the old one,
// which would end a watch on the file itself. Events in quick succession count as one change,
// because one save causes several. A directory that cannot be watched or does not exist yet is
// polled twice a second.
package watch
