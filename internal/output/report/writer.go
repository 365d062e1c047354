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
	first  *viz.Trace // nil until an execution is added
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
	folder, err := atomicfile.Create(path, Layout)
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

// Drawing is an execution with its diagrams laid out.
type Drawing struct {
	Execution
	pictures []picture
}

// picture is a diagram under a tab. Its data lacks the file names, which depend on the execution's number.
type picture struct {
	pictureData
	name         string
	shown, whole *scene.Scene // whole may be nil
}

// Draw lays out the diagrams of an execution. Later executions are compared with the first. Once that has been
// added, Draw is safe for concurrent use.
func (w *Writer) Draw(e Execution) Drawing {
	d := Drawing{Execution: e}
	if x := e.Explanation; x.Diagram != nil {
		d.add("diagram", "run", x.Diagram)
	} else {
		d.add("diagram", "run", lamport.Draw(thinned(e.Trace, nil), lamport.Options{}))
	}
	if x := e.Explanation; x.Lineage != nil {
		d.add("lineage", "lineage", x.Lineage)
		d.expandable(e.Lineage.Whole)
	} else {
		d.lineage("lineage", "lineage", e.Lineage)
	}
	if w.first != nil {
		before := e.Before
		if len(before.Nodes) == 0 {
			before = *w.first
		}
		d.add("difference", "difference", lamport.Compare(thinned(before, &e.Trace), thinned(e.Trace, &before), lamport.Options{}))
	}
	d.lineage("lost lineage", "lost", e.Lost)
	return d
}

// add adds a picture under a new tab.
func (d *Drawing) add(tab, name string, s *scene.Scene) {
	d.pictures = append(d.pictures, picture{Tab: tab, name: name, shown: s})
}

// lineage adds a lineage diagram, if there is one, and an expanded version if it is folded.
func (d *Drawing) lineage(tab, name string, l Lineage) {
	boxes := len(l.Whole.Nodes)
	if boxes == 0 {
		return
	}
	d.add(tab, name, lineage.Draw(l.Shown, lineage.Options{Fold: Boxes, Of: boxes}))
	if boxes > Boxes {
		d.expandable(l.Whole)
	}
}

// expandable adds the whole lineage graph behind the last picture.
func (d *Drawing) expandable(whole viz.Graph) {
	last := &d.pictures[len(d.pictures)-1]
	last.Boxes = len(whole.Nodes)
	if last.Boxes > unfolded {
		last.Most = unfolded
	}
	last.whole = lineage.Draw(whole, lineage.Options{Fold: unfolded})
}

// Add writes the next execution.
func (w *Writer) Add(e Drawing) error {
	number := len(w.listed)
	short := cmp.Or(e.Short, e.Name)
	if number > 0 {
		short = fmt.Sprintf("#%d: %s", number, short)
	} else {
		w.first = new(e.Trace)
	}
	w.listed = append(w.listed, entry{e.Name, short, e.Kind, len(e.Trace.Messages) == 0})
	d := executionData{
		Short: short, Cause: e.Explanation.Cause, Nodes: e.Trace.Nodes,
		Name: e.Name, Kind: e.Kind, Tried: e.Tried, Taught: e.Taught, Command: e.Command,
		First: e.Trace.First, Last: e.Trace.Last, Tables: w.shared.tables(e.Tables), Rules: w.shared.rules(e.Firings, e.Omitted),
	}
	for _, p := range e.pictures {
		p.Name = fmt.Sprintf("%d-%s", number, p.name)
		err := w.picture(p.Name, p.shown)
		if err == nil && p.whole != nil {
			p.Whole = p.Name + "-whole"
			err = w.picture(p.Whole, p.whole)
		}
		if err != nil {
			return err
		}
		d.Pictures = append(d.Pictures, p.pictureData)
	}
	return w.script(fmt.Sprintf("data/%d.js", number), "execution", number, d)
}

func (w *Writer) picture(name string, s *scene.Scene) error {
	return w.script("pictures/"+name+".js", "picture", name, w.shared.picture(s))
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
