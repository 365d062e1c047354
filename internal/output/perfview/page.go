package perfview

import (
	_ "embed"
	"fmt"
	"html"
	"slices"
	"strings"

	"molly/explore/perf"
	"molly/node"
	"molly/node/trace"
)

//go:embed page.css
var styleSheet string

// page builds HTML. It avoids html/template, which would stop the linker from removing unused
// methods from every program that mounts the commands.
type page struct{ strings.Builder }

// line appends markup with escaped arguments.
func (p *page) line(markup string, args ...any) {
	escaped := make([]any, len(args))
	for i, arg := range args {
		escaped[i] = html.EscapeString(fmt.Sprint(arg))
	}
	fmt.Fprintf(p, markup+"\n", escaped...)
}

// Page returns the report. It expects NAME.svg for each plot, slow.trace and good.trace in its
// directory. debug returns the command that opens one of those traces.
func Page(target string, r *perf.Result, plots []Plot, debug func(file string) string) []byte {
	var p page
	p.line(`<!doctype html><html lang="en"><meta charset="utf-8"><title>Performance of %v</title>`, target)
	p.line(`<meta name="viewport" content="width=device-width, initial-scale=1">`)
	p.WriteString("<style>" + styleSheet + "</style>")
	all, answer := sections(r), []section{race(r), criticalPath(r)}
	p.line(`<h1>Performance of <code>%v</code></h1><p class="verdict %v">%v</p>`, target, r.Verdict, all[0].Title)
	p.line(`<div class="columns">`)
	p.sections(answer)
	p.line(`</div>`)
	p.figure(plots, "race", "")
	if r.Divergence != nil {
		p.line(`<h2>The runs at the divergence point</h2><p>A line ends the common prefix. ` +
			`<span class="race">Racing events</span> are highlighted, and ` +
			`<span class="only">events that occur in only one run</span> are bold.</p><div class="columns">`)
		p.run(r, "Slow run", r.Slow, r.Good, debug("slow.trace"))
		p.run(r, "Nearest good run", r.Good, r.Slow, debug("good.trace"))
		p.line(`</div>`)
	}
	p.line(`<div class="plots">`)
	if r.Slow != nil {
		for i, group := range causes(r) {
			var symptoms []string
			for _, c := range group[1:] {
				symptoms = append(symptoms, c.Event)
			}
			p.figure(plots, fmt.Sprintf("cause%d", i+1), strings.Join(abridge(symptoms), "; "))
		}
	}
	p.figure(plots, "times", "")
	p.figure(plots, "nodes", "")
	p.line(`</div><div class="columns">`)
	all[0].Title = "Search"
	p.sections(slices.DeleteFunc(all, func(s section) bool {
		return s.Title == answer[0].Title || s.Title == answer[1].Title
	}))
	p.line(`</div>`)
	return []byte(p.String())
}

func (p *page) sections(list []section) {
	for _, s := range list {
		if s.Lines != nil {
			p.line(`<section><h2>%v</h2><pre>%v</pre></section>`, s.Title, strings.Join(s.Lines, "\n"))
		}
	}
}

// figure shows the named plot, if the result has it.
func (p *page) figure(plots []Plot, name, symptoms string) {
	i := slices.IndexFunc(plots, func(x Plot) bool { return x.Name == name })
	if i < 0 {
		return
	}
	title := plots[i].Scene.Title
	p.line(`<figure id="%v"><figcaption>%v <a href="%v.svg" download>SVG</a></figcaption>`, name, title, name)
	p.line(`<img src="%v.svg" alt="%v">`, name, title)
	if symptoms != "" {
		p.line(`<p>These counts vary with it: %v.</p>`, symptoms)
	}
	p.line(`</figure>`)
}

// run lists the events of a run around the divergence point and the race.
func (p *page) run(r *perf.Result, title string, run, other *perf.Run, command string) {
	const before, after = 4, 20
	shared, racing := map[node.ID]bool{}, map[node.ID]bool{}
	for _, e := range other.Trace.Records {
		shared[e.ID] = true
	}
	if x := r.Race; x != nil {
		racing[r.Slow.Trace.Records[x.First].ID], racing[r.Slow.Trace.Records[x.Second].ID] = true, true
	}
	p.line(`<section><h2>%v: %v</h2><pre>%v</pre>`, title, Duration(run.Time), command)
	p.line(`<table><tr><th>#<th>Time (ms)<th>Event<th>Sends`)
	for i, e := range run.Trace.Records {
		offset, class := i-r.Divergence.Event, ""
		if racing[e.ID] {
			class = "race"
		} else if offset < -before || offset > after {
			continue
		}
		if !shared[e.ID] {
			class += " only"
		}
		if offset == 0 {
			class += " divergence"
		}
		p.line(`<tr class="%v" title="%v"><td>%v<td>%v<td>%v<td>%v`,
			class, fmt.Sprintf("%.300s", e.Body), i, fmt.Sprintf("%.2f", 1000*e.At.Seconds()), e, sends(e))
	}
	p.line(`</table></section>`)
}

func sends(e trace.Record) string {
	var types []string
	for _, m := range e.Sent {
		types = append(types, m.Type)
	}
	return strings.Join(abridge(slices.Compact(types)), ", ")
}
