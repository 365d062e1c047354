package asp

import (
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/flat"
	"molly/internal/base/lazy"
)

// Patterns for the names that clingo accepts unchanged, and for those that clash with its keyword,
// with the encoding's own relations, or with their prefixes. clingo distinguishes relations by
// arity, so the unary node and time do not clash: a program's relations have at least two columns,
// including the time.
var (
	plainRelation = lazy.Regexp(`^[a-z][A-Za-z0-9_]*$`)
	takenRelation = lazy.Regexp(`^(not|omit|crashed|delivers|fired[0-9]+|at[0-9]+_.*|free_.*|r_.*)$`)
	takenWide     = lazy.Regexp(`^(late|twice|lossy|crashable|down|asleep|delayed|alone|first|overtaken|arrives|input|fault|kept_.*)$`)
	plainVariable = lazy.Regexp(`^[A-Z][A-Za-z0-9_]*$`)
)

// relation returns the clingo name of a program's relation. The mapping is injective.
func relation(name string) string {
	if plainRelation().MatchString(name) && !takenRelation().MatchString(name) {
		return name
	}
	return "r_" + flat.Spelled(name)
}

// relation is like the function relation, but also avoids the names that fault kinds other than
// losses and crashes use.
func (q Question) relation(name string) string {
	ownOutage := name == "outage" && (q.Program.Outage == datalog.NoRelation || q.Program.Relations[q.Program.Outage].Name != name)
	if ownOutage || (q.wide() && takenWide().MatchString(name)) {
		return "r_" + flat.Spelled(name)
	}
	return relation(name)
}

// variable is the name of a rule's variable.
func variable(name string) string {
	if plainVariable().MatchString(name) && !strings.HasPrefix(name, "V_") {
		return name
	}
	return "V_" + flat.Spelled(name)
}

// value formats a constant. Clingo's strings have three escapes, and accept every other byte except
// zero.
func value(v datalog.Value) string {
	if v.Type() == datalog.Integer {
		return strconv.FormatInt(v.Number(), 10)
	}
	return text(v.Text())
}

func text(s string) string { return `"` + escape(s) + `"` }

// A zero byte is encoded as two bytes, and so is the byte that begins this encoding. That preserves
// the byte order of strings, which clingo also uses.
var (
	escape   = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\x00", "\x01\x01", "\x01", "\x01\x02").Replace
	unescape = strings.NewReplacer(`\\`, `\`, `\"`, `"`, `\n`, "\n", "\x01\x01", "\x00", "\x01\x02", "\x01").Replace
)
