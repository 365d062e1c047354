//go:build !js

package molly

import (
	"embed"
	"io/fs"
)

// The embed patterns must cover every package that playground/wasm imports; a test in package
// playground checks this. Only the root package can embed files from the whole module.
//
//go:embed go.mod go.sum *.go protocols export/wire/schema.json dedalus/highlight/style.css
//go:embed circuit/*.go circuit/*/*.go datalog/*.go datalog/*/*.go datalog/internal/*/*.go dedalus/*.go dedalus/*/*.go
//go:embed eval/internal/mutex/*.go verify/prove/internal/ic3/*.go
//go:embed eval/*.go eval/*/*.go failure/*.go hazard/*.go hazard/*/*.go provenance/*.go
//go:embed sweep/*.go verify/*.go verify/*/*.go verify/internal/*/*.go export/*/*.go viz/*.go viz/*/*.go viz/internal/*/*.go
//go:embed explore/*.go explore/*/*.go node/*.go node/dedalus/*.go node/predicate/*.go node/trace/*.go
//go:embed internal/base/*/*.go internal/tolerance/*.go playground/engine/*.go playground/wasm/*.go
//go:embed history/*.go internal/front/render/*/*.go internal/front/verification/*.go verify/certify/released.txt
var engineSource embed.FS

// EngineSource returns the source files from which package playground compiles its WebAssembly
// engine when no checkout is available. The set of files may change between releases.
// Programs that do not call EngineSource do not contain the files.
func EngineSource() fs.FS { return engineSource }
