package text

import (
	"io"

	"molly/internal/output/wire"
)

// Version prints Molly's build information.
func Version(w io.Writer, v wire.Version) error {
	p := &printer{w: w}
	p.printf("molly %s\n", v.Version)
	if v.Commit != "" {
		p.printf("  commit    %s", v.Commit)
		if v.CommitTime != "" {
			p.printf(" of %s", v.CommitTime)
		}
		if v.Modified {
			p.printf(", with uncommitted changes")
		}
		p.printf("\n")
	}
	p.printf("  go        %s\n", v.Go)
	p.printf("  platform  %s\n", v.Platform)
	return p.err
}
