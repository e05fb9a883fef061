name: Weekly
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
env:
  # The `rust-version` of Cargo.toml.
  RUST_VERSION: "1.100"
jobs:
  # To repeat a failure, use the `--seed` that the command prints.
  wide:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
      - run: sudo apt-get install --yes texlive-latex-recommended texlive-pictures lmodern
      - run: cargo xtask build --only script
      - run: cargo xtask test wide
  # Looks for known vulnerabilities in the dependencies of the program and the page. The site generators in
  # tests/embeds are left out: they read only our own files, and reach no user.
  audit:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: dtolnay/rust-toolchain@v1
        with:
          toolchain: ${{ env.RUST_VERSION }}
      - run: cargo install --locked cargo-audit
      # Only tests/differential uses protobuf 2, through the crate `raft`, and parses only its own messages.
      - run: cargo audit --ignore RUSTSEC-2024-0437
      - run: npm audit
        if: ${{ !cancelled() }}
        working-directory: www
