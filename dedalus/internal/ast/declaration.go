package ast

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
	"molly/internal/base/numeral"
)

// Declaration declares a persistent relation, or a ghost relation, which records history for
// invariants and is invisible to the protocol.
type Declaration struct {
	Named
	Ghost   bool
	Columns []string // nil if the declaration does not name them
	Key     []int    // the key columns, sorted, including the location; nil if tuples accumulate

	Extreme datalog.Aggregate // Max or Min if the one non-key column keeps its largest or smallest value
	Initial []*Clause         // the declared defaults, each as a fact at every node
	Synced  *Named            // the relation after "synced by", or nil
	Deleted bool              // some rule deletes its tuples
}

// Word returns the declaration's keyword, which is also the code of its diagnostics.
func (d *Declaration) Word() string {
	if d.Ghost {
		return "ghost"
	}
	return "persistent"
}

// Constant is a const clause.
type Constant struct {
	Span  // the position of the name
	Name  string
	Value datalog.Value
	Given bool // the loader overrides the value
	Used  bool
	// Namesake is a variable with the same name in a bundled file that does not see the constant, or nil.
	Namesake *Span
}

// Queue lists message relations of which a node handles one tuple per round.
type Queue []Named

// Role is a role declaration, or its override in a directive.
type Role struct {
	Span    // the position of the name
	Name    string
	Nodes   []string
	Given   bool            // the loader overrides the nodes
	Written map[string]Span // the position of each node, unless they are overridden
}

// Roles lists the role declarations in source order.
type Roles []*Role

// Schema is the declaration relation vote(node, term, candidate), which names columns.
type Schema struct {
	Named
	Columns []string
}

// Schemas holds the relation declarations by name.
type Schemas map[string]*Schema

// Transient is a relation whose tuples must not hold for long.
type Transient struct {
	Named
	Within *Expr // nil if there is no bound
}

// Has reports whether a relation is in the queue.
func (q Queue) Has(name string) bool {
	return slices.ContainsFunc(q, func(n Named) bool { return n.Name == name })
}

// Find returns the role with a name, or nil.
func (list Roles) Find(name string) *Role {
	for _, r := range list {
		if r.Name == name {
			return r
		}
	}
	return nil
}

// Unknown returns the message and the hint for a name that is not a role.
func (list Roles) Unknown(name string) (message, hint string) {
	message, hint = "unknown role "+syntax.Brief(name), "declare it in the program: `role writer = \"w1\", \"w2\";`"
	var names []string
	for _, r := range list {
		names = append(names, r.Name)
	}
	if names != nil {
		hint = cmp.Or(DidYouMean(nearest.Word(name, names)), "the program declares "+numeral.And(names))
	}
	return message, hint
}

// Nodes returns the distinct nodes of all roles, in order.
func (list Roles) Nodes() (all []string) {
	seen := map[string]bool{}
	for _, r := range list {
		for _, n := range r.Nodes {
			if !seen[n] {
				seen[n] = true
				all = append(all, n)
			}
		}
	}
	return all
}

func (s *Schema) String() string { return s.Name + "(" + strings.Join(s.Columns, ", ") + ")" }

// Names returns the declared relations, sorted.
func (all Schemas) Names() []string { return slices.Sorted(maps.Keys(all)) }

// Describe refers to a column in a message: by its name if it has one, and else by its number.
func (all Schemas) Describe(relation string, column int) string {
	if s := all[relation]; s != nil && column < len(s.Columns) {
		return fmt.Sprintf("column %s of %s", s.Columns[column], relation)
	}
	return fmt.Sprintf("column %d of %s", column+1, relation)
}
