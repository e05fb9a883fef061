name: First tier
# The README's command on three systems, and with the Node.js and the Rust that a newcomer installs today.
# The copy for GitHub keeps this workflow, so the first tier must not need a solution.
on:
  push:
  pull_request:
permissions:
  contents: read
env:
  # The `rust-version` of Cargo.toml.
  RUST_VERSION: "1.100"
jobs:
  first-tier:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: macos-15 }
          - { runner: windows-2025 }
          - { runner: ubuntu-24.04, rust: stable }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
          cache-dependency-path: www/package-lock.json
      - uses: dtolnay/rust-toolchain@v1
        with:
          toolchain: ${{ matrix.rust || env.RUST_VERSION }}
      # Keeps the compiled dependencies, and the tools that xtask builds.
      - uses: Swatinem/rust-cache@v2
        with:
          cache-directories: ~/.cargo/raftarium-tools
          key: ${{ hashFiles('xtask/src/tools.rs') }}
          # Otherwise a first run that fails would compile everything again next time.
          cache-on-failure: true
      - name: Remove the runner's ChromeDriver and the cached one, since a newcomer has neither
        run: |
          rm -rf ~/.cargo/raftarium-tools/chrome-*
          while driver=$(type -P chromedriver); do rm "$driver" || sudo rm "$driver"; done
        shell: bash
      - run: cargo xtask test
      # The first tier leaves out the command line, which differs most between systems. Its tests need the solutions.
      - run: cargo test --locked --no-fail-fast
        if: hashFiles('examples/replica.py') != ''
        env:
          SEEDS: few
