// Package crosscheck holds the tests that follow a spec through several packages, from loading to its
// verdict, cause and figures.
package crosscheck
