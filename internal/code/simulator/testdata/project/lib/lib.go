// Package lib is a replaced module.
package lib

// Invariant is the name of an assertion.
const Invariant = "the library is correct"

// Correct is its condition.
var Correct = true
