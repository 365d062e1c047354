// Package text formats results as human-readable text, for the command line, failing tests and
// editors.
//
// Its functions take a result and a [Subject], which is a program with its failure model. They
// write to an io.Writer in a [Style] and return the first write error. They do no evaluation, and
// read neither files nor the clock.
//
// Descriptions that HTML reports share are in the packages of their data: failure for faults,
// verify for violations and provenance for causes.
package text
