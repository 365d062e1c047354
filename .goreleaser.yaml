# A release: goreleaser release --clean, on a tag such as v1.2.0. Try it out: goreleaser release --snapshot --clean
version: 2
project_name: molly

before:
  hooks:
    # The manual, the completions and the playground, written by molly itself.
    - .ci/pack packed {{ .Version }}

builds:
  - main: ./cmd/molly
    binary: molly
    env:
      - CGO_ENABLED=0
    goos: [linux, darwin, windows]
    goarch: [amd64, arm64]
    flags:
      - -trimpath
    ldflags:
      # MOLLY_DOCS is the address of the documentation, for links in SARIF, with a slash at its end.
      - -s -w -X main.release={{ .Version }}{{ if isEnvSet "MOLLY_DOCS" }} -X main.docs={{ .Env.MOLLY_DOCS }}{{ end }}
    mod_timestamp: "{{ .CommitTimestamp }}"

archives:
  - formats: [tar.gz]
    format_overrides:
      - goos: windows
        formats: [zip]
    name_template: "{{ .ProjectName }}_{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    wrap_in_directory: true
    files:
      - LICENSE*
      - src: docs/notices.txt
        strip_parent: true
      - README.md
      - CHANGELOG.md
      - CONTRIBUTING.md
      - docs
      - examples
      - sim # the example modules import it
      # The manual links to the rest. .ci/install checks the links.
      - editors/README.md
      - editors/emacs
      - editors/nvim
      - protocols/**/*.ded
      - cluster/README.md
      - eval/internal/mutex/reducer.go
      - example_test.go
      - hazard/cnf/lexleader.go
      - internal/decide/doc.go
      - internal/dev/architecture/layers_test.go
      - internal/dev/bench/programs/*.ded
      - internal/dev/bench/testdata/interleaved
      - internal/dev/bench/testdata/lemmas
      - internal/dev/bench/testdata/timed
      - internal/dev/bench/testdata/tlc
      - internal/dev/laws/doc.go
      - internal/explain/outline/outline.go
      - internal/explain/story/doc.go
      - internal/legacy/meaning.go
      - internal/output/asp/doc.go
      - internal/proof/doc.go
      - internal/proof/search/interleave/search.go
      - internal/proof/trusted/limit/doc.go
      - internal/proof/trusted/relative/doc.go
      - internal/proof/trusted/sentset/model.go
      - internal/proof/trusted/serial/serial.go
      - internal/runs/machine/doc.go
      - node/etcdraft/README.md
      - node/sample/lock/lock.go
      - provenance/example_ldfi_test.go
      - internal/proof/trusted/certify/testdata/{acl2.lsp,second.py}
      - internal/proof/trusted/proofcheck/doc.go
      - internal/proof/trusted/proofcheck/proof.go
      - internal/proof/trusted/translate/doc.go
      - verify/internal/symmetry/doc.go
      - verify/prove/testdata/corner
      - verify/testdata/failure-cases.md
      - src: packed/man/*
        dst: man/man1
        strip_parent: true
        info:
          mtime: "{{ .CommitDate }}"
      - src: packed/playground/index.html
        dst: playground
        strip_parent: true
        info:
          mtime: "{{ .CommitDate }}"
      - src: packed/completions/*
        dst: completions
        strip_parent: true
        info:
          mtime: "{{ .CommitDate }}"

checksum:
  name_template: checksums.txt

snapshot:
  version_template: "{{ incpatch .Version }}-{{ .ShortCommit }}"

# CHANGELOG.md says what changed.
changelog:
  disable: true
