# Chosen parts of .ci/full. See docs/development/ci.md.
name: Slow checks

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
    inputs:
      parts:
        description: Parts or steps of .ci/full, separated by spaces. Leave this empty for the weekly parts.
        type: string

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: rust:1.100-bookworm
      # As in checks.yml. The parts `image` and `install` also run buildah, which needs the privileges.
      options: --init --shm-size 1g --privileged
    steps:
      - uses: actions/checkout@v6
        with:
          # Some parts build an earlier release.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      # Debian's Go is too old to build wasmd.
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          cache: false
      - name: Run .ci/full
        shell: bash
        env:
          PARTS: ${{ inputs.parts || 'release wasm nodes gas guides rest typescript cosmjs' }}
        run: |
          read -ra parts <<< "$PARTS"
          .ci/full "${parts[@]}"
