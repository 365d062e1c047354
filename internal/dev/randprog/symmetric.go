package randprog

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
)

// Symmetric closes the clauses of a generated program under a random permutation of its nodes.
func Symmetric(r *rand.Rand, src string) string {
	nodes := []string{}
	for n := 'a'; strings.Contains(src, strconv.Quote(string(n))); n++ {
		nodes = append(nodes, strconv.Quote(string(n)))
	}
	images := slices.Clone(nodes)
	if k := r.IntN(3); k < 2 && len(nodes) > 2 { // two nodes, or all except one
		moved := images[k*(len(nodes)-2):]
		if k == 0 {
			moved = images[1:]
		}
		moved = append(moved[1:len(moved):len(moved)], moved[0])
		copy(images[len(images)-len(moved):], moved)
	} else {
		images = append(images[1:len(images):len(images)], images[0])
	}
	pairs := make([]string, 0, 2*len(nodes))
	for i := range nodes {
		pairs = append(pairs, nodes[i], images[i])
	}
	rename := strings.NewReplacer(pairs...)
	clauses := strings.Split(strings.TrimSpace(src), "\n")
	for i := 0; i < len(clauses); i++ {
		if image := rename.Replace(clauses[i]); !slices.Contains(clauses, image) {
			clauses = append(clauses, image)
		}
	}
	return strings.Join(clauses, "\n") + "\n"
}
