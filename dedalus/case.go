package dedalus

import (
	"fmt"
	"slices"
	"strings"
)

// similarRelations warns about relations whose names differ only in case.
func (ch *checker) similarRelations() {
	seen := map[string]*relation{}
	for _, r := range ch.relations {
		key := strings.ToLower(r.name)
		other := seen[key]
		if other == nil {
			seen[key] = r
			continue
		}
		ch.warn(r.firstSpan(), "case", fmt.Sprintf("%s and %s are different relations whose names differ only in case", r.name, other.name),
			"use the same spelling, or more distinct names", ch.note(other.firstSpan(), other.name+" is here"))
		if ch.inDeclaration(r.name) {
			r, other = other, r
		}
		if r.columns == other.columns && !ch.inDeclaration(r.name) {
			ch.fix("write `"+other.name+"` for "+r.name, r.rename(other.name)...)
		}
	}
}

// inDeclaration reports whether a declaration names a relation. Renaming only its uses would
// leave the declaration without a relation.
func (ch *checker) inDeclaration(name string) bool {
	return ch.isStable(name) || ch.declared[name] != nil || ch.syncs(name) || ch.queued(name) ||
		ch.schemas[name] != nil
}

// rename returns the edits that rename a relation.
func (r *relation) rename(name string) (edits []Edit) {
	for _, u := range r.uses() {
		edits = append(edits, u.replace(name))
	}
	return edits
}

func (r *relation) uses() []use { return slices.Concat(r.defs, r.reads) }

// firstSpan returns the relation's first definition, or else its first use.
func (r *relation) firstSpan() span { return r.uses()[0].span }

// similarVariables warns about variables of a rule whose names differ only in case from each other or from a
// constant.
func (ch *checker) similarVariables(c *clause) {
	first := map[string]*expr{}
	reported := map[string]bool{}
	c.eachVariable(func(v *expr) {
		key := strings.ToLower(v.name)
		if reported[v.name] {
			return
		}
		if other := first[key]; other == nil {
			first[key] = v
		} else if other.name != v.name {
			reported[v.name] = true
			ch.warn(v.span, "case", fmt.Sprintf("%s and %s are different variables whose names differ only in case", v.name, other.name),
				"use the same spelling, or more distinct names", ch.note(other.span, other.name+" is here"))
			ch.fixWith(other.name, c.occurrences(v.name, other.name)...)
			return
		}
		for _, k := range ch.consts {
			if k.Name != v.name && strings.EqualFold(k.Name, v.name) {
				reported[v.name] = true
				ch.warn(v.span, "case", fmt.Sprintf("variable %s and constant %s differ only in case", v.name, k.Name),
					"use the constant's spelling, or rename the variable", ch.note(k.span, k.Name+" is here"))
				ch.fixWith(k.Name, c.occurrences(v.name, k.Name)...)
				return
			}
		}
	})
}

// occurrences returns the edits that rename a variable of the clause.
func (c *clause) occurrences(variable, name string) (edits []Edit) {
	for _, variant := range c.combinations() {
		variant.eachVariable(func(v *expr) {
			if v.name == variable {
				edits = append(edits, v.replace(name))
			}
		})
	}
	return edits
}
