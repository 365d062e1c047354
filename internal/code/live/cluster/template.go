package cluster

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/template"

	"molly/internal/base/nearest"
	"molly/internal/base/shell"
	"molly/internal/code/live/workload"
)

// Member is the data of the templates.
type Member struct {
	Index       int
	Args        string
	Host, Dir   string
	Port, Proxy map[string]int
	All         []*Member
}

var memberFields = []string{"Index", "Args", "Host", "Dir", "Port", "Proxy", "All"}

// errValues marks the errors of a template that may depend on the values of the member.
var errValues = errors.New("cannot expand")

// Expand executes a template.
func (m *Member) Expand(text string) (string, error) {
	var out strings.Builder
	t, err := template.New("").Option("missingkey=error").Parse(text)
	if err == nil {
		err = t.Execute(&out, m)
	}
	if err == nil {
		return out.String(), nil
	}
	problem, certain := workload.TemplateProblem(err, memberFields)
	if _, port, ok := strings.Cut(err.Error(), "map has no entry for key "); ok {
		known := slices.Sorted(maps.Keys(m.Port))
		problem = "ports has no entry " + port + nearest.Hint(strings.Trim(port, `"`), known)
	} else if !certain {
		return "", fmt.Errorf("%w %.60q with %d members: %s", errValues, text, len(m.All), problem)
	}
	return "", fmt.Errorf("invalid template %.60q: %s", text, problem)
}

// Words expands the template of a command. A directory is never split or unquoted, whether or not
// the template puts it in quotes.
func (m *Member) Words(text string) ([]string, error) {
	masked, dirs := m.maskDirs()
	line, err := masked.Expand(text)
	if err != nil {
		return nil, err
	}
	words, err := shell.Split(line)
	if err != nil || len(words) == 0 {
		return nil, errors.Join(fmt.Errorf("invalid command %q", dirs.Replace(line)), err)
	}
	for i, word := range words {
		words[i] = dirs.Replace(word)
	}
	return words, nil
}

// maskDirs returns a copy of the member in which a plain word stands for each directory, and the
// replacer that restores the directories.
func (m *Member) maskDirs() (*Member, *strings.Replacer) {
	var pairs []string
	all := make([]*Member, len(m.All))
	mask := func(member Member) *Member {
		word := fmt.Sprintf("/molly-directory-%d-of-a-member", member.Index)
		pairs = append(pairs, word, member.Dir)
		member.Dir, member.All = word, all
		return &member
	}
	for i, member := range m.All {
		all[i] = mask(*member)
	}
	own := mask(*m)
	return own, strings.NewReplacer(pairs...)
}

// Environment expands variables to the form NAME=VALUE. A later map takes precedence.
func (m *Member) Environment(envs ...Env) (list []string, err error) {
	merged := Env{}
	for _, env := range envs {
		maps.Copy(merged, env)
	}
	for _, name := range slices.Sorted(maps.Keys(merged)) {
		value, err := m.Expand(merged[name])
		if err != nil {
			return nil, fmt.Errorf("env %s: %w", name, err)
		}
		list = append(list, name+"="+value)
	}
	return list, nil
}

// checkTemplates reports the first template that no cluster could expand.
func (f *File) checkTemplates(templates []templateAt) error {
	ports := map[string]int{}
	for _, name := range f.Ports {
		ports[name] = 1
	}
	m := &Member{Port: ports, Proxy: ports}
	m.All = []*Member{m}
	for _, t := range templates {
		var err error
		if t.kind == "operation" && t.Value != "" {
			_, err = workload.ParseOperation(t.Value)
		} else {
			_, err = m.Expand(t.Value)
		}
		if err != nil && !errors.Is(err, errValues) {
			return errorAt(t.Node, "%v", err)
		}
	}
	return nil
}
