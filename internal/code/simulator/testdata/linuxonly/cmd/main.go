package main

import "guest/linuxonly/lib"

func main() { println(lib.System()) }
