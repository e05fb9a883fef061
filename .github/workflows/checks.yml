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
    timeout-minutes: 90
    env:
      # AppArmor denies the runner's Chromium its sandbox (actions/runner-images#12096).
      RAFTARIUM_CHROMIUM: /usr/bin/google-chrome
      # The driver must match the version of the runner's browser.
      CHROMEDRIVER: /usr/local/share/chromedriver-linux64/chromedriver
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
          cache: npm
          cache-dependency-path: www/package-lock.json
      - uses: actions/setup-python@v6
        with:
          python-version: "3.12"
      # The Go for virtual time. The next one replaces it on the PATH.
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          cache: false
      - run: echo "RAFTARIUM_RECENT_GO=$(command -v go)" >> "$GITHUB_ENV"
      # The oldest Go that the starter and the adapter for MIT's lab support.
      - uses: actions/setup-go@v6
        with:
          go-version: "1.19"
          cache: false
      - uses: dtolnay/rust-toolchain@v1
        with:
          toolchain: ${{ env.RUST_VERSION }}
      # Keeps the compiled dependencies, and the tools that xtask builds.
      - uses: Swatinem/rust-cache@v2
        with:
          cache-directories: ~/.cargo/raftarium-tools
          key: ${{ hashFiles('xtask/src/setup.rs') }}
      # The runner has Chrome, Firefox and their drivers; Ubuntu's packages would shadow them.
      - name: Install WebKit's driver, whose package has another name from Ubuntu 26.04 on
        run: |
          sudo apt-get update
          sudo apt-get install --yes webkit2gtk-driver || sudo apt-get install --yes webkitgtk-webdriver
      - run: cargo xtask test all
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
    timeout-minutes: 60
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
          key: ${{ hashFiles('xtask/src/setup.rs') }}
      - name: Use the driver that matches the runner's Chrome
        run: echo "CHROMEDRIVER=$CHROMEWEBDRIVER/${{ matrix.driver }}" >> "$GITHUB_ENV"
        shell: bash
      - name: Use that Chrome instead of the runner's Chromium
        if: runner.os == 'Linux'
        run: echo "RAFTARIUM_CHROMIUM=/usr/bin/google-chrome" >> "$GITHUB_ENV"
      - run: cargo xtask test
