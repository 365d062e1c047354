package main

import (
	"bytes"
	"encoding/xml"
	"html"
	"os"
	"os/exec"
	"strings"
	"testing"

	"molly/internal/dev/tier"
)

// dotFigures has a figure of each style, and whether Graphviz may compute its layout.
var dotFigures = []struct {
	flags   string
	movable bool
}{
	{`delivery/retry --counterexample --style steps --note 'a@1=<b> & "c" \N'`, false},
	{"delivery/retry --counterexample --style outline", false},
	{"delivery/retry --counterexample --style table", false},
	{"delivery/retry --counterexample --style lamport", false},
	{"delivery/simple --counterexample --against delivery/retry --difference", false},
	{"delivery/retry --counterexample --lineage violation --style ldfi --pair", false},
	{"delivery/simple --lineage post --against delivery/redun --difference", false},
	{"delivery/simple --omit a:b:1 --lineage violation --lanes", false},
	{"delivery/redun --lineage post --title Routes", false},
	{`delivery/retry --lineage 'log("b", "hello")@4' --title Retries`, true},
	{`commit/2pc --counterexample --lineage violation --font mono --note 'a@2=<b> & "c" \N ]]>'`, true},
	{"delivery/retry --counterexample --lineage violation --style ldfi --font serif", true},
	{"delivery/simple --omit a:b:1 --lineage violation --full", true},
}

// drawDOT returns the texts of a figure's SVG, and its DOT file.
func drawDOT(t *testing.T, flags string) (texts []string, dot string) {
	t.Helper()
	t.Chdir(t.TempDir())
	var out, problems bytes.Buffer
	if run(words("draw "+flags+" -o f.svg -o - --format dot"), nil, &out, &problems) != exitOK {
		t.Fatal(&problems)
	}
	svg, err := os.ReadFile("f.svg")
	if err != nil {
		t.Fatal(err)
	}
	return svgTexts(t, svg), out.String()
}

// svgTexts returns the character data in the text elements of an image.
func svgTexts(t *testing.T, svg []byte) (texts []string) {
	t.Helper()
	inText := false
	decoder := xml.NewDecoder(bytes.NewReader(svg))
	for token, err := decoder.Token(); err == nil; token, err = decoder.Token() {
		switch token := token.(type) {
		case xml.StartElement:
			inText = inText || token.Name.Local == "text"
		case xml.EndElement:
			inText = inText && token.Name.Local != "text"
		case xml.CharData:
			if inText {
				texts = append(texts, string(token))
			}
		}
	}
	if len(texts) == 0 {
		t.Fatalf("no text in\n%s", svg)
	}
	return texts
}

func checkTexts(t *testing.T, in, got string, want []string) {
	t.Helper()
	squeeze := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	got = squeeze(got)
	for _, text := range want {
		if !strings.Contains(got, squeeze(text)) {
			t.Errorf("%s lacks %q", in, text)
		}
	}
}

func TestDOTHasEveryText(t *testing.T) {
	unescape := strings.NewReplacer(`\\`, `\`, `\"`, `"`)
	for _, figure := range dotFigures {
		t.Run(figure.flags, func(t *testing.T) {
			texts, dot := drawDOT(t, figure.flags)
			checkTexts(t, "the DOT file", html.UnescapeString(unescape.Replace(dot)), texts)
			if movable := !strings.Contains(dot, `layout="nop2"`); movable != figure.movable {
				t.Errorf("Graphviz may move the nodes: got %v, want %v", movable, figure.movable)
			}
			for line := range strings.Lines(dot) {
				isDependency := strings.Contains(line, "->n") && !strings.Contains(line, `style="invis"`)
				if figure.movable && isDependency && !strings.Contains(line, `dir="back"`) {
					t.Errorf("no arrowhead at the conclusion: %s", line)
				}
			}
		})
	}
}

func TestGraphvizShowsEveryText(t *testing.T) {
	tier.Slow(t, "runs Graphviz")
	if _, err := exec.LookPath("neato"); err != nil {
		t.Skip(err)
	}
	for _, figure := range dotFigures {
		t.Run(figure.flags, func(t *testing.T) {
			texts, dot := drawDOT(t, figure.flags)
			for _, command := range [][]string{{"dot", "-Tsvg"}, {"neato", "-n2", "-Tsvg"}} {
				var warnings bytes.Buffer
				cmd := exec.Command(command[0], command[1:]...)
				cmd.Stdin, cmd.Stderr = strings.NewReader(dot), &warnings
				svg, err := cmd.Output()
				if err != nil || warnings.Len() > 0 {
					t.Fatalf("%s: %v\n%s", command, err, &warnings)
				}
				checkTexts(t, "the output of "+command[0], strings.Join(svgTexts(t, svg), " "), texts)
			}
		})
	}
}

func TestOutlinesLeaveDOTUnchanged(t *testing.T) {
	const flags = "delivery/retry --counterexample"
	_, want := drawDOT(t, flags)
	var got bytes.Buffer
	run(words("draw "+flags+" --outlines -o - --format dot"), nil, &got, &got)
	if got.String() != want {
		t.Errorf("got\n%s\nwant\n%s", &got, want)
	}
}
