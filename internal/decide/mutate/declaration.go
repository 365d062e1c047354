package mutate

import (
	"slices"
	"strings"
)

// Volatile removes the word stable from relation i of a declaration. It reports false if the
// relation is not stable, or if [Declaration.Delete] has the same effect.
func (s *Source) Volatile(d *Declaration, i int) ([]Edit, bool) {
	words := slices.DeleteFunc(slices.Clone(d.Words), func(w string) bool { return w == "stable" })
	if len(words) == len(d.Words) || len(words) == 0 {
		return nil, false
	}
	item := d.Items[i]
	text := s.Text(item)
	if sync, ok := d.syncs[d.Names[i]]; ok { // only a stable relation can be synced
		text = text[:sync.Start-item.Start] + text[sync.End-item.Start:]
	}
	return []Edit{d.Delete(i), d.follow(strings.Join(words, " ") + " " + text + ";")}, true
}

// Unsynced lets relation i of a declaration be synced by a relation that never holds. It reports
// false if the relation has no "synced by".
func (s *Source) Unsynced(d *Declaration, i int) ([]Edit, bool) {
	sync, ok := d.syncs[d.Names[i]]
	name := "never_syncs"
	for _, taken := s.Program.Datalog().Lookup(name); taken; _, taken = s.Program.Datalog().Lookup(name) {
		name += "_"
	}
	return []Edit{{sync, "synced by " + name}, d.follow(name + "(N) :- boot(N), 0 > 1;")}, ok
}

// follow adds a clause after the declaration, on the same line.
func (d *Declaration) follow(clause string) Edit {
	return Edit{Span{d.File, d.End, d.End}, " " + clause}
}
