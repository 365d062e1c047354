// Package crosscheck holds the tests that follow a spec through several packages, from loading to its
// verdict, cause and figures. They include those of the Go API.
package crosscheck
