// Package dedalus turns Dedalus source into a checked [datalog.Program].
//
// A [Loader] reads the given files and their includes. Each file is tokenized once and split into
// clauses at semicolons. A participle grammar parses each clause separately, so a syntax error does
// not hide errors in later clauses. passes.go lists the passes that follow, in order: the checks,
// none of which stops at its first error, the rewriting of the language's forms to plain clauses, and
// lowering, which resolves every name to a number. Each form has a package in internal/form.
//
// The package does not evaluate programs; [Program.Horizon] takes an EOT and finds the absolute
// times beyond it. Premises are not reordered, and constants are not folded.
//
// docs/language.md describes the language.
//
// Its result is the input of the loop of the LDFI paper; see the example
// LineageDrivenFaultInjection of package [molly/provenance].
package dedalus
