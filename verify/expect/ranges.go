package expect

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/intlist"
)

// readRanges parses a line. With settings such as Grace=3..4 skew=0,2 it has one expectation for each combination.
func (l *line) readRanges(ctx context.Context, p *dedalus.Program) (list []Expectation) {
	words := l.words()
	arrow := slices.IndexFunc(words, func(w word) bool { return isArrow(w.text) })
	combinations := [][]word{words}
	for i, w := range words[:max(arrow, 0)] {
		key, text, _ := strings.Cut(w.text, "=")
		if !intlist.Is(text) || !takesRange(p, key) {
			continue
		}
		values, err := intlist.Parse(text, "an integer")
		if err == nil && len(values)*len(combinations) > intlist.Limit {
			err = fmt.Errorf("the ranges have more than %d combinations", intlist.Limit)
		}
		if err != nil {
			l.fail(w, err.Error(), "")
			return nil
		}
		combinations = withEach(combinations, i, key, values)
	}
	for _, words := range combinations {
		if len(l.found) == 0 { // the others would repeat the error
			list = append(list, l.readSizes(ctx, p, words)...)
		}
	}
	return list
}

// withEach returns a copy of each line for each value of the setting in word i.
func withEach(lines [][]word, i int, key string, values []int) (copies [][]word) {
	for _, words := range lines {
		for _, v := range values {
			single := slices.Clone(words)
			single[i].text = key + "=" + strconv.Itoa(v)
			copies = append(copies, single)
		}
	}
	return copies
}

func takesRange(p *dedalus.Program, key string) bool {
	isInteger := func(k dedalus.Constant) bool { return k.Name == key && k.Value.Type() == datalog.Integer }
	return key == "delay" || key == "skew" || slices.ContainsFunc(p.Constants(), isInteger)
}
