package flagvalue

import (
	"strings"

	"molly/dedalus"
)

// Roles is the value of the flag --role, which adds to a list of definitions.
type Roles struct{ Define *[]string }

// Set implements pflag.Value.
func (r Roles) Set(text string) error {
	role, err := dedalus.ParseRole(text)
	if err == nil {
		*r.Define = append(*r.Define, dedalus.RolePrefix+role.String())
	}
	return err
}

// String implements pflag.Value.
func (Roles) String() string { return "" }

// Type implements pflag.Value.
func (Roles) Type() string { return "NAME=a,b" }

// Constants is the value of the flag --define if it shares its list with [Roles]. The string array of
// pflag would discard the list when it is first set.
type Constants struct{ Define *[]string }

// Set implements pflag.Value.
func (c Constants) Set(text string) error {
	if err := dedalus.RejectRemoval(text); err != nil {
		return err
	}
	*c.Define = append(*c.Define, text)
	return nil
}

// String implements pflag.Value.
func (Constants) String() string { return "" }

// Type implements pflag.Value.
func (Constants) Type() string { return "stringArray" }

// Doubts is the value of the flag --accept-doubt, which adds to a list of definitions.
type Doubts struct{ Define *[]string }

// Set implements pflag.Value.
func (d Doubts) Set(text string) error {
	codes, err := dedalus.ParseDoubts(text)
	if err == nil {
		*d.Define = append(*d.Define, dedalus.AcceptPrefix+strings.Join(codes, ","))
	}
	return err
}

// String implements pflag.Value.
func (Doubts) String() string { return "" }

// Type implements pflag.Value.
func (Doubts) Type() string { return "CODE,…" }

// RoleList is [Roles] for commands that read their flags back, in order to record them.
type RoleList struct{ Definitions []string }

// Set implements pflag.Value.
func (r *RoleList) Set(text string) error { return Roles{&r.Definitions}.Set(text) }

// String implements pflag.Value.
func (r *RoleList) String() string { return strings.Join(r.GetSlice(), " ") }

// Type implements pflag.Value.
func (*RoleList) Type() string { return Roles{}.Type() }

// GetSlice returns the values as [RoleList.Set] takes them.
func (r *RoleList) GetSlice() (values []string) {
	for _, d := range r.Definitions {
		values = append(values, strings.TrimPrefix(d, dedalus.RolePrefix))
	}
	return values
}
