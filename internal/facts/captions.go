package facts

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/internal/base/lazy"
)

// Captions returns the names under which figures show the columns of a relation. An empty one is unknown.
//
// Without a declaration, a column is named after its variable: LastTerm gives last_term. A single letter
// abbreviates a word, which the program usually spells out somewhere else. So T becomes "term" if rules pass
// its values to or from a column whose name has such a word, as in vote(term) or current_term(N, T).
func (s *Schema) Captions(relation datalog.RelID) []string {
	if declared := s.Program.Relations[relation].Columns; declared != nil {
		return declared
	}
	if s.captions[relation] == nil {
		s.captions[relation] = s.guessCaptions(relation)
	}
	return s.captions[relation]
}

func (s *Schema) guessCaptions(relation datalog.RelID) (captions []string) {
	for i, variable := range s.ColumnNames(relation) {
		caption := strings.Trim(variable, "_")
		if IsWord(variable) {
			caption = snakeCase(variable)
		} else if s.Program.Relations[relation].Types[i] == datalog.Integer {
			// Only numbers are expanded, because the names of nodes connect almost all other columns.
			word := s.expand(variable, columnOf{relation, i})
			if word != "" && !slices.Contains(captions, word) {
				caption = word
			}
		}
		captions = append(captions, caption)
	}
	return captions
}

// IsWord reports whether a variable is more than an abbreviation such as T, T2 or LI.
func IsWord(variable string) bool { return strings.ContainsFunc(variable, unicode.IsLower) }

var innerCapital = lazy.Regexp(`(\p{Ll})(\p{Lu})`)

func snakeCase(variable string) string {
	return strings.ToLower(innerCapital().ReplaceAllString(variable, "${1}_$2"))
}

var singleLetter = lazy.Regexp(`^\pL\d*$`)

// expand returns the name that a variable of a column abbreviates, or "". The names of columns are better
// evidence than those of relations, and a frequent word is better than a rare one.
func (s *Schema) expand(variable string, c columnOf) string {
	if !singleLetter().MatchString(variable) {
		return ""
	}
	initial, _ := utf8.DecodeRuneInString(strings.ToLower(variable))
	inColumns, inRelations := map[string]int{}, map[string]int{}
	count := func(uses map[string]int, name string) (matching []string) {
		for word := range strings.SplitSeq(name, "_") {
			if strings.HasPrefix(word, string(initial)) && utf8.RuneCountInString(word) >= shortestWord {
				uses[word]++
				matching = []string{name}
			}
		}
		return matching
	}
	var columnNames []string
	for _, other := range s.connected(c) {
		if !s.IsSource(other.relation) {
			continue
		}
		relation, name := s.Program.Relations[other.relation], s.ColumnNames(other.relation)[other.index]
		if IsWord(name) {
			columnNames = append(columnNames, count(inColumns, snakeCase(name))...)
		}
		if isNodeVariable := relation.Arity() == 2 && len(relation.Key) == 1; isNodeVariable {
			count(inRelations, relation.Name)
		}
	}
	if len(slices.Compact(columnNames)) == 1 { // the program has only one term for it, such as op_number
		return columnNames[0]
	}
	return cmp.Or(mostFrequent(inColumns), mostFrequent(inRelations))
}

// shortestWord excludes fragments such as the "no" of op_no.
const shortestWord = 3

func mostFrequent(uses map[string]int) (best string) {
	for _, word := range slices.Sorted(maps.Keys(uses)) {
		if uses[word] > uses[best] {
			best = word
		}
	}
	return best
}

// connected returns the columns that share variables with a column, directly or through others.
func (s *Schema) connected(first columnOf) []columnOf {
	if s.joins == nil {
		s.joins = findJoins(s.Program)
	}
	list, seen := []columnOf{first}, map[columnOf]bool{first: true}
	for i := 0; i < len(list); i++ {
		for _, next := range s.joins[list[i]] {
			if !seen[next] {
				seen[next] = true
				list = append(list, next)
			}
		}
	}
	return list
}

// findJoins links the columns in which a rule has the same variable, possibly plus or minus a constant.
func findJoins(p *datalog.Program) map[columnOf][]columnOf {
	joins := map[columnOf][]columnOf{}
	for _, rule := range p.Rules {
		firsts := map[datalog.VarID]columnOf{}
		note := func(c columnOf, t datalog.Term) {
			isOffset := t.Kind == datalog.Expression && (t.Op == datalog.Add || t.Op == datalog.Sub)
			if isOffset && t.Right.Kind == datalog.Constant {
				t = *t.Left
			}
			if t.Kind != datalog.Variable {
				return
			}
			if first, known := firsts[t.Var]; known {
				joins[first] = append(joins[first], c)
				joins[c] = append(joins[c], first)
			} else {
				firsts[t.Var] = c
			}
		}
		for i, column := range rule.Head.Args {
			if column.Aggregate != datalog.Count && column.Aggregate != datalog.Sum {
				note(columnOf{rule.Head.Relation, i}, column.Term)
			}
		}
		for _, l := range rule.Body {
			for i, t := range l.Atom.Args {
				note(columnOf{l.Atom.Relation, i}, t)
			}
		}
	}
	return joins
}
