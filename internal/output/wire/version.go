package wire

import (
	"cmp"
	"runtime"
	"runtime/debug"
)

// Version is the result of molly version: the build information.
type Version struct {
	Schema     int    `json:"schema"`
	Version    string `json:"version"`               // release version, module version, or devel
	Commit     string `json:"commit,omitempty"`      // the commit, if built from a Git checkout
	CommitTime string `json:"commit_time,omitempty"` // commit time
	Modified   bool   `json:"modified,omitempty"`    // whether the checkout had uncommitted changes
	Go         string `json:"go"`                    // the version of Go
	Platform   string `json:"platform"`              // operating system and architecture
}

// NewVersion reads the build information that the go command embeds, if any: the module version
// and, in a git checkout, the commit and whether it has uncommitted changes. A release overrides
// the version.
func NewVersion(info *debug.BuildInfo, release string) Version {
	v := Version{Schema: Schema, Version: release, Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH}
	if info == nil {
		info = &debug.BuildInfo{}
	}
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			v.Commit = s.Value
		case "vcs.time":
			v.CommitTime = s.Value
		case "vcs.modified":
			v.Modified = s.Value == "true"
		}
	}
	module := info.Main.Version
	if module == "(devel)" {
		module = ""
	}
	v.Version = cmp.Or(v.Version, module, "devel")
	return v
}
