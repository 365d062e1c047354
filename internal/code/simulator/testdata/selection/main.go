// Command selection compiles only if each constant comes from the file for linux/amd64 with the tag extra.
package main

func main() { println([1]int{}[system+architecture+family+tagged]) }
