package cluster

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"molly/internal/base/lazy"
	"molly/internal/base/nearest"
)

// A lineError is a problem at a line of a cluster file.
type lineError struct {
	line int
	text string
}

func (e *lineError) Error() string { return e.text }

func errorAt(n *yaml.Node, format string, args ...any) error {
	return &lineError{n.Line, fmt.Sprintf(format, args...)}
}

const quoteHint = "\nhint: quote a value that starts with {{ or contains \": \""

// parse returns the root of the only document, or nil if there is none.
func parse(text []byte) (root *yaml.Node, err error) {
	for decoder := yaml.NewDecoder(bytes.NewReader(text)); ; {
		var document yaml.Node
		err := decoder.Decode(&document)
		switch {
		case err == io.EOF:
			return root, nil
		case err != nil:
			return nil, syntaxError(err, text)
		case isNull(document.Content[0]):
		case root != nil:
			return nil, errorAt(&document, "a cluster file has one YAML document, but a second one starts here")
		default:
			root = document.Content[0]
		}
	}
}

var (
	yamlMessage   = lazy.Regexp(`(?s)^yaml: (?:unmarshal errors:\s+)?(?:line (\d+): )?(.*)`)
	needsQuotes   = lazy.Regexp(`(?m)(:|^\s*-) +\{\{`)
	indentedByTab = lazy.Regexp(`(?m)^ *\t`)
)

func syntaxError(err error, text []byte) error {
	match := yamlMessage().FindStringSubmatch(err.Error())
	if match == nil {
		return err
	}
	problem := "invalid YAML: " + match[2]
	if indentedByTab().Match(text) {
		problem += "\nhint: indent with spaces instead of tabs"
	} else if needsQuotes().Match(text) || strings.HasPrefix(match[2], "mapping values") {
		problem += quoteHint
	}
	if line, err := strconv.Atoi(match[1]); err == nil {
		return &lineError{line, problem}
	}
	return errors.New(problem)
}

// unicodeSpace matches a line up to its first invisible character that is not ASCII, unless a
// comment or a quotation begins earlier.
var unicodeSpace = lazy.Regexp(`(?m)^[^#"'\n]*?([^\PZ ]|\x{200B})`)

// withSpaceHint adds a hint to an error if the file has a character that only looks like a space, as
// in text from a web page. YAML reads it as part of a word, and can then fail on a later line.
func withSpaceHint(err error, text []byte) error {
	at := unicodeSpace().FindSubmatchIndex(text)
	if at == nil {
		return err
	}
	character, _ := utf8.DecodeRune(text[at[2]:])
	line := 1 + bytes.Count(text[:at[2]], []byte("\n"))
	problem := fmt.Sprintf("%s\nhint: line %d has the character %U, which YAML does not read as a space; replace it",
		strings.TrimSuffix(err.Error(), quoteHint), line, character)
	if located, ok := errors.AsType[*lineError](err); ok {
		return &lineError{located.line, problem}
	}
	return errors.New(problem)
}

func isNull(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode && n.ShortTag() == "!!null" }

// ParseBool accepts the spellings of a truth value in all versions of YAML.
func ParseBool(text string) (value, ok bool) {
	switch strings.ToLower(text) {
	case "true", "yes", "y", "on":
		return true, true
	case "false", "no", "n", "off":
		return false, true
	}
	return false, false
}

// keysOf returns the fields of a struct by their keys in a file.
func keysOf(t reflect.Type) map[string]reflect.StructField {
	keys := map[string]reflect.StructField{}
	for field := range t.Fields() {
		if key := field.Tag.Get("yaml"); key != "-" {
			keys[cmp.Or(key, strings.ToLower(field.Name))] = field
		}
	}
	return keys
}

// A checker compares a document with the type File, so that errors have the file's terms and lines.
type checker struct {
	// templates are the values of the fields with the tag `template`, with the tag's value.
	templates []templateAt
	// visited stops cyclic aliases, which decoding then reports.
	visited map[visit]bool
	ports   map[Port]bool // seen so far
}

type visit struct {
	*yaml.Node
	reflect.Type
	reflect.StructTag
}

type templateAt struct {
	*yaml.Node
	kind string
}

// check reports the first place where a node cannot be decoded as a type. name is its key.
func (c *checker) check(n *yaml.Node, t reflect.Type, name string, tag reflect.StructTag) error {
	n = cmp.Or(n.Alias, n)
	if c.visited[visit{n, t, tag}] && t != reflect.TypeFor[Port]() && t != reflect.TypeFor[[]Port]() {
		return nil
	}
	c.visited[visit{n, t, tag}] = true
	switch {
	case t == reflect.TypeFor[Option]() && isNull(n):
		return errorAt(n, "option %s has no value", name)
	case isNull(n):
		return nil
	case t == reflect.TypeFor[Option]():
		if new(Option).UnmarshalYAML(n) != nil {
			return errorAt(n, "option %s must be a value or a list of values", name)
		}
	case t.Kind() == reflect.Struct || t.Kind() == reflect.Map:
		return c.checkMapping(n, t, name, tag)
	case t == reflect.TypeFor[[]Port]() && n.Kind != yaml.SequenceNode:
		return errorAt(n, "%s must list one port for each member, such as [9000, 9001, 9002]", name)
	case t.Kind() == reflect.Slice && n.Kind != yaml.SequenceNode:
		if name == "ports" && n.Kind == yaml.MappingNode {
			return errorAt(n, "ports must be a list of names; their numbers belong under fixed-ports")
		}
		return errorAt(n, `%s must be a list: write [a, b], or start each entry with "- "`, name)
	case t.Kind() == reflect.Slice:
		for _, entry := range n.Content {
			if isNull(entry) {
				return errorAt(entry, "an entry of %s is empty", name)
			}
			if err := c.check(entry, t.Elem(), "an entry of "+name, tag); err != nil {
				return err
			}
		}
	default:
		return c.checkScalar(n, t, name, tag)
	}
	return nil
}

func (c *checker) checkScalar(n *yaml.Node, t reflect.Type, name string, tag reflect.StructTag) error {
	allowed := strings.Fields(tag.Get("oneof"))
	truth, isTruth := ParseBool(n.Value)
	switch {
	case t.Kind() == reflect.Bool && !isTruth:
		return errorAt(n, "%s must be yes, no, true or false", name)
	case t.Kind() == reflect.Bool:
		n.Tag, n.Value, n.Style = "!!bool", strconv.FormatBool(truth), 0
	case t == reflect.TypeFor[Port]():
		return c.checkPort(n, name)
	case t.Kind() == reflect.Int && n.Decode(new(int)) != nil:
		return errorAt(n, "%s must be a whole number", name)
	case n.Kind == yaml.MappingNode:
		return errorAt(n, "%s must be a single value%s", name, quoteHint)
	case n.Kind != yaml.ScalarNode:
		return errorAt(n, "%s must be a single value, not a list", name)
	case t == reflect.TypeFor[Restart]() && isTruth && truth:
		n.Tag, n.Value = "!!str", string(Always)
	case t == reflect.TypeFor[Restart]() && isTruth:
		n.Tag, n.Value = "!!str", string(Never)
	case len(allowed) > 0 && !slices.Contains(allowed, n.Value):
		return errorAt(n, "%s %q: expected one of %s", name, n.Value, strings.Join(allowed, ", "))
	case tag.Get("template") != "":
		c.templates = append(c.templates, templateAt{n, tag.Get("template")})
	}
	return nil
}

func (c *checker) checkPort(n *yaml.Node, name string) error {
	var port Port
	if n.Decode(&port) != nil || port < 1 || port > 65535 {
		return errorAt(n, "%s must be a port number from 1 to 65535", name)
	}
	if c.ports[port] {
		return errorAt(n, "port %d is listed twice\nhint: in the simulator, members can share a port that is "+
			"not listed, each at its own {{.Host}}", port)
	}
	c.ports[port] = true
	return nil
}

func (c *checker) checkMapping(n *yaml.Node, t reflect.Type, name string, tag reflect.StructTag) error {
	if n.Kind != yaml.MappingNode {
		example := "NAME"
		if t.Kind() == reflect.Struct {
			example = map[string]string{"File": "servers", "Server": "command", "Build": "packages"}[t.Name()]
		}
		return errorAt(n, `%s must consist of keys and values, such as "%s: …"`, name, example)
	}
	lines := map[string]int{}
	for pair := range slices.Chunk(n.Content, 2) {
		key, value := pair[0], pair[1]
		if key.Kind != yaml.ScalarNode {
			return errorAt(key, "a key of %s must be a name%s", name, quoteHint)
		}
		if first := lines[key.Value]; first != 0 {
			return errorAt(key, "%s is already set on line %d", key.Value, first)
		}
		lines[key.Value] = key.Line
		var err error
		switch {
		case key.ShortTag() == "!!merge" && value.Kind == yaml.SequenceNode:
			err = c.check(value, reflect.SliceOf(t), name, tag)
		case key.ShortTag() == "!!merge":
			err = c.check(value, t, name, tag)
		case t.Kind() == reflect.Map:
			err = c.check(value, t.Elem(), key.Value, tag)
		default:
			field, known := keysOf(t)[key.Value]
			if !known {
				return errorAt(key, "unknown key %q in %s%s", key.Value, name, keyHint(key.Value, t))
			}
			err = c.check(value, field.Type, key.Value, field.Tag)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// keyHint names the right place or spelling of a key that a struct lacks.
func keyHint(key string, t reflect.Type) string {
	has := func(other any) bool { return keysOf(reflect.TypeOf(other))[key].Name != "" }
	known := slices.Sorted(maps.Keys(keysOf(t)))
	switch near := nearest.Similar(key, known); {
	case slices.Contains(OptionNames, key):
		return "; it belongs under options"
	case has(File{}):
		return "; it belongs at the top level, without indentation"
	case has(Server{}):
		return "; it belongs in an entry of servers"
	case has(Build{}):
		return "; it belongs under build"
	case near != "":
		return fmt.Sprintf("; did you mean %q?", near)
	}
	return "; expected one of " + strings.Join(known, ", ")
}
