name: Checks
on:
  push:
  pull_request:
permissions:
  contents: read
env:
  # The `rust-version` of Cargo.toml.
  RUST_VERSION: "1.100"
jobs:
  checks:
    # A fixed image, because the names of packages and the paths of browsers differ between images.
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
      - run: bash .ci/run
