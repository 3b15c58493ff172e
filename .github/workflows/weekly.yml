name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # .ci/lint compares with an earlier commit
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
      - run: sudo apt-get update && sudo apt-get install -y z3 cvc5 texlive-latex-base poppler-utils pkg-config openmpi-bin libopenmpi-dev
      - run: .ci/run all
      - run: make site race-lab RACE_LAB='.*'

  full:
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4, 5, 6, 7, 8]
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
      - name: Install the programs without which tests are skipped
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends z3 poppler-utils texlive-latex-recommended
      # One package at a time, because the largest state spaces need most of the memory.
      - run: make test-full TESTFLAGS=-p=1 PART=${{ matrix.part }} PARTS=${{ strategy.job-total }}

  tlc:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
      - name: Download TLC
        run: |
          curl -fsSL --retry 3 -o "$RUNNER_TEMP/tla2tools.jar" \
            https://github.com/tlaplus/tlaplus/releases/download/v1.7.4/tla2tools.jar
      - run: TLA2TOOLS="$RUNNER_TEMP/tla2tools.jar" make tlc

  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
      - run: make fuzz
      - name: Keep the failing inputs
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: fuzz
          path: "**/testdata/fuzz"

  portable:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
      - name: Check the built-in models without private symbols of the runtime
        run: go test -short -tags purego ./internal/engine/codec ./models

  next-go:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: stable
      - name: Build Go's development branch
        run: |
          git clone --depth 1 https://github.com/golang/go "$RUNNER_TEMP/go"
          cd "$RUNNER_TEMP/go/src" && ./make.bash
      - name: Check that the runtime's symbols and the simulator's edits still fit
        run: |
          export PATH="$RUNNER_TEMP/go/bin:$PATH" GOTOOLCHAIN=local MCHECK_TEST_LATER_GO=1
          go test -short ./internal/engine/codec
          go test -run TestTheAnchorsFitThisToolchain ./internal/sim/toolchain

  vulnerabilities:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          check-latest: true
      - run: make vuln
