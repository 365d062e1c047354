name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  run:
    name: ${{ matrix.steps }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        steps: # together, the steps of .ci/run all
          - format vet lint notices
          - editors test
          - first wasm
          - race live cluster
          - sim
          - platforms install
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27" # go.mod would select the first release, without patches
          check-latest: true
          cache-dependency-path: |
            go.sum
            cluster/go.sum
            .ci/tools.sum
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/run tools ${{ matrix.steps }}
