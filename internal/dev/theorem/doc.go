// Package theorem tests the whole product: no concrete run that a pass covers violates a property,
// or recovers later than the pass states.
//
// The other laws run one search at a time. They miss the faults of the code that turns a user's
// problem into a system, or a result into a verdict. This one runs prove, check-certificate, test
// and verify as a user does (trial.go), and reads only their JSON and exit codes (documents.go).
//
// Each pass becomes a claim (claim.go). The oracle reads the user's relations in runs of package eval,
// and decides whether a claim covers a violation (oracle.go, caps.go). The runs are failure-free,
// random, planted by the generator, or the counterexamples of any command (runs.go). A violation that
// one command finds must also not be lost by another (findings.go).
//
// A share of the programs also takes the other front ends (front_ends.go, tolerance.go, sweep.go, lens.go,
// mcp.go). Their output becomes plain statements (page.go), which must have the conditions of the JSON
// (conditions.go, report.go). The command of each claim must establish it again (confirm.go). These checks
// use none of the code that words a result.
//
// The tables of ranges have their own programs, and each cell must also equal a single command (table.go).
// The commands that accept --proof must agree with their own search (stored.go).
//
// The programs come from every generator that a law has (programs.go). Others fail just beyond a limit,
// which shows a condition that the JSON lacks too (boundaries.go). The test is in cmd/molly, because it
// runs the command line in process.
package theorem
