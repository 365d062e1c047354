name: nightly
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
    inputs:
      time:
        description: total time budget
        default: 5h
permissions:
  contents: read
jobs:
  long-tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # .ci/sim needs an earlier release
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
          cache-dependency-path: |
            go.sum
            cluster/go.sum
            tools.sum
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/tools
      - run: .ci/nightly -t "${TIME:-5h}" -o nightly
        env:
          TIME: ${{ inputs.time }}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: nightly
          path: |
            nightly/*.log
            nightly/*.jsonl
            **/testdata/fuzz/**
