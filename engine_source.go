//go:build !js

package molly

import (
	"embed"
	"io/fs"
)

// The embed patterns must cover every package that playground/wasm imports; a test in package
// playground checks this. Only the root package can embed files from the whole module.
//
// A pattern cannot exclude tests, so they are embedded too.
//
//go:embed go.mod go.sum *.go protocols/*.go protocols/*/*.ded
//go:embed export/wire/schema.json dedalus/highlight/style.css
//go:embed circuit/*.go circuit/*/*.go datalog/*.go datalog/*/*.go datalog/internal/*/*.go
//go:embed dedalus/*.go dedalus/*/*.go dedalus/internal/*/*.go dedalus/internal/form/*/*.go
//go:embed eval/*.go eval/*/*.go eval/internal/mutex/*.go failure/*.go
//go:embed hazard/*.go hazard/*/*.go provenance/*.go sweep/*.go history/*.go
//go:embed verify/*.go verify/*/*.go verify/internal/*/*.go verify/prove/internal/*/*.go
//go:embed export/*/*.go viz/*.go viz/*/*.go viz/internal/*/*.go explore/*.go explore/*/*.go
//go:embed node/*.go node/dedalus/*.go node/predicate/*.go node/trace/*.go
//go:embed internal/base/*/*.go internal/spec/*/*.go internal/explain/*/*.go
//go:embed internal/legacy
//go:embed internal/front/render/*/*.go internal/front/verification/*.go
//go:embed internal/decide/*.go internal/doubt/*.go internal/machine/*.go internal/random/*.go internal/tolerance/*.go
//go:embed internal/guided/*.go internal/portfolio/*.go internal/rounds/*.go internal/induction/*/*.go
//go:embed playground/engine/*.go playground/wasm/*.go
var engineSource embed.FS

// EngineSource returns the source files from which package playground compiles its WebAssembly
// engine when no checkout is available. The set of files may change between releases.
// Programs that do not call EngineSource do not contain the files.
func EngineSource() fs.FS { return engineSource }
