name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
  security-events: write # to upload SARIF
  actions: read # to upload SARIF from a private repository
jobs:
  search:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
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
      - name: Replay
        run: | # a new project has no trace yet
          if find corpus -name '*.trace' -o -name '*.live' 2>/dev/null | grep . >/dev/null; then
            molly replay corpus --exec --timeout-each 60s --format github --junit replay.xml
          fi
      - name: Search
        run: molly fuzz specs/ack.ded --time 20m --until 0 --seed "$GITHUB_RUN_ID" --save found --junit fuzz.xml --format sarif > fuzz.sarif
      - name: Minimize
        if: failure()
        run: |
          for trace in found/*.trace; do
            molly minimize "$trace" --exec -o "found/short-$(basename "$trace")" --timeout 5m || true
          done
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: found
          path: |
            found
            replay.xml
            fuzz.xml
      - uses: github/codeql-action/upload-sarif@v4
        if: always()
        with:
          sarif_file: fuzz.sarif
          category: molly-fuzz
