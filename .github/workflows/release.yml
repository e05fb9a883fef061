name: Release
# A tag creates a draft release for a maintainer to publish. A manual run only builds and tests the packages.
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read
env:
  # The `rust-version` of Cargo.toml.
  RUST_VERSION: "1.100"
jobs:
  program:
    strategy:
      fail-fast: false
      matrix:
        include:
          # A program needs the C library that it was built with, so Linux builds in Debian 11, which has glibc 2.31.
          # That Debian gets no more updates, so these jobs must not install anything with apt.
          - { target: x86_64-unknown-linux-gnu, runner: ubuntu-24.04, container: "python:3.12-bullseye" }
          - { target: aarch64-unknown-linux-gnu, runner: ubuntu-24.04-arm, container: "python:3.12-bullseye" }
          - { target: x86_64-apple-darwin, runner: macos-15-intel }
          - { target: aarch64-apple-darwin, runner: macos-latest }
          # Link the C runtime statically, since not every Windows installation has it.
          - { target: x86_64-pc-windows-msvc, runner: windows-latest, flags: -C target-feature=+crt-static }
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    timeout-minutes: 40
    steps:
      # Texts are compiled into the program, and must be the same bytes on Windows.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: dtolnay/rust-toolchain@v1
        with:
          toolchain: ${{ env.RUST_VERSION }}
      - run: cargo xtask package --only program --target ${{ matrix.target }}
        env:
          RUSTFLAGS: ${{ matrix.flags }}
      - run: node tests/commands_and_files/package/install.mjs target/shipped/program
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.target }}
          path: target/shipped/program
          if-no-files-found: error
  # One download with the wheels of all systems, for a teacher to hand out.
  wheels:
    needs: program
    # If one system fails, the other systems' wheels are still useful.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: "{x86_64,aarch64}-*"
          merge-multiple: true
      - uses: actions/upload-artifact@v7
        with:
          name: wheels
          path: "*.whl"
          if-no-files-found: error
  pages:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: dtolnay/rust-toolchain@v1
        with:
          toolchain: ${{ env.RUST_VERSION }}
      - run: cargo xtask package --only pages && rm -r target/shipped/{npm,raftarium-parts,raftarium-light.js,raftarium.mjs,player.html}
      - uses: actions/upload-artifact@v7
        with:
          name: pages
          path: target/shipped
          if-no-files-found: error
  draft:
    if: github.ref_type == 'tag'
    needs: [program, pages]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          # The systems' own artifacts have the wheels already.
          pattern: "!wheels"
          merge-multiple: true
      - name: The tag names the version that was built
        run: test -f "raftarium-${GITHUB_REF_NAME#v}.tgz"
      - run: sha256sum -- *.zip *.whl *.tgz > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md." ./*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
