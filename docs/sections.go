package docs

import (
	"strings"
	"unicode"
)

// section returns the section with the given anchor, including its subsections, as a page.
func (p Page) section(anchor string) (Page, bool) {
	var text strings.Builder
	top := 0 // the level of the section's heading, once it is found
	fenced := false
	for line := range strings.Lines(p.Text) {
		if strings.HasPrefix(line, "```") {
			fenced = !fenced
		}
		level, title := parseHeading(line)
		if level > 0 && !fenced {
			if level <= top {
				break
			}
			if top == 0 && anchorOf(title) == anchor {
				top = level
				p.Title = title
			}
			line = line[max(top-1, 0):]
		}
		if top > 0 {
			text.WriteString(line)
		}
	}
	p.Text = strings.TrimSpace(text.String()) + "\n"
	return p, top > 0
}

// parseHeading returns the level and title of a Markdown heading, or level 0 for another line.
func parseHeading(line string) (level int, title string) {
	marks, title, _ := strings.Cut(line, " ")
	if strings.Trim(marks, "#") != "" {
		return 0, ""
	}
	return len(marks), strings.TrimSpace(title)
}

// anchorOf returns the anchor that GitHub derives from a heading.
func anchorOf(title string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsNumber(r):
			return unicode.ToLower(r)
		}
		return -1
	}, title)
}
