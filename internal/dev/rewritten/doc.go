// Package rewritten compares models of public bugs with their versions that use roles, queues and
// several heads. It has only tests: ../testdata/bugs and testdata/rewritten hold the two versions
// of each model, as a shared core, a faulty spec and a fixed spec.
package rewritten
