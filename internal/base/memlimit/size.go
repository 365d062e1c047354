package memlimit

import (
	"errors"
	"math"
	"strconv"
	"strings"

	"github.com/dustin/go-humanize"
)

// ParseSize parses a size such as 500MB, 2GB or 1.5GiB, or a percentage of all, such as 80%.
func ParseSize(text string, all int64) (int64, error) {
	text = strings.TrimSpace(text)
	if number, ok := strings.CutSuffix(text, "%"); ok {
		percent, err := strconv.ParseFloat(strings.TrimSpace(number), 64)
		switch {
		case all <= 0:
			return 0, errors.New("the memory of this machine is unknown: give a size, such as 2GB")
		case err != nil || !(0 < percent && percent <= 100):
			return 0, errors.New("a percentage must be more than 0% and at most 100%")
		}
		return max(1, int64(percent*float64(all)/100)), nil
	}
	// Few users would mean 500 bytes by 500, or 15 GB by 1,5GB.
	ambiguous := strings.TrimRight(text, "0123456789.") != text || strings.Contains(text, ",")
	size, err := humanize.ParseBytes(text)
	if err != nil || ambiguous || size == 0 || size > math.MaxInt64 {
		return 0, errors.New("it must be a size such as 500MB or 2GB, or a percentage such as 80%")
	}
	return int64(size), nil
}

// Format returns a human-readable size.
func Format(bytes int64) string { return humanize.Bytes(uint64(bytes)) }
