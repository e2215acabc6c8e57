name: Tests

on:
  push:
    branches: [main]
  pull_request:
  # Every night, `cargo xtask test full` runs instead of `.ci/run`.
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: tests-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    # `test full` takes hours (tests/README.md). Without conda, a first run compiles the tools for another 25 minutes.
    timeout-minutes: 300
    container:
      # xtask installs the browsers with apt-get. On Ubuntu, they are snaps.
      image: rust:1.95.0-bookworm
      # Browsers leave orphaned processes, and need more than Docker's 64 MB of shared memory.
      options: --init --shm-size=2g
    env:
      # Firefox refuses to run as root if another user owns the home folder, as with GitHub's default.
      HOME: /root
      # That user owns the checkout too, so Git would refuse to read it.
      GIT_CONFIG_COUNT: 1
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: "*"
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # Otherwise xtask would download a later version, and 20 would not be tested.
      - uses: actions/setup-node@v6
        with:
          node-version: 20
          package-manager-cache: false
      # A cache that was hit isn't saved again, so the nightly run needs its own keys for its further tools.
      - name: Cache the tools
        uses: actions/cache@v5
        with:
          path: ~/.cache/raft-playground/tools
          key: tests-tools-${{ github.event_name }}-${{ hashFiles('Cargo.lock', 'xtask/src/*.rs', 'xtask/*/src/main.rs') }}
          # Each version of a tool has its own folder, so an older cache still helps.
          restore-keys: tests-tools-
      # Without restore-keys, because cargo never deletes old builds.
      - name: Cache the crates and their builds
        uses: actions/cache@v5
        with:
          path: |
            /usr/local/cargo/registry
            target
          key: tests-cargo-${{ github.event_name }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.*', 'xtask/*/Cargo.lock') }}
      - if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run
      - if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: cargo xtask test full
      - name: Keep the screenshots, consoles and states of failed tests
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-failures
          path: target/test-failures
          if-no-files-found: ignore

  # Only a commit whose tests have passed is published.
  pages:
    needs: test
    if: github.event_name == 'push'
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/pages.yml

  # As a new user: without a cache, and with the browser that the system has.
  two-commands:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest, ubuntu-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: rustup toolchain install
      - name: cargo xtask serve
        shell: bash
        timeout-minutes: 20
        run: |
          # A new user has neither Node.js nor conda. Their folders hold other programs, too, so they are hidden behind ones that fail.
          mkdir ~/hidden
          for program in node conda; do
            printf '#!/bin/sh\nexit 1\n' > ~/hidden/$program
            chmod +x ~/hidden/$program
            echo '@exit /b 1' > ~/hidden/$program.cmd
          done
          touch serve.log
          PATH=~/hidden:$PATH cargo xtask serve >> serve.log 2>&1 &
          until grep -E '^error|Raft Playground: ' serve.log; do sleep 5; done
          grep 'downloading https://nodejs.org' serve.log
          curl --fail --silent --output served.wasm http://127.0.0.1:8080/playground_bg.wasm
          node -e "new WebAssembly.Module(fs.readFileSync('served.wasm'))"
          kill $!
      - if: always()
        run: cat serve.log
      - run: cargo xtask test
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-failures-${{ matrix.system }}
          path: target/test-failures
          if-no-files-found: ignore
