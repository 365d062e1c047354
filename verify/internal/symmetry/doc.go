// Package symmetry finds the node permutations that leave a program unchanged.
//
// A permutation π renames every node name in facts and rules. It is a symmetry if the result has
// the same sets of facts and rules, up to variable names and premise order. Then π maps the run of
// a scenario to the run of the renamed scenario, tuple by tuple, because the language can
// distinguish names only by order (comparisons such as "<", min and max). A symmetry must therefore
// fix every node whose name can reach such an operation (ordered.go). It must also preserve the
// failure model's sets of links and nodes, and fix every node that an input mentions
// (statement.go). docs/internals/symmetry.md has the proof.
//
// [Find] works in three steps.
//
//  1. Facts and rules become clauses with holes for node names (clause.go). Colour refinement over
//     the clauses (colour.go) separates nodes that no symmetry exchanges.
//  2. Transpositions within a colour are tried first. They partition the nodes into classes of
//     interchangeable nodes: thirty symmetric nodes cost twenty-nine trials (find.go).
//  3. Backtracking finds the rest: with the earlier nodes fixed, can the next node map to a given
//     one? Nodes already in its orbit need no search, so at most n-1 searches succeed
//     (backtrack.go).
//
// Colours are hashes and only guide the search: every reported symmetry is verified by renaming the
// program (verify.go). If the work limit is exceeded, the result is the subgroup that the
// transpositions generate.
package symmetry
