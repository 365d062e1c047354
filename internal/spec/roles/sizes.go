package roles

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/intlist"
	"molly/internal/base/numeral"
)

// MaxSize is the largest size of a role that [ParseSizes] accepts.
const MaxSize = 32

// Sizes are the numbers of nodes for which a role is to be checked.
type Sizes struct {
	Role   string
	Counts []int // distinct, and in increasing order
}

// ParseSizes reads a role and a list of numbers or ranges, such as server=3,5,7 or server=3..7.
func ParseSizes(text string) (s Sizes, _ error) {
	role, list, assigns := strings.Cut(text, "=")
	if !assigns || role == "" {
		return s, errors.New("write ROLE=SIZES, such as server=3,5,7 or server=3..7")
	}
	counts, err := intlist.Parse(list, "a number of nodes")
	if err != nil {
		return s, err
	}
	if counts[0] < 1 || counts[len(counts)-1] > MaxSize {
		return s, fmt.Errorf("a role can have from 1 to %d nodes, but the list is %s", MaxSize, list)
	}
	return Sizes{role, counts}, nil
}

// Describe writes the sizes as in "3, 5 and 7 nodes in the role server".
func (s Sizes) Describe() string {
	var words []string
	for _, n := range s.Counts[:len(s.Counts)-1] {
		words = append(words, strconv.Itoa(n))
	}
	last := numeral.Count(s.Counts[len(s.Counts)-1], "node")
	return numeral.And(append(words, last)) + " in the role " + s.Role
}

// Named returns a role of a program. The error lists the others.
func Named(source *dedalus.Program, name string) (dedalus.Role, error) {
	var names []string
	for _, r := range source.Roles() {
		if r.Name == name {
			return r, nil
		}
		names = append(names, r.Name)
	}
	if names == nil {
		return dedalus.Role{}, fmt.Errorf("the spec has no roles: declare one, as in `role %s = \"n1..n3\";`", name)
	}
	return dedalus.Role{}, fmt.Errorf("the spec has no role %s; it has %s", name, numeral.And(names))
}

// Voters returns the largest role if the protocol may form quorums of its nodes, or "". That role has at least three
// nodes, the spec does not name the last one, and some rule counts strings, as the names of nodes are.
func Voters(p *datalog.Program) (role string) {
	nodesOf := map[string][]string{}
	for _, node := range slices.Sorted(maps.Keys(p.Roles)) {
		own := p.Roles[node]
		nodesOf[own] = append(nodesOf[own], node)
		if len(nodesOf[own]) > len(nodesOf[role]) {
			role = own
		}
	}
	const leastVoters = 3
	nodes := nodesOf[role]
	if len(nodes) < leastVoters || names(p, nodes[len(nodes)-1]) {
		return ""
	}
	for i := range p.Rules {
		if countsStrings(p, &p.Rules[i]) {
			return role
		}
	}
	return ""
}

func countsStrings(p *datalog.Program, r *datalog.Rule) bool {
	for _, h := range r.Head.Args {
		for _, l := range r.Body {
			column := slices.Index(l.Atom.Args, h.Term)
			isCounted := h.Aggregate == datalog.Count && l.Kind == datalog.Positive && column >= 0
			if isCounted && p.Relations[l.Atom.Relation].Types[column] == datalog.Text {
				return true
			}
		}
	}
	return false
}
