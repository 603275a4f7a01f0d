name: Set up the tools
description: Adds what the scripts expect to Rust's image of Debian 12. The scripts install everything else.

runs:
  using: composite
  steps:
    - name: Prepare the container
      shell: bash
      run: |
        # The job runs as root, but the runner's user owns the checkout.
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
        rustup component add clippy rustfmt
        scripts/apt-install jq
        # No later build could use the incremental data, and the runner's disk is small.
        echo CARGO_INCREMENTAL=0 >> "$GITHUB_ENV"
    - uses: actions/setup-node@v6
      with:
        node-version: "26"
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: "25"
