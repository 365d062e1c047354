package engine

import (
	"context"
	"errors"
	"strings"

	"molly"
	"molly/dedalus"
)

// resized loads the program with the roles of the page's settings. The program itself is valid, so
// an error is reported as one of the setting.
func (p Project) resized(ctx context.Context) (*molly.Program, error) {
	var definitions []string
	for rest := strings.TrimSpace(p.Settings[rolesKey]); rest != ""; {
		n := dedalus.SettingLength(rest)
		definitions = append(definitions, dedalus.RolePrefix+rest[:n])
		rest = strings.TrimSpace(rest[n:])
	}
	program, err := p.load(ctx, definitions...)
	if invalid, ok := errors.AsType[*molly.DefinitionError](err); ok {
		return nil, &Failure{Message: "roles: " + invalid.Problem}
	}
	if invalid, ok := errors.AsType[*molly.LoadError](err); ok {
		first := invalid.Diagnostics.Errors()[0]
		return nil, &Failure{Message: strings.TrimSuffix("roles: "+first.Message+"; "+first.Hint, "; ")}
	}
	return program, err
}

// formatRoles formats a program's roles in the syntax of [Settings].
func formatRoles(p *molly.Program) string {
	var list []string
	for _, r := range p.Roles() {
		list = append(list, r.String())
	}
	return strings.Join(list, " ")
}
