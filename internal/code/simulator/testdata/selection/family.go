//go:build unix && !wasm && go1.22

package main

const family = 0
