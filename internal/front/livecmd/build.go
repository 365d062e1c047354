package livecmd

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"molly/internal/base/atomicfile"
	"molly/internal/code/live"
	"molly/internal/code/live/build"
	"molly/internal/code/live/cluster"
	"molly/internal/code/simulator"
	"molly/internal/front/cli"
)

const compiling = "compiling; the first build includes the standard library"

// Build returns molly build.
func Build(t *cli.Tool) *cobra.Command {
	var o build.Options
	c := &cobra.Command{
		Use:   "build [PACKAGE… | CLUSTER-FILE] [-- GO-BUILD-FLAG…]",
		Short: "Compile Go programs for the deterministic simulator",
		Long: `Compile each main package to a WebAssembly module NAME.wasm, whose sockets, files and clock are
simulated. NAME is the name that go build would choose. The source is not changed.

With a cluster file, build its missing and stale programs, as molly simulate does before it runs
them. The guide is docs/simulator.md.

Exit codes: 0 success, 2 a package or the toolchain is not supported, 130 interrupted.`,
		Example: `  molly build ./cmd/server ./cmd/client
  molly build -o bin ./cmd/... -- -tags purego
  molly build cluster.yaml`,
		RunE: func(c *cobra.Command, args []string) (err error) {
			var files []string
			o.Packages, o.Flags = splitAtDash(c, args)
			switch {
			case !slices.ContainsFunc(o.Packages, isClusterFile):
				files, err = buildPackages(t, o)
			case len(o.Packages) > 1 || c.Flags().Changed("output"):
				return cli.Usagef("a cluster file names its own programs, so it excludes packages and -o")
			default:
				files, err = buildCluster(t, live.Config{Cluster: o.Packages[0], Nodes: usualNodes}, o.Flags)
			}
			for _, file := range files {
				t.Printf("wrote %s\n", file)
			}
			if len(files) == 0 && err == nil {
				t.Printf("the modules are up to date\n")
			}
			return err
		},
	}
	c.Flags().StringVarP(&o.Output, "output", "o", ".", "write the modules to a directory, or one to a `file`.wasm")
	return c
}

// usualNodes is enough members to expand the commands of a cluster file without its options.
const usualNodes = 9

func isClusterFile(name string) bool {
	info, err := os.Stat(name)
	isYAML := strings.HasSuffix(name, ".yaml") || strings.HasSuffix(name, ".yml")
	return isYAML && (err != nil || !info.IsDir())
}

func buildPackages(t *cli.Tool, o build.Options) ([]string, error) {
	if len(o.Packages) == 0 {
		o.Packages = []string{"."}
	}
	dir := o.Output
	if dir == "" || strings.HasSuffix(dir, ".wasm") {
		dir = filepath.Dir(dir)
	}
	if err := atomicfile.WritableDirectory(dir); err != nil {
		return nil, cli.Usagef("-o %s: %v", o.Output, err)
	}
	out := &console{stderr: t.Stderr}
	o.Warn, o.InUse = out.warn, isInUse
	out.showProgress(compiling)
	defer out.printf("")
	return build.Run(t.Context(), o)
}

// isInUse reports whether a module exists, or a cluster file in or above its directory runs it.
func isInUse(module string) bool {
	if _, err := os.Stat(module); err == nil {
		return true
	}
	for _, dir := range []string{".", filepath.Dir(module), filepath.Dir(filepath.Dir(module))} {
		entries, _ := os.ReadDir(dir) // it may not exist yet
		for _, entry := range entries {
			name := filepath.Join(dir, entry.Name())
			if !isClusterFile(name) {
				continue
			}
			file, err := cluster.Load(name)
			if err != nil {
				continue
			}
			targets, _ := simulator.Targets(file, live.Config{Nodes: usualNodes})
			if slices.ContainsFunc(targets, func(t build.Target) bool { return t.File == module }) {
				return true
			}
		}
	}
	return false
}

// buildCluster builds the missing and stale programs of a cluster, and returns their files.
func buildCluster(t *cli.Tool, c live.Config, flags []string) ([]string, error) {
	file, err := cluster.Load(c.Cluster)
	if err != nil {
		return nil, err
	}
	targets, err := simulator.Targets(file, c)
	if err != nil {
		return nil, err
	}
	out := &console{stderr: t.Stderr}
	o := build.Options{Home: file.Dir, Dir: file.Build.Dir, Packages: file.Build.Packages, Warn: out.warn}
	if !filepath.IsAbs(o.Dir) {
		o.Dir = filepath.Join(file.Dir, o.Dir)
	}
	if info, err := os.Stat(o.Dir); err != nil || !info.IsDir() {
		return nil, fmt.Errorf("%s: build: dir %s is not a directory", c.Cluster, o.Dir)
	}
	if len(file.Build.Tags) > 0 {
		o.Flags = []string{"-tags", strings.Join(file.Build.Tags, ",")}
	}
	o.Flags = slices.Concat(o.Flags, file.Build.Flags, flags)
	o.FlagsAreStored = len(flags) == 0
	out.showProgress(compiling)
	defer out.printf("")
	return build.Update(t.Context(), o, targets)
}
