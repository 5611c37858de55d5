# Runs .ci/run on every change, and the complete tests weekly and on a version tag. On that tag, it also publishes
# the files of bin/release for Linux and macOS.
name: ci
on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
  schedule:
    - cron: "17 3 * * 1"
permissions:
  contents: read
env:
  HOMEPAGE: ${{ github.server_url }}/${{ github.repository }}
  RELEASES: ${{ github.server_url }}/${{ github.repository }}/releases/download/${{ github.ref_name }}
jobs:
  test:
    runs-on: ubuntu-latest
    # The default image is Ubuntu, whose Chromium is a snap and cannot be installed in a container.
    container: {image: "swift:6.2-bookworm", options: --privileged}
    steps:
      - uses: actions/checkout@v5
      - name: Install micromamba
        run: |
          apt-get update -q
          apt-get install -y -q curl bzip2
          curl -fsSL https://micro.mamba.pm/api/micromamba/linux-64/latest | tar xj -C /usr/local bin/micromamba
      - name: Test
        run: |
          git config --global --add safe.directory "$PWD"
          .ci/run
  complete:
    if: github.event_name == 'schedule' || github.ref_type == 'tag'
    runs-on: ubuntu-latest
    container: {image: "swift:6.2-bookworm", options: --privileged}
    steps:
      - uses: actions/checkout@v5
      - name: Install micromamba
        run: |
          apt-get update -q
          apt-get install -y -q curl bzip2
          curl -fsSL https://micro.mamba.pm/api/micromamba/linux-64/latest | tar xj -C /usr/local bin/micromamba
      - name: Test every case on the optimized build
        run: |
          git config --global --add safe.directory "$PWD"
          HAPLAN_STRICT=1 bin/test --all
  macos:
    runs-on: macos-26
    steps:
      - uses: actions/checkout@v5
      - name: Build and run
        run: bin/haplan check examples/good/three-zones
      - name: Test
        run: bin/test
      - name: Build the packages
        if: github.ref_type == 'tag'
        run: |
          brew install gnu-tar
          bin/release
      - uses: actions/upload-artifact@v4
        if: github.ref_type == 'tag'
        with:
          name: dist-macos
          path: dist
  package:
    if: github.ref_type == 'tag'
    strategy:
      matrix:
        include: [{runner: ubuntu-24.04, machine: amd64}, {runner: ubuntu-24.04-arm, machine: arm64}]
    runs-on: ${{ matrix.runner }}
    container: {image: "swift:6.2-bookworm", options: --privileged}
    steps:
      - uses: actions/checkout@v5
      - name: Download kubectl for the image
        env:
          URL: https://dl.k8s.io/release/v1.34.3/bin/linux/${{ matrix.machine }}/kubectl
        run: |
          apt-get update -q
          apt-get install -y -q curl
          curl -fsSL -o /tmp/kubectl "$URL"
          echo "$(curl -fsSL "$URL.sha256")  /tmp/kubectl" | sha256sum --check
      - name: Build the packages
        run: |
          git config --global --add safe.directory "$PWD"
          KUBECTL=/tmp/kubectl VERIFY=no bin/release
          version=$(.build/bin/haplan --version)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag $GITHUB_REF_NAME does not match the version $version." >&2
            exit 1
          fi
      - uses: actions/upload-artifact@v4
        with:
          name: dist-${{ matrix.machine }}
          path: dist
  # This job runs on another machine than the build, and outside a container, so that it can create namespaces.
  verify:
    needs: package
    strategy:
      matrix:
        include: [{runner: ubuntu-24.04, machine: amd64}, {runner: ubuntu-24.04-arm, machine: arm64}]
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v4
        with:
          name: dist-${{ matrix.machine }}
          path: dist
      - name: Install and run each package
        run: |
          bin/install-needs verify
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          Tools/Packaging/verify dist
  publish:
    needs: [test, complete, macos, verify]
    # Waits for the macOS packages, but publishes without them if their job fails. `verify` runs only for a tag.
    if: ${{ !cancelled() && needs.test.result == 'success' && needs.complete.result == 'success' && needs.verify.result == 'success' }}
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v4
        with:
          pattern: dist-*
          merge-multiple: true
          path: dist
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          Tools/Packaging/index "${GITHUB_REF_NAME#v}" dist
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --generate-notes dist/*
