package mcp

import (
	"reflect"
	"testing"

	"molly"
	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/setting"
	"molly/playground/engine"
)

func TestStructsHaveEverySetting(t *testing.T) {
	for _, s := range []any{failure.Spec{}, failure.Bounds{}, dedalus.Settings{}, molly.Options{}, engine.Settings{}, spec{}} {
		for _, field := range setting.Fields() {
			if _, isTool := s.(spec); isTool && field == "NoLoss" {
				field = "Loss"
			}
			if _, found := reflect.TypeOf(s).FieldByName(field); !found {
				t.Errorf("%T lacks the field %s", s, field)
			}
		}
	}
}
