package main

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"strings"
	"testing"
)

// inputLimits has the rows of the table of limits: the input, the quantity, the source file of the
// limit, an expression over that file's constants, and the unit.
var inputLimits = [][5]string{
	{"Program, baseline, journal", "file size", "internal/base/textfile/textfile.go", "MaxSize", "B"},
	{"Program", "tokens in a clause", "dedalus/syntax/problem.go", "maxTokens"},
	{"", "nested parentheses", "dedalus/syntax/problem.go", "maxDepth"},
	{"", "operators in an expression", "dedalus/internal/build/build.go", "maxOperators"},
	{"", "facts stated by time ranges", "dedalus/internal/check/range.go", "maxRangeFacts"},
	{"", "stated time", "dedalus/internal/check/range.go", "maxStatedTime"},
	{"", "cases of a rule's tuple comparisons", "dedalus/internal/build/tuples.go", "maxCases"},
	{"", "heads of a rule", "dedalus/internal/build/heads.go", "maxHeads"},
	{"", "combinations of the `or` branches of a rule", "dedalus/internal/build/disjunction.go", "maxCombinations"},
	{"", "rounds in `within`", "dedalus/datalog/transient.go", "MaxWithin"},
	{"", "columns of `max<…>` and `min<…>`", "dedalus/internal/build/extreme.go", "maxExtremeColumns"},
	{"", "nodes of a role", "dedalus/role.go", "maxRoleNodes"},
	{"", "relations of a queue", "dedalus/internal/form/queue/queue.go", "maxQueued"},
	{"", "rounds in `after` and `every`", "dedalus/internal/form/timer/check.go", "maxDuration"},
	{"", "open operations of a client", "dedalus/internal/form/linearizable/slots.go", "maxOpen"},
	{"", "open operations of all clients", "dedalus/internal/form/linearizable/slots.go", "maxSlots"},
	{"", "N in `may … up to N times`", "failure/inputs.go", "MaxOccurrences"},
	{"", "counts in the premises of a rule", "dedalus/syntax/count.go", "maxCounts"},
	{"", "options of `choose`, `may` and `fault` rules and of queues, over all rounds", "dedalus/datalog/choice_list.go", "maxChoices"},
	{"", "steps of the analysis that lists them by whole tuples", "dedalus/datalog/possible.go", "maxPossibleWork"},
	{"", "values per column of an option, if that analysis gives up", "dedalus/datalog/domain_set.go", "maxDomain"},
	{"", "errors before parsing stops", "dedalus/malformed.go", "maxSyntaxErrors"},
	{"Failure model", "EOT", "dedalus/internal/check/range.go", "MaxTime"},
	{"", "`delay`", "failure/spec.go", "maxDelay"},
	{"", "`skew`", "failure/spec.go", "maxSkew"},
	{"", "`pauses`; `restarts`, unless there are more nodes", "failure/inputs.go", "MaxOccurrences"},
	{"", "possible pauses and clock faults", "dedalus/datalog/choice_list.go", "2 * maxChoices"},
	{"", "possible faults of single messages, with `async`", "dedalus/datalog/async.go", "maxMessageFaults"},
	{"", "links × EFF, with n(n − 1) links for n nodes", "failure/spec.go", "maxLinkRounds"},
	{"", "relations × EOT", "eval/compile.go", "maxTables"},
	{"`--shift`", "combinations", "sweep/variant.go", "maxVariants"},
	{"Certificate", "file size", "certificate.go", "maxCertificateSize", "B"},
	{"Certificate encoding (exit code 3)", "rule firings, or rows of one group", "internal/proof/trusted/certify/ground.go", "maxHeld"},
	{"", "values of one aggregate", "internal/proof/trusted/certify/ground.go", "maxValues"},
	{"", "clauses", "internal/proof/trusted/certify/ground.go", "10 * maxHeld"},
	{"", "tuples read during grounding", "internal/proof/trusted/certify/ground.go", "maxLooked"},
	{"", "tuples read in one reference run", "internal/proof/trusted/certify/ground.go", "maxLooked / 10"},
	{"Trace", "line length", "node/trace/file.go", "maxLine", "B"},
	{"Step script", "line length", "node/script/script.go", "maxLine", "B"},
	{"Condition", "length", "node/predicate/predicate.go", "maxLength", "B"},
	{"", "nested parentheses", "node/predicate/predicate.go", "maxNesting"},
	{"Fuzz plan", "file size", "internal/base/textfile/textfile.go", "MaxSize", "B"},
	{"", "events per run", "explore/fuzz/compiled.go", "maxEvents"},
	{"`explore`", "events per execution, by default", "explore/search.go", "maxExecutionLength"},
	{"", "distinct states, by default", "explore/cached.go", "DefaultStates"},
	{"`fuzz`, `minimize`", "`--jobs`", "internal/front/command/target.go", "maxJobs"},
	{"`--eventually`", "events in a fair suffix", "node/liveness.go", "maxSuffixEvents"},
	{"Linearizability", "model steps per check", "history/linearizable.go", "maxSteps"},
	{"`--spec`", "spec steps to explain or confirm one event", "internal/code/conform/confirm.go", "totalSteps"},
	{"", "combinations of choices in one spec step", "internal/runs/machine/step.go", "maxOutcomes"},
	{"Node process (a violation after startup)", "response size", "internal/code/process/connection.go", "defaultSize", "B"},
	{"Debugger", "request size (a larger one is rejected)", "internal/front/debug/server.go", "maxBody", "B"},
	{"Language server", "message size (a larger one ends the session)", "internal/front/lsp/stream.go", "maxMessage", "B"},
	{"", "file size for features other than diagnostics", "internal/front/lsp/workspace.go", "maxIndexed", "B"},
	{"", "files indexed per workspace folder", "internal/front/lsp/workspace.go", "maxFiles"},
	{"", "background verification time", "internal/front/lsp/verifier.go", "verifyTimeout / time.Second", "s"},
	{"", "time of the failure-free run for a hover", "internal/front/lsp/firing.go", "hoverTimeout / time.Second", "s"},
	{"Playground", "time of the checks that run while you edit", "internal/front/playground/engine/lint.go", "lintTimeout / time.Second", "s"},
	{"MCP server", "message size", "mcp/stream.go", "maxMessage", "B"},
	{"", "result size, for text and JSON each (a larger text is shortened, and larger JSON is omitted)", "mcp/size.go", "maxResultSize", "B"},
}

// The table of limits is generated from the constants that enforce them.
func TestDocumentedLimits(t *testing.T) {
	var table strings.Builder
	table.WriteString("\n| Input | Quantity | Limit |\n|---|---|---|\n")
	for _, row := range inputLimits {
		value := withUnit(constantIn(t, row[2], row[3]), row[4])
		fmt.Fprintf(&table, "%s | %s | %s |\n", strings.TrimSpace("| "+row[0]), row[1], value)
	}
	checkGenerated(t, "docs/cli.md", "limits", table.String())
}

// constantIn evaluates an expression over the constants of one file, most of which are unexported.
func constantIn(t *testing.T, path, expression string) int64 {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, filepath.Join("../..", path), nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	// The rest of the package is missing, so errors outside the constants are expected.
	config := types.Config{IgnoreFuncBodies: true, Error: func(error) {}, Importer: onlySeconds{}}
	pkg, _ := config.Check(path, files, []*ast.File{file}, nil)
	result, err := types.Eval(files, pkg, file.Name.Pos(), expression)
	if err != nil || result.Value == nil {
		t.Fatalf("%s: %s is not a constant: %v", path, expression, err)
	}
	value, _ := constant.Int64Val(result.Value)
	return value
}

// onlySeconds imports packages that define nothing but Second.
type onlySeconds struct{}

func (onlySeconds) Import(path string) (*types.Package, error) {
	pkg := types.NewPackage(path, filepath.Base(path))
	pkg.Scope().Insert(types.NewConst(token.NoPos, pkg, "Second", types.Typ[types.UntypedInt], constant.MakeInt64(1e9)))
	pkg.MarkComplete()
	return pkg, nil
}

func withUnit(n int64, unit string) string {
	for _, prefix := range []string{"KiB", "MiB", "GiB"} {
		if !strings.HasSuffix(unit, "B") || n%1024 != 0 {
			break
		}
		n, unit = n/1024, prefix
	}
	digits := fmt.Sprint(n)
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return strings.TrimSpace(digits + " " + unit)
}
