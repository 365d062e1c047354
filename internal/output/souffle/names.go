package souffle

import (
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/flat"
	"molly/internal/base/lazy"
)

// Patterns for the names that Soufflé accepts unchanged. The encoding's own relations begin with a
// capital letter, or with t and a time, so a program's relations must not.
var (
	plainRelation = lazy.Regexp(`^[a-z][A-Za-z0-9_]*$`)
	takenRelation = lazy.Regexp(`^(t[0-9]+_.*|r_.*)$`)
	plainVariable = lazy.Regexp(`^[A-Z][A-Za-z0-9_]*$`)
)

// keywords are Soufflé's reserved words, including type names.
var keywords = strings.Fields(`as autoinc band bnot bor brie bshl bshr bshru btree btree_delete bxor cat choice contains count
		debug_delta eqrel false float from ftoi ftou functor inline input instantiation itof itou iterator lambda land lnot lor lxor magic
		match max mean min nil no_inline no_magic number ord output overridable override plan printsize provenance range
		recursive_iteration_cnt stateful strlen substr sum symbol temp to_float to_number to_string to_unsigned true type union
		unsigned utof utoi`)

// relation returns the Soufflé name of a program's relation. The mapping is injective.
func relation(name string) string {
	if plainRelation().MatchString(name) && !takenRelation().MatchString(name) && !slices.Contains(keywords, name) {
		return name
	}
	return "r_" + flat.Spelled(name)
}

// variable is the name of a rule's variable.
func variable(name string) string {
	if plainVariable().MatchString(name) && !strings.HasPrefix(name, "V_") {
		return name
	}
	return "V_" + flat.Spelled(name)
}

// token matches a string or a name in a clause. A relation name includes its opening parenthesis.
var token = lazy.Regexp(`"(?:[^"\\]|\\.)*"|\b\w+\(?`)

// variableIn reports whether a token is a variable.
func variableIn(token string) bool {
	return 'A' <= token[0] && token[0] <= 'Z' && !strings.HasSuffix(token, "(")
}

// once prefixes each singleton variable of a clause with an underscore, which suppresses Soufflé's
// warning.
func once(clause string) string {
	times := map[string]int{}
	for _, t := range token().FindAllString(clause, -1) {
		times[t]++
	}
	return token().ReplaceAllStringFunc(clause, func(t string) string {
		if variableIn(t) && times[t] == 1 {
			return "_" + t
		}
		return t
	})
}

// value writes a constant.
func value(v datalog.Value) string {
	if v.Type() == datalog.Integer {
		return strconv.FormatInt(v.Number(), 10)
	}
	return text(v.Text())
}

func text(s string) string { return `"` + escape(s) + `"` }

var escape = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\t", `\t`, "\r", `\r`).Replace

// typeName returns a column's Soufflé type. A column of unknown type is always empty, so any type
// will do.
func typeName(t datalog.Type) string {
	if t == datalog.Integer {
		return "number"
	}
	return "symbol"
}
