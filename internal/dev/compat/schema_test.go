package compat

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
)

type object = map[string]any

// schemaChanges lists the incompatible differences between two sets of named JSON schemas.
// New definitions, properties and enum values are compatible, and so are new descriptions.
func schemaChanges(path string, before, after object) (changes []string) {
	for name, old := range before {
		current, ok := after[name].(object)
		if !ok {
			changes = append(changes, path+name+": removed")
			continue
		}
		for keyword, value := range old.(object) {
			changes = append(changes, keywordChanges(path+name, keyword, value, current)...)
		}
	}
	slices.Sort(changes)
	return changes
}

func keywordChanges(path, keyword string, old any, current object) (changes []string) {
	_, nested := old.(object)
	switch {
	case keyword == "description":
	case keyword == "properties":
		properties, _ := current[keyword].(object)
		return schemaChanges(path+".", old.(object), properties)
	case nested:
		return schemaChanges(path+".", object{keyword: old}, current)
	case keyword == "required" || keyword == "enum":
		values, _ := current[keyword].([]any)
		for _, value := range old.([]any) {
			if !slices.Contains(values, value) {
				changes = append(changes, fmt.Sprintf("%s: %s lost %v", path, keyword, value))
			}
		}
	case !reflect.DeepEqual(old, current[keyword]):
		return []string{fmt.Sprintf("%s: %s was %v, is %v", path, keyword, old, current[keyword])}
	}
	return changes
}

func parse(t *testing.T, text string) (schemas object) {
	if err := json.Unmarshal([]byte(text), &schemas); err != nil {
		t.Fatal(err)
	}
	return schemas
}

// The tests of export/wire keep schema.json equal to the Go types.
func TestReleasedSchema(t *testing.T) {
	read := func(path string) object {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return parse(t, string(text))
	}
	released, current := read("testdata/schema.json"), read("../../../export/wire/schema.json")
	for _, change := range schemaChanges("", released, current) {
		t.Error(change)
	}
}

func TestSchemaChangesAreDetected(t *testing.T) {
	const schema = `{"R": {"description": "old", "required": ["a"], "properties": {
		"a": {"enum": ["x", "y"]}, "b": {"items": {"type": "integer"}}}}}`
	for _, c := range []struct{ old, new, want string }{
		{`"old"`, `"new"`, ""},
		{`"y"`, `"y", "z"`, ""},
		{`"b":`, `"c": {}, "b":`, ""},
		{`"R"`, `"S"`, "R: removed"},
		{`"b"`, `"c"`, "R.b: removed"},
		{`["a"]`, `[]`, "R: required lost a"},
		{`"y"`, `"z"`, "R.a: enum lost y"},
		{`integer`, `string`, "R.b.items: type was integer, is string"},
	} {
		changed := parse(t, strings.Replace(schema, c.old, c.new, 1))
		if got := strings.Join(schemaChanges("", parse(t, schema), changed), "\n"); got != c.want {
			t.Errorf("%s to %s: got %q, want %q", c.old, c.new, got, c.want)
		}
	}
}
