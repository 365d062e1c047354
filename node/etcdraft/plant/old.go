package plant

import (
	"bytes"
	"context"
	"embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// adapters wraps older versions of raft in the API of v3.7: raft.go.txt is shared, and the other
// files are per version. They are text files because their imports are not in go.mod.
//
//go:embed old
var adapters embed.FS

// releases lists the supported release series of etcd.
var releases = []struct{ prefix, module, path, suffix string }{
	{"v3.3", "github.com/coreos/etcd", "github.com/coreos/etcd/raft", "+incompatible"},
	{"v3.5", "go.etcd.io/etcd/raft/v3", "go.etcd.io/etcd/raft/v3", ""},
}

// BuildOld is like Build, but uses the raft of an etcd version such as v3.5.0. The go command
// downloads that module.
func BuildOld(ctx context.Context, dir, version, file string) error {
	g := golang{ctx, dir}
	// Both versions register protobuf messages with the same names, which are never mixed.
	const both = "-X google.golang.org/protobuf/reflect/protoregistry.conflictPolicy=ignore"
	generate := func(source, folder string) error { return wrap(source, folder, version) }
	if err := g.build(file, generate, "-mod=mod", "-ldflags="+named("of etcd "+version)+" "+both); err != nil {
		return fmt.Errorf("raft of etcd %s: %w", version, err)
	}
	return nil
}

// wrap writes a module with raft's path and message types that delegates to an older version.
func wrap(source, folder, version string) error {
	for _, l := range releases {
		if !strings.HasPrefix(version, l.prefix+".") {
			continue
		}
		if err := os.CopyFS(filepath.Join(folder, "raftpb"), os.DirFS(filepath.Join(source, "raftpb"))); err != nil {
			return err
		}
		mod := fmt.Sprintf("module %s\n\ngo 1.26\n\nrequire %s %s%s\n", raft, l.module, version, l.suffix)
		if err := os.WriteFile(filepath.Join(folder, "go.mod"), []byte(mod), 0o600); err != nil {
			return err
		}
		for _, name := range []string{"raft.go", l.prefix + ".go"} {
			text, err := adapters.ReadFile("old/" + name + ".txt")
			if err != nil {
				return err
			}
			text = bytes.ReplaceAll(text, []byte(`"OLD`), []byte(`"`+l.path))
			if err := os.WriteFile(filepath.Join(folder, name), text, 0o600); err != nil {
				return err
			}
		}
		return nil
	}
	return errors.New("unsupported version: expected etcd 3.3 or 3.5, such as v3.5.0")
}
