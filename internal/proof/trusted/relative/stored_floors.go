package relative

import (
	"errors"
	"fmt"
)

// deepest limits the floors, because each time above its floor needs a tuple of its own.
const deepest = -4096

// Floors returns the floors by the names of their columns, such as "promised/2".
func (t *Times) Floors() map[string]int64 {
	floors := map[string]int64{}
	for _, c := range t.adjustable() {
		floors[t.name(c)] = t.floors[c]
	}
	return floors
}

func (t *Times) name(c Column) string {
	return fmt.Sprint(t.program.Relations[c.Relation].Name, "/", c.Index+1)
}

func (t *Times) adoptFloors(floors map[string]int64) error {
	columns := t.adjustable()
	for _, c := range columns {
		floor, listed := floors[t.name(c)]
		if !listed || floor > 0 || floor < deepest {
			return fmt.Errorf("the times in %s need a floor between %d and 0", t.name(c), deepest)
		}
		t.floors[c] = floor
	}
	if len(floors) > len(columns) {
		return errors.New("a floor is given for a column that holds no times")
	}
	return nil
}
