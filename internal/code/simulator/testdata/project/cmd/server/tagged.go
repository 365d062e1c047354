//go:build tagged

package main

import "example.com/lib/v2"

func init() { lib.Correct = false }
