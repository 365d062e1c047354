package roles

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/failure"
)

// Instance is a spec with its nodes and its failure model.
type Instance struct {
	Source *dedalus.Program
	Nodes  []string
	Spec   failure.Spec
	// Resized has the roles that [Instance.Resize] has changed.
	Resized []dedalus.Role
}

// Largest returns the largest role that can grow, the last one if there is a tie, or nil. Of several roles with the
// same nodes, it returns the first.
func Largest(source *dedalus.Program) (largest *dedalus.Role) {
	for _, r := range source.Roles() {
		if r.Name != r.Nodes[0] && (largest == nil || len(r.Nodes) >= len(largest.Nodes)) {
			largest = &r
		}
	}
	if largest == nil {
		return nil
	}
	return &Containing(source, *largest)[0]
}

// Containing lists the roles that have all nodes of one, including itself.
func Containing(source *dedalus.Program, role dedalus.Role) []dedalus.Role {
	return slices.DeleteFunc(slices.Clone(source.Roles()), func(r dedalus.Role) bool {
		isNamedLikeItsNode := r.Name == r.Nodes[0] && r.Name != role.Name
		return isNamedLikeItsNode || len(without(role.Nodes, r.Nodes)) > 0
	})
}

// Replace returns the roles that change if one gets other nodes. Each role that has all its old nodes gets the new
// ones too, because they would otherwise be no peers of the old ones.
func Replace(source *dedalus.Program, role dedalus.Role, nodes []string) (changed []dedalus.Role) {
	removed, added := without(role.Nodes, nodes), without(nodes, role.Nodes)
	for _, r := range Containing(source, role) {
		updated := append(without(r.Nodes, removed), added...)
		if r.Name == role.Name {
			updated = nodes // in their own order
		}
		changed = append(changed, dedalus.Role{Name: r.Name, Nodes: updated})
	}
	return changed
}

func without(nodes, removed []string) []string {
	return slices.DeleteFunc(slices.Clone(nodes), func(node string) bool { return slices.Contains(removed, node) })
}

// Resize returns the instance in which a role has some number of nodes. It adds new nodes, or removes the last ones,
// as in [Replace]. After an error, the result lacks only its source.
func (in Instance) Resize(ctx context.Context, role dedalus.Role, size int) (resized Instance, _ error) {
	removed := role.Nodes[min(size, len(role.Nodes)):]
	added := in.NewNames(role.Nodes[len(role.Nodes)-1], size-len(role.Nodes))
	resized.Resized = Replace(in.Source, role, append(without(role.Nodes, removed), added...))
	resized.Nodes = append(without(in.Nodes, removed), added...)
	resized.Spec = extendRestrictions(in.Spec, resized.Nodes, role.Nodes, added)
	if err := in.remove(&resized, removed); err != nil {
		return resized, err
	}
	source, found := in.Source.WithRoles(ctx, resized.Resized...)
	switch {
	case source != nil:
		resized.Source = source
		return resized, nil
	case ctx.Err() != nil:
		return resized, context.Cause(ctx)
	}
	return resized, errors.New(found.Errors()[0].Message)
}

// remove takes some nodes out of the failure model of a smaller instance. It fails if the spec needs one of them.
func (in Instance) remove(smaller *Instance, removed []string) error {
	if len(removed) == 0 {
		return nil
	}
	for _, node := range removed {
		if names(in.Source.Datalog(), node) {
			return fmt.Errorf("a rule or fact names the node %s", node)
		}
		for _, r := range in.Source.Roles() {
			isResized := func(other dedalus.Role) bool { return other.Name == r.Name }
			if slices.Contains(r.Nodes, node) && !slices.ContainsFunc(smaller.Resized, isResized) {
				return fmt.Errorf("the node %s also has the role %s", node, r.Name)
			}
		}
	}
	unlessRemoved := func(name string) []string {
		if slices.Contains(removed, name) {
			return nil
		}
		return []string{name}
	}
	old, spec := in.Spec, &smaller.Spec
	spec.Crashable, spec.Pausable = old.Crashable.Expand(unlessRemoved), old.Pausable.Expand(unlessRemoved)
	spec.Lossy = old.Lossy.Expand(unlessRemoved)
	// An empty set would stand for all nodes or links.
	emptied := func(before, after string) bool { return before != "" && after == "" }
	if emptied(string(old.Crashable), string(spec.Crashable)) || emptied(string(old.Pausable), string(spec.Pausable)) ||
		emptied(string(old.Lossy), string(spec.Lossy)) {
		return fmt.Errorf("the failure model has faults only for %s", strings.Join(removed, ", "))
	}
	bounded := *spec
	bounded.EOT, bounded.EFF = 1, 0 // the real bounds may be open
	return bounded.Validate(len(smaller.Nodes))
}

// extendRestrictions lets the added nodes of a role, and their links, fail if all its old ones may.
func extendRestrictions(spec failure.Spec, nodes, old, added []string) failure.Spec {
	extend := func(set failure.NodeSet) failure.NodeSet {
		if set == "" || slices.ContainsFunc(old, func(n string) bool { return !set.Has(n) }) {
			return set
		}
		return set.Expand(func(name string) []string { return append([]string{name}, added...) })
	}
	spec.Crashable, spec.Pausable = extend(spec.Crashable), extend(spec.Pausable)

	models := func(node string) []string {
		if slices.Contains(added, node) {
			return old
		}
		return []string{node}
	}
	var links strings.Builder
	links.WriteString(string(spec.Lossy))
	for _, node := range added {
		for _, other := range nodes {
			for _, link := range [][2]string{{node, other}, {other, node}} {
				from, to := link[0], link[1]
				if from != to && !spec.Lossy.Has(from, to) && allLossy(spec.Lossy, models(from), models(to)) {
					links.WriteString(fmt.Sprintf(",%q->%q", from, to))
				}
			}
		}
	}
	if links.String() != "" {
		spec.Lossy, _ = failure.ParseLinks(links.String()) // every link is well formed
	}
	return spec
}

// allLossy reports whether a set has every link from one list of nodes to another. The link from a
// node to itself counts only if there is no other.
func allLossy(lossy failure.Links, senders, receivers []string) bool {
	for _, from := range senders {
		for _, to := range receivers {
			if (from != to || len(senders)*len(receivers) == 1) && !lossy.Has(from, to) {
				return false
			}
		}
	}
	return true
}

// NewNames returns n unused names that continue a name, as in a, b, c or n1, n2.
func (in Instance) NewNames(name string, n int) []string {
	taken := slices.Concat(in.Source.Datalog().Places(), in.Nodes)
	for _, r := range in.Source.Roles() {
		taken = append(taken, r.Name)
	}
	return newNames(name, taken, n)
}

func newNames(name string, taken []string, n int) (names []string) {
	for len(names) < n {
		name = nextName(name)
		if !slices.Contains(taken, name) {
			names = append(names, name)
		}
	}
	return names
}

func nextName(name string) string {
	if len(name) == 1 && name >= "a" && name < "z" {
		return string(name[0] + 1)
	}
	stem := strings.TrimRight(name, "0123456789")
	number, err := strconv.Atoi(name[len(stem):])
	if err != nil {
		return "n1"
	}
	return stem + strconv.Itoa(number+1)
}
