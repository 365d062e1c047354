// Command setup is a tool of a dependency. It needs a variable of the cluster file.
package main

import "os"

func main() {
	if os.Getenv("FIRST") != "n0" {
		os.Exit(1)
	}
}
