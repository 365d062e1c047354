package crosscheck

import (
	"reflect"
	"testing"

	"molly"
	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/setting"
)

func TestStructsHaveEverySetting(t *testing.T) {
	for _, s := range []any{failure.Spec{}, failure.Bounds{}, dedalus.Settings{}, molly.Options{}} {
		for _, field := range setting.Fields() {
			if _, found := reflect.TypeOf(s).FieldByName(field); !found {
				t.Errorf("%T lacks the field %s", s, field)
			}
		}
	}
}
