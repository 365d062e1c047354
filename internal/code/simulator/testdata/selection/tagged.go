//go:build extra && linux

package main

const tagged = 0
