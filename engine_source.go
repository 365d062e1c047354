//go:build !js

package molly

import (
	"embed"
	"io/fs"
)

// The embed patterns must cover every package that playground/wasm imports; a test in package
// playground checks this. Only the root package can embed files from the whole module.
//
// A pattern cannot exclude tests, so *[^t].go, *[^s]t.go and so on list the other endings. Each must
// match a file.
//
//go:embed go.mod go.sum protocols/protocols.go protocols/*/*.ded export/wire/schema.json dedalus/highlight/style.css
//go:embed verify/certify/released.txt
//go:embed *[^t].go *[^s]t.go test.go circuit/*[^t].go circuit/*[^s]t.go circuit/*/*[^t].go
//go:embed datalog/*[^t].go datalog/*[^s]t.go datalog/*[^e]st.go datalog/*/*[^t].go datalog/*/*[^s]t.go
//go:embed datalog/internal/*/*[^t].go dedalus/*[^t].go dedalus/*[^s]t.go dedalus/*[^e]st.go
//go:embed dedalus/*[^t]est.go dedalus/*/*[^t].go dedalus/*/*[^s]t.go eval/internal/mutex/*[^t].go
//go:embed verify/prove/internal/ic3/*[^t].go verify/prove/internal/ic3/*[^s]t.go eval/*[^t].go
//go:embed eval/*[^s]t.go eval/*/*[^t].go failure/*[^t].go failure/*[^s]t.go hazard/*[^t].go
//go:embed hazard/*[^e]st.go hazard/*[^t]est.go hazard/latest.go hazard/*/*[^t].go hazard/*/*[^s]t.go
//go:embed hazard/*/*[^t]est.go provenance/*[^t].go provenance/*[^s]t.go provenance/*[^e]st.go
//go:embed sweep/*[^t].go sweep/*[^s]t.go verify/*[^t].go verify/*[^s]t.go verify/*/*[^t].go
//go:embed verify/*/*[^s]t.go verify/*/*[^e]st.go verify/internal/*/*[^t].go export/*/*[^t].go
//go:embed export/*/*[^s]t.go export/*/*[^e]st.go export/text/test.go export/wire/test.go viz/*[^t].go
//go:embed viz/*/*[^t].go viz/*/*[^s]t.go viz/internal/*/*[^t].go explore/*[^t].go explore/*[^s]t.go
//go:embed explore/*[^t]est.go explore/*/*[^t].go explore/*/*[^s]t.go explore/*/*[^t]est.go node/*[^t].go
//go:embed node/*[^s]t.go node/dedalus/*[^t].go node/dedalus/*[^s]t.go node/predicate/*[^t].go
//go:embed node/predicate/*[^s]t.go node/trace/*[^t].go internal/base/*/*[^t].go
//go:embed internal/base/*/*[^s]t.go internal/base/*/*[^e]st.go internal/base/*/*[^t]est.go
//go:embed internal/tolerance/*[^t].go internal/tolerance/*[^s]t.go playground/engine/*[^t].go
//go:embed playground/engine/*[^s]t.go playground/wasm/*[^t].go history/*[^t].go
//go:embed internal/front/render/*/*[^t].go internal/front/render/*/*[^s]t.go
//go:embed internal/front/verification/*[^t].go internal/story/*[^t].go internal/story/*[^s]t.go
//go:embed internal/story/against.go against.go viz/internal/*/*[^s]t.go export/*/against.go
var engineSource embed.FS

// EngineSource returns the source files from which package playground compiles its WebAssembly
// engine when no checkout is available. The set of files may change between releases.
// Programs that do not call EngineSource do not contain the files.
func EngineSource() fs.FS { return engineSource }
