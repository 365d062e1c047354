package theorem

import (
	"html"
	"regexp"
	"slices"
	"strings"
)

// A statement is a headline, a row or a table row, on one line and without markup.
type statement struct {
	// topic is the first word of the row. A row has a further statement after each command.
	topic, text string
	command     string
}

// A page is the output that a user reads. Commands do not count as its text, because a sentence must be
// true without the flags below it.
type page []statement

// readText splits terminal output. An indented line continues the one before.
func readText(text string) (p page) {
	for line := range strings.Lines(text) {
		words := strings.Fields(line)
		joined := strings.Join(words, " ")
		switch last := len(p) - 1; {
		case len(words) == 0:
		case line[0] != ' ' || last < 0:
			p = append(p, statement{topic: words[0], text: joined})
		case words[0] == "molly" && len(words) > 2 && strings.Contains(joined, ".ded"):
			p[last].command = joined
		case p[last].command != "":
			p = append(p, statement{topic: p[last].topic, text: joined})
		default:
			p[last].text += " " + joined
		}
	}
	return p
}

var (
	// The reader has to open these parts, or finds them far from the verdict.
	foldedHTML = regexp.MustCompile(
		`(?s)<details>\s*<summary>(Details|Specification).*?</details>|<div id="columns">.*`)
	inlineHTML = regexp.MustCompile(`</?(strong|span|em)\b[^>]*>|<button.*?</button>`)
	htmlTopic  = regexp.MustCompile(`^<dt>.*?</dt>`)
	htmlTag    = regexp.MustCompile(`<[^>]*>`)
)

// readHTML reads the top of a report, which has each row on one line.
func readHTML(source string) page {
	source = inlineHTML.ReplaceAllString(foldedHTML.ReplaceAllString(source, ""), "")
	var text strings.Builder
	for line := range strings.Lines(source) {
		line = strings.NewReplacer("<p><code>", "\n ", "<code>", "\n ", "</code>", "\n ").Replace(line)
		if topic := htmlTopic.FindString(line); topic != "" { // each paragraph is a statement
			line = strings.ReplaceAll(line, "</p><p>", "\n"+strings.TrimPrefix(topic, "<dt>"))
		}
		text.WriteString(strings.TrimLeft(htmlTag.ReplaceAllString(line, " "), " "))
	}
	return readText(html.UnescapeString(text.String()))
}

var (
	latexSymbols = strings.NewReplacer(
		`$\langle$`, "⟨", `$\rangle$`, "⟩", `$\leq$`, "≤", `\textless{}`, "<", `\textgreater{}`, ">",
		`{\ttfamily\char34}`, `"`, `\_`, "_", `\allowbreak{}`, "", " & ", " ", `\\`, "",
	)
	latexMarkup  = regexp.MustCompile(`\\[a-zA-Z]+ ?|[{}]`)
	latexComment = regexp.MustCompile(`(?m)^%.*$`)
)

// readTypeset reads the part of a LaTeX table that a paper prints.
func readTypeset(source string) page {
	printed := latexComment.ReplaceAllString(source, "")
	return readText(latexMarkup.ReplaceAllString(latexSymbols.Replace(printed), ""))
}

func readMarkdown(source string) page {
	return readText(strings.NewReplacer("\n| ", "\n", " |", "", `\`, "").Replace(source))
}

// about returns the statements that begin with some word.
func (p page) about(topic string) page {
	return slices.DeleteFunc(slices.Clone(p), func(s statement) bool { return s.topic != topic })
}

var verdictKeyword = regexp.MustCompile(`^(proved|certified|inconclusive|reached|counterexample)[:,]`)

// headline returns the first statement of a verdict, or "", and whether another follows it. Warnings can precede it.
func (p page) headline() (text string, repeated bool) {
	isHeadline := func(s statement) bool { return verdictKeyword.MatchString(s.text) }
	i := slices.IndexFunc(p, isHeadline)
	if i < 0 {
		return "", false
	}
	return p[i].text, i+1 < len(p) && isHeadline(p[i+1])
}

func (p page) String() string {
	lines := make([]string, len(p))
	for i, s := range p {
		lines[i] = s.text
	}
	return strings.Join(lines, "\n")
}
