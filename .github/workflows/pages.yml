# Publishes dist/ to GitHub Pages. tests.yml calls it after the tests. docs/hosting.md has the steps for a new repository.
name: Pages

on:
  workflow_call:

permissions: {}

# One deployment at a time, and none is interrupted.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
      # For the site's address.
      pages: read
    # The same environment as in tests.yml, which gives the reasons.
    container:
      image: rust:1.95.0-bookworm
      options: --init --shm-size=2g
    env:
      HOME: /root
    steps:
      # First, because it fails if Pages is off.
      - id: pages
        uses: actions/configure-pages@v6
      - name: Say how to switch Pages on
        if: failure() && steps.pages.outcome == 'failure'
        run: echo "::error::GitHub Pages seems to be off. In Settings → Pages, set Source to GitHub Actions. Then choose Re-run failed jobs."
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 20
          package-manager-cache: false
      - name: Cache the tools
        uses: actions/cache@v5
        with:
          path: ~/.cache/raft-playground/tools
          key: pages-tools-${{ hashFiles('Cargo.lock', 'xtask/src/*.rs', 'xtask/bindgen/src/*.rs') }}
          restore-keys: pages-tools-
      - name: Cache the crates and their builds
        uses: actions/cache@v5
        with:
          path: |
            /usr/local/cargo/registry
            target
          key: pages-cargo-${{ hashFiles('rust-toolchain.toml', 'Cargo.*', 'xtask/*/Cargo.lock') }}
      - run: cargo xtask dist --url "$BASE_URL"
        env:
          BASE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  # A separate job, so that the build and its dependencies never get write permissions.
  deploy:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
