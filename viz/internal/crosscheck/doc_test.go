// Package crosscheck tests the figures of whole specs. In package figure, these tests would make Go compile its
// dependents a second time.
package crosscheck
