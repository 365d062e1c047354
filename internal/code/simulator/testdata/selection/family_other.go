//go:build !unix || wasm

package main

const family = 1
