name: nightly
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
    inputs:
      time:
        description: time budget of each runner
        default: 5h
permissions:
  contents: read
jobs:
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      groups: ${{ steps.list.outputs.groups }}
    steps:
      - uses: actions/checkout@v5
      # A job that must run to its end gets its own runner, and so do the laws, whose rounds are long.
      # The other random tests and the fuzzers share one.
      - id: list
        run: |
          groups=$(.ci/nightly -l |
            awk '$3 == "once" || $1 == "laws" { print $1; next } { rest = rest " " $1 } END { print rest }' |
            jq -Rnc '[inputs]')
          echo "groups=$groups" >>"$GITHUB_OUTPUT"
  long-tests:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(needs.plan.outputs.groups) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # .ci/sim needs an earlier release
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27" # go.mod would select the first release, without patches
          check-latest: true
          cache-dependency-path: |
            go.sum
            cluster/go.sum
            .ci/tools.sum
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/tools
      - run: |
          read -ra jobs <<<"$GROUP"
          .ci/nightly -t "${TIME:-5h}" -o nightly "${jobs[@]}"
        env:
          GROUP: ${{ matrix.group }}
          TIME: ${{ inputs.time }}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: nightly-${{ strategy.job-index }}
          path: |
            nightly/*.log
            nightly/*.jsonl
            **/testdata/fuzz/**
  platforms:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27" # go.mod would select the first release, without patches
          check-latest: true
      - run: .ci/platforms --all
  vulnerabilities:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        module: [., cluster, node/etcdraft, sim]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with:
          go-version: stable # the standard library is checked too
      - run: go run golang.org/x/vuln/cmd/govulncheck@v1.10.0 ./...
        working-directory: ${{ matrix.module }}
