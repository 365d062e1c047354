// Command molly runs lineage-driven fault injection on protocols written in Dedalus. See README.md.
//
// Each subcommand has its own file, with only flags, wiring and presentation. Verdicts come from
// package verify.
package main

import "os"

func main() {
	os.Exit(run(os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}
