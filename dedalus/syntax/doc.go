// Package syntax is the concrete syntax of Dedalus: tokens, comments, blank lines and clauses.
//
// Parse splits a text into tokens and clauses, and never fails: malformed input has its own token
// kinds. It is lossless: the tokens and the white space between them (File.Gap) reproduce the text.
//
// A clause holds its tokens and comments and is parsed on demand (Clause.Tree). A clause with a
// syntax error has a Problem instead of a tree and does not affect the others. Roles classify the
// names in a clause. They need only tokens, so they also work while a clause is being typed.
//
// The grammar accepts slightly more than the language; package dedalus reports the rest.
package syntax
