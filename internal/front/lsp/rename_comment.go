package lsp

import (
	"regexp"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/syntax"
	"molly/internal/base/lazy"
)

// The comments that name relations, columns, constants or roles. Group 1 is the part that does.
// The roles in directives and expectations are symbols of their own; see settingNames.
var (
	labelComment  = lazy.Regexp(`^//\s*label\s+(.*)`)
	figureComment = lazy.Regexp(`^//[\s\pZ]*figure[\s\pZ]+[\w.-]+[\s\pZ]*:[\s\pZ]*(-.*)`)
	expectComment = lazy.Regexp(`^//\s*expect:(.*)`)
)

// In these patterns, group 1 is a name.
var (
	assignedName = lazy.Regexp(`^['"]*([\w.?]+)['"]*\s*=`) // NAME=VALUE
	selectedName = lazy.Regexp(`([\w.?]+)(?:[,@'"]|$)`)    // [NODE:]NAME[@ROUND],…
	tupleName    = lazy.Regexp(`([\w.?]+)(?:#\d+)?\(`)     // NAME(…), or NAME#2(…) for a choice
	listedName   = lazy.Regexp(`((?:[^,'">-]|-[^>])+)`)    // NAME,NAME->NAME
	// The other alternatives consume math and escaped braces, which are not columns.
	columnName = lazy.Regexp(`\{\{|\\\$|\$[^$]*\$|\{ *([\w.?]+) *\}`)
)

var shellWord = lazy.Regexp(`((?:'[^']*'|"(?:\\.|[^"\\])*"|[^\s\pZ'"])+)`)

// fragment is a part of a comment.
type fragment struct {
	text   string
	offset int // in the file
}

// find returns group 1 of each match that has it.
func (f fragment) find(pattern *regexp.Regexp) (list []fragment) {
	for _, at := range pattern.FindAllStringSubmatchIndex(f.text, -1) {
		if at[2] >= 0 {
			list = append(list, fragment{f.text[at[2]:at[3]], f.offset + at[2]})
		}
	}
	return list
}

// commentOccurrences returns the occurrences of s in stored labels, in stored figures and in the
// constants and faults of expectations.
func (n *snapshot) commentOccurrences(s symbol) (list []symbol) {
	if s.kind == variable {
		return nil
	}
	scope := s
	if s.kind == column {
		scope = s.owner()
	}
	for _, path := range n.scopeFiles(s.file, scope.name) {
		file := n.syntax(path)
		if file == nil {
			continue
		}
		for _, comment := range file.Comments() {
			for _, name := range namesInComment(fragment{comment.Value, comment.Pos.Offset}, s) {
				if name.text == s.name {
					token := syntax.Token{Type: syntax.Ident, Value: s.name, Pos: file.Position(name.offset)}
					list = append(list, symbol{kind: s.kind, name: s.name, token: token, file: path})
				}
			}
		}
	}
	return list
}

// namesInComment returns the names in a comment that are of the same kind as s.
func namesInComment(comment fragment, s symbol) (names []fragment) {
	comment.text = strings.TrimSuffix(comment.text, "\r")
	for _, label := range comment.find(labelComment()) {
		names = append(names, namesInLabel(label, s)...)
	}
	for _, expectation := range comment.find(expectComment()) {
		if s.kind == relation {
			names = append(names, expectation.find(tupleName())...)
		}
		if s.kind == constant && !slices.Contains(dedalus.SettingKeys(), s.name) {
			for _, word := range expectation.find(shellWord()) {
				names = append(names, word.find(assignedName())...)
			}
		}
	}
	for _, flags := range comment.find(figureComment()) {
		previous := ""
		for _, word := range flags.find(shellWord()) {
			flag, value := previous, word
			if before, after, joined := strings.Cut(word.text, "="); joined && strings.HasPrefix(before, "--") {
				flag, value = before, fragment{after, word.offset + len(before) + len("=")}
			}
			names = append(names, namesInFlag(strings.TrimPrefix(flag, "--"), value, s)...)
			previous = word.text
		}
	}
	return names
}

// namesInLabel reads NAME=LABEL. The columns in LABEL belong to the relation NAME.
func namesInLabel(label fragment, s symbol) []fragment {
	labelled := label.find(assignedName())
	switch {
	case s.kind == relation:
		return labelled
	case s.kind == column && labelled != nil && labelled[0].text == s.owner().name:
		return label.find(columnName())
	}
	return nil
}

// The flags of molly draw whose values have relation names, in selectors or in tuples.
var (
	selectorFlags = []string{"hide", "keep", "mark", "show"}
	tupleFlags    = []string{"arrive", "fault", "hold", "input", "lineage", "lose", "lost-write"}
)

var constantFlags = []string{"-D", "against", "define"}

// namesInFlag reads the value of a flag of molly draw.
func namesInFlag(flag string, value fragment, s symbol) []fragment {
	switch {
	case flag == "rename":
		return namesInLabel(value, s)
	case s.kind == relation && slices.Contains(selectorFlags, flag):
		return value.find(selectedName())
	case s.kind == relation && slices.Contains(tupleFlags, flag):
		return value.find(tupleName())
	case s.kind == constant && slices.Contains(constantFlags, flag), s.kind == nodeRole && flag == roleKey:
		return value.find(assignedName())
	case s.kind == nodeRole && (flag == "order" || flag == "-N" || slices.Contains(nodeListKeys, flag)):
		return value.find(listedName())
	}
	return nil
}
