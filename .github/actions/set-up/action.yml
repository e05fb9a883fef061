name: Set up the checks
description: Installs the languages and browsers that the checks need on Ubuntu. The workflow sets RUST_VERSION.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
        cache: npm
        cache-dependency-path: www/package-lock.json
    - uses: actions/setup-python@v7
      with:
        python-version: "3.12"
    # The Go for virtual time. The next one replaces it on the PATH.
    - uses: actions/setup-go@v7
      with:
        go-version: "1.26"
        cache: false
    - run: echo "RAFTARIUM_RECENT_GO=$(command -v go)" >> "$GITHUB_ENV"
      shell: bash
    # The oldest Go that the starter and the adapter for MIT's lab support.
    - uses: actions/setup-go@v7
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
        key: ${{ hashFiles('xtask/src/tools.rs') }}
        # Otherwise a first run that fails would compile everything again next time.
        cache-on-failure: true
    # The runner has Chrome, Firefox and their drivers; Ubuntu's packages would shadow them.
    - name: Install WebKit's driver, whose package has another name from Ubuntu 26.04 on
      run: |
        sudo apt-get update
        sudo apt-get install --yes webkit2gtk-driver || sudo apt-get install --yes webkitgtk-webdriver
      shell: bash
    - name: Install rsvg-convert, with which pandoc puts figures into documents, and Poppler, which reads printed pages
      run: sudo apt-get install --yes librsvg2-bin poppler-utils
      shell: bash
    # AppArmor denies the runner's Chromium its sandbox (actions/runner-images#12096).
    - name: Use the runner's Chrome, and the driver of the same version
      run: |
        echo "RAFTARIUM_CHROMIUM=/usr/bin/google-chrome" >> "$GITHUB_ENV"
        echo "CHROMEDRIVER=/usr/local/share/chromedriver-linux64/chromedriver" >> "$GITHUB_ENV"
      shell: bash
