package report

import (
	"molly/internal/base/atomicfile"
	"molly/internal/base/lazy"
)

// mark is in the first line of a page, and identifies it.
const mark = "<!-- written by molly report -->"

// Layout recognizes an earlier report, which may be replaced.
var Layout = &atomicfile.Layout{
	Index: "index.html",
	Kind:  atomicfile.Matching("a report", "^.*"+mark),
	Others: lazy.Regexp(`^(style\.css|script\.js|data/|pictures/|` +
		`data/(\d+|shared)\.js|pictures/\d+-(run|lineage|lost|difference)(-whole)?\.js)$`),
}
