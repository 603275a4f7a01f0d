# Builds, signs and scans a release, and attaches its files to a draft. See docs/development/ci.md.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: rust:1.100-bookworm
      # buildah needs the privileges.
      options: --init --privileged
    steps:
      - name: Check that there is a signing key
        env:
          HAS_KEY: ${{ secrets.RELEASE_SIGNING_KEY != '' }}
        run: |
          if [[ $HAS_KEY != true ]]; then
            echo "::error::Add the secret RELEASE_SIGNING_KEY, as docs/development/ci.md describes."
            exit 1
          fi
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - name: Compile before the key is on disk
        run: |
          scripts/tools cargo-audit cargo-cyclonedx
          scripts/binary --release
      - run: git clone --depth 1 https://github.com/RustSec/advisory-db "$RUNNER_TEMP/advisory-db"
      - name: Run scripts/release
        env:
          SIGNING_KEY: ${{ secrets.RELEASE_SIGNING_KEY }}
        run: |
          key=$RUNNER_TEMP/signing-key
          trap 'rm -f "$key"' EXIT
          (umask 077 && printf '%s\n' "$SIGNING_KEY" > "$key")
          unset SIGNING_KEY
          scripts/release --key "$key" --advisory-db "$RUNNER_TEMP/advisory-db"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: artifacts/release
          if-no-files-found: error

  # A job of its own, so that the scanner gets neither the key nor the right to publish.
  scan:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: release
      # Trivy reads an OCI image only as a folder.
      - name: Unpack the files
        run: |
          mkdir archive image
          tar --extract --file release/*.tar.gz --directory archive
          tar --extract --file release/*.oci.tar --directory image
          cp release/*.cdx.json bill.cdx.json
      # The action is pinned to a commit, because attackers have moved its tags.
      - name: Scan the bill of materials
        uses: aquasecurity/trivy-action@57a97c7e7821a5776cebc9bb87c984fa69cba8f1 # v0.35.0
        with:
          scan-type: sbom
          scan-ref: bill.cdx.json
          severity: HIGH,CRITICAL
          exit-code: "1"
      - name: Scan the archive
        uses: aquasecurity/trivy-action@57a97c7e7821a5776cebc9bb87c984fa69cba8f1 # v0.35.0
        with:
          scan-type: rootfs
          scan-ref: archive
          severity: HIGH,CRITICAL
          exit-code: "1"
          skip-setup-trivy: true
      - name: Scan the image
        uses: aquasecurity/trivy-action@57a97c7e7821a5776cebc9bb87c984fa69cba8f1 # v0.35.0
        with:
          input: image
          severity: HIGH,CRITICAL
          exit-code: "1"
          skip-setup-trivy: true

  draft:
    needs: scan
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: release
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" release/* --draft --verify-tag --title "Folkmoot ${GITHUB_REF_NAME#v}" \
            --notes "CHANGELOG.md lists the changes and the upgrade steps. docs/hosting/install.md shows how to verify these files."
