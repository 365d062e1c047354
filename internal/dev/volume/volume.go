// Package volume sizes tests that repeat one check on many inputs. They run a sample by default,
// and at full size if MOLLY_LONG is set, as it is in the nightly run.
package volume

import (
	"flag"
	"os"
	"time"

	"molly/internal/dev/tier"
)

// Reduced reports whether a test should run only a sample of its inputs.
// A size given with -programs or -tasks is never reduced.
func Reduced() bool {
	reduced := os.Getenv("MOLLY_LONG") == ""
	flag.Visit(func(f *flag.Flag) {
		reduced = reduced && f.Name != "programs" && f.Name != "tasks"
	})
	return reduced
}

// Of returns the sample size in a reduced run, and the full size otherwise.
func Of(sample, full int) int {
	if Reduced() {
		return sample
	}
	return full
}

// Tiered is like Of, with one sample size for a plain go test and a larger one for the second tier.
func Tiered(first, second, full int) int {
	if tier.Enabled() {
		return Of(second, full)
	}
	return Of(first, full)
}

// Every returns every nth input, starting with the first, in a reduced run, and all otherwise.
func Every[T any](n int, inputs []T) []T { return stride(Of(n, 1), inputs) }

// Sample returns every nth input, starting with the first, in a plain go test, and all from the second
// tier on.
func Sample[T any](n int, inputs []T) []T { return stride(Tiered(n, 1, 1), inputs) }

func stride[T any](n int, inputs []T) (sample []T) {
	for i := 0; i < len(inputs); i += n {
		sample = append(sample, inputs[i])
	}
	return sample
}

// Seed returns a fixed seed in a reduced run, so that it is repeatable, and a new one otherwise.
func Seed() uint64 {
	if Reduced() {
		return 1798170352724946117
	}
	return uint64(time.Now().UnixNano())
}
