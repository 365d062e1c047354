package mcp

import (
	"reflect"

	"github.com/google/jsonschema-go/jsonschema"
)

// schemaOf returns the JSON Schema of a tool's input. Optional fields are not nullable, because
// some assistants do not support lists of types.
func schemaOf[In any]() *jsonschema.Schema {
	s, err := jsonschema.For[In](&jsonschema.ForOptions{
		TypeSchemas: map[reflect.Type]*jsonschema.Schema{reflect.TypeFor[spec](): specSchema()},
	})
	if err != nil {
		panic(err) // the type has no schema
	}
	removeNull(s)
	return s
}

// removeNull removes "null" from the types in a schema, recursively.
func removeNull(s *jsonschema.Schema) {
	if len(s.Types) == 2 && s.Types[0] == "null" {
		s.Type, s.Types = s.Types[1], nil
	}
	for _, p := range s.Properties {
		removeNull(p)
	}
	if s.Items != nil {
		removeNull(s.Items)
	}
}
