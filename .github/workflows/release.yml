# Tests a tag such as v0.1.0, and attaches the files of `cargo xtask release` to it.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    permissions:
      contents: read
    # tests.yml gives the reasons for this environment. There is no cache, so that only the tag goes into the files.
    container:
      image: rust:1.95.0-bookworm
      options: --init --shm-size=2g
    env:
      HOME: /root
      GIT_CONFIG_COUNT: 1
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: "*"
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 20
          package-manager-cache: false
      - name: The tag has the version of package.json
        run: test "$GITHUB_REF_NAME" = "v$(node -p "require('./package.json').version")"
      - run: .ci/run
      - run: cargo xtask test before-release
      - name: Make the files from the tested site, and try each
        run: cargo xtask test tests/tools/release.test.mjs
        env:
          BUILT_PAGE: dist
      - uses: actions/upload-artifact@v6
        with:
          name: release-files
          path: target/release-files

  # A separate job, so that the build and its dependencies never get write permissions.
  attach:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release-files
      # An immutable release takes no files once it is published. Given the files, `create` uploads them to a draft, and then publishes it.
      - name: Publish the release with its files, or add the files to a release that the owner has created
        run: |
          if gh release view "$GITHUB_REF_NAME"; then
            gh release upload "$GITHUB_REF_NAME" ./* --clobber
          else
            gh release create "$GITHUB_REF_NAME" ./* --verify-tag --generate-notes
          fi
