name: protocols
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
  security-events: write # to upload SARIF
  actions: read # to upload SARIF from a private repository
jobs:
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - uses: actions/checkout@v5
        with:
          repository: ${{ vars.MOLLY }}
          ref: ${{ vars.MOLLY_REF }}
          token: ${{ secrets.MOLLY_TOKEN || github.token }}
          path: .molly
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27" # go.mod would select the first release, without patches
          check-latest: true
          cache-dependency-path: .molly/go.sum
      - name: Build molly
        run: |
          go build -C .molly -o "$RUNNER_TEMP/bin/" ./cmd/molly
          echo "$RUNNER_TEMP/bin" >> "$GITHUB_PATH"
      - name: Check formatting
        run: molly fmt --check specs
      - name: Lint
        run: molly lint specs --werror --format github
      - name: Write SARIF
        if: always()
        run: molly lint specs --werror --format sarif > lint.sarif || true
      - uses: github/codeql-action/upload-sarif@v4
        if: always()
        with:
          sarif_file: lint.sarif
          category: molly
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/checkout@v5
        with:
          repository: ${{ vars.MOLLY }}
          ref: ${{ vars.MOLLY_REF }}
          token: ${{ secrets.MOLLY_TOKEN || github.token }}
          path: .molly
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27" # go.mod would select the first release, without patches
          check-latest: true
          cache-dependency-path: .molly/go.sum
      - name: Build molly
        run: |
          go build -C .molly -o "$RUNNER_TEMP/bin/" ./cmd/molly
          echo "$RUNNER_TEMP/bin" >> "$GITHUB_PATH"
      - name: Test
        run: molly test specs --shard ${{ matrix.shard }}/4 --timeout-each 60s --format github --junit junit-${{ matrix.shard }}.xml
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: junit-${{ matrix.shard }}
          path: junit-${{ matrix.shard }}.xml
