//go:build ignore

// This file replaces internal/emit.go in the Antithesis SDK. It writes to Molly's device, and has the
// functions that any release needs.

package internal

import (
	"encoding/json"
	"math/rand"
	"os"
	"reflect"
)

type device struct{ file *os.File }

var handler = openDevice()

func openDevice() device {
	file, _ := os.OpenFile(os.Getenv("MOLLY_PROPERTIES"), os.O_WRONLY, 0) // nil outside the simulator
	return device{file}
}

func (d device) output(message []byte) { d.file.Write(append(message, '\n')) }

func Json_data(v any) error {
	data, err := json.Marshal(v)
	if err != nil && replaceDetails(v, err) {
		data, err = json.Marshal(v)
	}
	if err == nil {
		handler.output(data)
	}
	return err
}

// replaceDetails replaces the details of an assertion by their encoding error, so that the assertion
// is still reported.
func replaceDetails(v any, problem error) bool {
	value := reflect.ValueOf(v)
	for _, field := range []string{"A", "Details"} {
		value = reflect.Indirect(value)
		if value.Kind() != reflect.Struct {
			return false
		}
		value = value.FieldByName(field)
	}
	details := reflect.ValueOf(map[string]any{"error": problem.Error()})
	if !value.CanSet() || value.Type() != details.Type() {
		return false
	}
	value.Set(details)
	return true
}

func Get_random() uint64 { return rand.Uint64() }

// The simulator does not use the coverage of the SDK's instrumentor.

func Notify(edge uint64) bool                          { return false }
func NotifyV2(edge, hits uint64) (uint64, bool)        { return 0, false }
func LeaseGeneration() (uint64, bool)                  { return 0, false }
func InitCoverage(edges uint64, symbols string) uint64 { return 0 }
