// Command molly runs lineage-driven fault injection on protocols written in Dedalus. See README.md.
//
// Each subcommand has its own file, with its flags, wiring and presentation. Verdicts come from package decide, and
// passes from package doubt. For sweep, sweep_doubt.go selects the cells that take that path.
package main

import "os"

func main() {
	os.Exit(run(os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}
