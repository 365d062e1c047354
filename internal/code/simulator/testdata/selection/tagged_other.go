//go:build !extra

package main

const tagged = 1
