package main

import "syscall"

func main() { syscall.Mmap(0, 0, 1, 0, 0) }
