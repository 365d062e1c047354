package workload

import (
	"fmt"
	"strings"

	"molly/internal/base/lazy"
	"molly/internal/base/nearest"
)

var (
	templateError = lazy.Regexp(`(?s)^template: \w*:[\d:]+ (?:executing "\w*" at <(.*?)>: )?(.*)`)
	unknownField  = lazy.Regexp(`^can't evaluate field (\w+) in type (.*)`)
	unknownName   = lazy.Regexp(`^function "(\w+)" not defined`)
)

// TemplateProblem rewrites an error of text/template without the names of Go types. The data has the
// given fields. certain reports that no data could avoid the error.
func TemplateProblem(err error, fields []string) (problem string, certain bool) {
	match := templateError().FindStringSubmatch(err.Error())
	if match == nil {
		return err.Error(), true
	}
	action, problem := match[1], match[2]
	if field := unknownField().FindStringSubmatch(problem); field != nil {
		if !strings.HasPrefix(field[2], "*") && !strings.HasPrefix(field[2], "struct") {
			return fmt.Sprintf("%s: the value before .%s has no fields", action, field[1]), true
		}
		if near := nearest.Similar(field[1], fields); near != "" {
			return fmt.Sprintf("unknown field .%s; did you mean .%s?", field[1], near), true
		}
		return fmt.Sprintf("unknown field .%s; expected one of .%s", field[1], strings.Join(fields, ", .")), true
	}
	if name := unknownName().FindStringSubmatch(problem); name != nil {
		for _, field := range fields {
			if strings.EqualFold(field, name[1]) {
				return fmt.Sprintf("unknown function %s; did you mean .%s?", name[1], field), true
			}
		}
	}
	switch {
	case problem == "unexpected EOF":
		return "a {{range}}, {{if}} or {{with}} has no {{end}}", true
	case problem == "unclosed action":
		return "a {{ has no }}", true
	case action == "":
		return problem, true
	}
	return action + ": " + strings.Replace(problem, "reflect: slice index", "index", 1), false
}
