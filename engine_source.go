//go:build !js

package molly

import (
	"embed"
	"io/fs"
)

// The embed patterns must cover every package that internal/front/playground/wasm imports; a test in package
// playground checks this. Only the root package can embed files from the whole module.
//
// A pattern cannot exclude tests, so they are embedded too.
//
//go:embed go.mod go.sum *.go protocols/*.go protocols/*/*.ded
//go:embed dedalus/*.go dedalus/*/*.go dedalus/*/*/*.go dedalus/*/*/*/*.go dedalus/highlight/style.css
//go:embed eval/*.go eval/*/*.go eval/*/*/*.go failure/*.go hazard/*.go hazard/*/*.go provenance/*.go sweep/*.go
//go:embed verify/*.go verify/*/*.go verify/internal/*/*.go viz/*.go viz/*/*.go viz/internal/*/*.go export/*/*.go
//go:embed node/*.go node/predicate/*.go node/trace/*.go explore/*.go explore/*/*.go history/*.go
//go:embed internal/base/*/*.go internal/bdd/*.go internal/facts/*.go internal/facts/*/*.go internal/spec/*/*.go internal/legacy
//go:embed internal/lint/*.go internal/warn/*.go internal/explain/*/*.go internal/runs/*/*.go
//go:embed internal/proof/*/*.go internal/proof/*/*/*.go internal/decide/*.go internal/decide/*/*.go
//go:embed internal/code/dedalus/*.go internal/output/*/*.go internal/output/wire/schema.json
//go:embed internal/front/verification/*.go internal/front/playground/engine/*.go internal/front/playground/wasm/*.go
var engineSource embed.FS

// EngineSource returns the source files from which package playground compiles its WebAssembly
// engine when no checkout is available. The set of files may change between releases.
// Programs that do not call EngineSource do not contain the files.
func EngineSource() fs.FS { return engineSource }
