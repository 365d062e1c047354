package build

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const (
	antithesisSDK = "github.com/antithesishq/antithesis-sdk-go/"

	// Each release has one of these build tags. Those named -default-no-op check nothing without the first.
	enableAntithesis, disableAntithesis = "enable_antithesis_sdk", "no_antithesis_sdk"
)

// antithesisReleases lists the tested releases. All but the first also exist as -default-no-op.
var antithesisReleases = strings.Fields("v0.3.8 v0.4.3 v0.5.0 v0.6.0 v0.7.0 v0.7.2 v0.8.0 v0.9.0")

var errAntithesis = fmt.Errorf("this version of the Antithesis SDK is not supported: use %s, or ignore its "+
	"assertions with -tags %s", antithesisReleases[len(antithesisReleases)-1], disableAntithesis)

func (p *goPackage) isAntithesis() bool { return strings.HasPrefix(p.ImportPath, antithesisSDK) }

// selectAntithesis is selectFiles for a package of the Antithesis SDK. It enables the assertions, and
// replaces the SDK's output. Depending on the release, that needs cgo, truncates its file, reports the
// lack of cgo as a violation, or drops an assertion whose details JSON cannot encode.
func (b *builder) selectAntithesis(p *goPackage) error {
	if slices.Contains(b.tags.BuildTags, disableAntithesis) {
		return b.selectFiles(p, linux)
	}
	dir, err := b.outsideCache(p)
	if err != nil {
		return err
	}
	for _, name := range b.sourceFiles(p.Dir, webAssembly, linuxTags...) {
		b.overlay.texts[filepath.Join(dir, name)] = ""
	}
	isOutput, replaced := p.ImportPath == antithesisSDK+"internal", false
	for _, name := range b.sourceFiles(p.Dir, webAssembly, enableAntithesis) {
		text, err := os.ReadFile(filepath.Join(p.Dir, name))
		if err != nil {
			return err
		}
		if isOutput && strings.HasPrefix(name, "voidstar_") {
			continue
		}
		if isOutput && name == "emit.go" {
			text, _ = overlayFiles.ReadFile("overlay/antithesis.go")
			replaced = true
		}
		b.overlay.texts[filepath.Join(dir, name)] = removeConstraints(string(text))
	}
	if isOutput && !replaced {
		return errAntithesis
	}
	return nil
}

// checkAntithesis rejects a build in which the SDK's assertions would be silent, unless the user has
// disabled them.
func (b *builder) checkAntithesis(packages []*goPackage) error {
	i := slices.IndexFunc(packages, func(p *goPackage) bool { return p.ImportPath == antithesisSDK+"assert" })
	if i < 0 {
		return nil
	}
	p, release := packages[i], "unknown"
	if p.Module != nil && p.Module.Version != "" {
		release = strings.TrimSuffix(p.Module.Version, "-default-no-op")
	}
	broken := func(p *goPackage) bool { return p.isAntithesis() && p.Error != nil && p.Dir != "" }
	switch {
	case slices.Contains(b.tags.BuildTags, disableAntithesis):
		b.Warn("the build tag " + disableAntithesis + " disables the assertions of the Antithesis SDK")
	case p.Dir == "": // the module is missing, which the go command reports
	case slices.ContainsFunc(packages, broken) || !slices.Contains(p.Deps, antithesisSDK+"internal"):
		return errAntithesis
	case !slices.Contains(antithesisReleases, release):
		b.Warn(fmt.Sprintf("version %s of the Antithesis SDK is not tested, so its assertions may be missed; "+
			"Molly supports %s", release, strings.Join(antithesisReleases, ", ")))
	}
	return nil
}
