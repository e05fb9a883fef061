name: Checks
on:
  push:
  pull_request:
permissions:
  contents: read
env:
  # The `rust-version` of Cargo.toml.
  RUST_VERSION: "1.95"
jobs:
  checks:
    # A fixed image, because the names of packages and the paths of browsers differ between images.
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/set-up
      - run: bash .ci/run
  # The README's command on other systems, and with the Rust that a newcomer installs today.
  first-tier:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { runner: macos-15, driver: chromedriver }
          - { runner: windows-2025, driver: chromedriver.exe }
          - { runner: ubuntu-24.04, driver: chromedriver, rust: stable }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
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
      - name: Use the driver that matches the runner's Chrome
        run: echo "CHROMEDRIVER=$CHROMEWEBDRIVER/${{ matrix.driver }}" >> "$GITHUB_ENV"
        shell: bash
      - name: Use that Chrome instead of the runner's Chromium
        if: runner.os == 'Linux'
        run: echo "RAFTARIUM_CHROMIUM=/usr/bin/google-chrome" >> "$GITHUB_ENV"
      - run: cargo xtask test
      # The first tier leaves out the command line, which differs most between systems.
      - run: cargo test --locked --no-fail-fast
        env:
          SEEDS: few
