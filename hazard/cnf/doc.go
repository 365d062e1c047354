// Package cnf incrementally encodes fault circuits and a failure model as CNF ([Question]).
//
//  1. Folding: inadmissible fault variables are false, and constants are propagated (fold.go).
//  2. Encoding: only the cone of influence of a constraint gets solver variables, and only the
//     direction of each definition that its polarity needs (Plaisted and Greenbaum, 1986). The
//     other direction is added on demand (encode.go).
//  3. Admissibility: each node has a ladder of "crashed at or before t" variables (the order
//     encoding), which allows at most one crash and is used to block solutions. A node that can
//     fail repeatedly has one ladder per start time. A totalizer (counter.go)
//     over the ladders' tops enforces Crashes (admissible.go).
//  4. Bounds: assumption literals imply at most k faults (fewest.go), or a minimum sum of the crash
//     times (crashtimes.go).
//  5. Symmetry: lex-leader constraints for interchangeable nodes keep at least one solution per
//     orbit (lexleader.go).
package cnf
