// Command check rejects every history.
package main

import (
	"fmt"
	"os"
)

func main() {
	fmt.Println("the native checker ran")
	os.Exit(1)
}
