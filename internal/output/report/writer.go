package report

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"

	"molly/dedalus/highlight"
	"molly/internal/base/atomicfile"
	"molly/internal/output/htmlview"
	"molly/viz"
	"molly/viz/lamport"
	"molly/viz/lineage"
	"molly/viz/scene"
)

//go:embed assets/style.css
var style string

//go:embed assets/script.js
var script string

// Boxes is the approximate size of the lineage diagram that the page shows initially.
const Boxes = lineage.Readable

// unfolded limits the boxes of an expanded lineage diagram.
const unfolded = 800

// Writer writes a page. It retains only each execution's list entry and the shared data.
type Writer struct {
	folder *atomicfile.Folder
	listed []entry
	first  viz.Trace
	shared shared
}

// entry is an execution in the list.
type entry struct {
	Name, Short string
	Kind        Kind
	Idle        bool // no message is sent, so the page opens with another execution if it can
}

// NewWriter starts a page at a path. The caller must call Close or Abandon.
func NewWriter(path string) (*Writer, error) {
	folder, err := atomicfile.Create(path, IsReport)
	if err != nil {
		return nil, err
	}
	return &Writer{folder: folder}, nil
}

// Bytes returns the bytes written so far plus the current size of the shared data, which is written
// last.
func (w *Writer) Bytes() int { return w.folder.Bytes() + w.shared.bytes() }

// Abandon deletes the unfinished page.
func (w *Writer) Abandon() { w.folder.Remove() }

// Add adds an execution. Later executions are compared with the first.
func (w *Writer) Add(e Execution) error {
	number := len(w.listed)
	short := cmp.Or(e.Short, e.Name)
	if number > 0 {
		short = fmt.Sprintf("#%d: %s", number, short)
	}
	w.listed = append(w.listed, entry{e.Name, short, e.Kind, len(e.Trace.Messages) == 0})
	d := executionData{
		Short: short, Cause: e.Explanation.Cause, Nodes: e.Trace.Nodes,
		Name: e.Name, Kind: e.Kind, Tried: e.Tried, Taught: e.Taught, Command: e.Command,
		First: e.Trace.First, Last: e.Trace.Last, Tables: w.shared.tables(e.Tables), Rules: w.shared.rules(e.Firings),
	}
	p := &pictures{writer: w, number: number}
	if x := e.Explanation; x.Diagram != nil {
		p.add("diagram", "run", x.Diagram)
	} else {
		p.add("diagram", "run", lamport.Draw(thinned(e.Trace, nil), lamport.Options{}))
	}
	if x := e.Explanation; x.Lineage != nil {
		p.add("lineage", "lineage", x.Lineage)
		p.expandable("lineage", e.Lineage.Whole)
	} else {
		p.lineage("lineage", "lineage", e.Lineage)
	}
	if number == 0 {
		w.first = e.Trace
	} else {
		before := e.Before
		if len(before.Nodes) == 0 {
			before = w.first
		}
		p.add("difference", "difference", lamport.Compare(thinned(before, &e.Trace), thinned(e.Trace, &before), lamport.Options{}))
	}
	p.lineage("lost lineage", "lost", e.Lost)
	if p.err != nil {
		return p.err
	}
	d.Pictures = p.list
	return w.script(fmt.Sprintf("data/%d.js", number), "execution", number, d)
}

// pictures writes the pictures of an execution.
type pictures struct {
	writer *Writer
	number int
	list   []pictureData
	err    error
}

// add writes a picture under a new tab.
func (p *pictures) add(tab, name string, s *scene.Scene) {
	p.list = append(p.list, pictureData{Tab: tab, Name: p.write(name, s)})
}

// lineage adds a lineage diagram, if there is one, and an expanded version if it is folded.
func (p *pictures) lineage(tab, name string, l Lineage) {
	boxes := len(l.Whole.Nodes)
	if boxes == 0 {
		return
	}
	p.add(tab, name, lineage.Draw(l.Shown, lineage.Options{Fold: Boxes, Of: boxes}))
	if boxes > Boxes {
		p.expandable(name, l.Whole)
	}
}

// expandable adds the whole lineage graph behind the last picture.
func (p *pictures) expandable(name string, whole viz.Graph) {
	last := &p.list[len(p.list)-1]
	last.Boxes = len(whole.Nodes)
	if last.Boxes > unfolded {
		last.Most = unfolded
	}
	last.Whole = p.write(name+"-whole", lineage.Draw(whole, lineage.Options{Fold: unfolded}))
}

func (p *pictures) write(name string, s *scene.Scene) string {
	name = fmt.Sprintf("%d-%s", p.number, name)
	if p.err == nil {
		p.err = p.writer.script("pictures/"+name+".js", "picture", name, p.writer.shared.picture(s))
	}
	return name
}

// script writes a JavaScript file with one call that passes named data to the page.
func (w *Writer) script(file, call string, name, data any) error {
	var list [2][]byte
	for i, x := range []any{name, data} {
		var err error
		if list[i], err = json.Marshal(x); err != nil { // Marshal escapes the characters that are special in HTML
			return err
		}
	}
	return w.folder.Write(file, fmt.Appendf(nil, "report.%s(%s, %s);\n", call, list[0], list[1]))
}

// Close writes the remaining files and moves the page to its final path.
func (w *Writer) Close(r Report) error {
	page, err := index(r, w.listed)
	if err != nil {
		return err
	}
	if err := w.script("data/shared.js", "shared", len(w.listed), w.shared.data()); err != nil {
		return err
	}
	for _, f := range []struct {
		name    string
		content []byte
	}{{"style.css", []byte(style + "\n" + htmlview.Style + highlight.Style)}, {"script.js", []byte(htmlview.Script + script)}, {"index.html", page}} {
		if err := w.folder.Write(f.name, f.content); err != nil {
			return err
		}
	}
	return w.folder.Finish()
}
