# Runs .ci/run on every change, and publishes the files of bin/release for a version tag.
name: ci
on:
  pull_request:
  push:
    branches: [main]
    tags: ["v*"]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    container: swift:6.2
    steps:
      - uses: actions/checkout@v4
      - name: Test
        run: |
          git config --global --add safe.directory "$PWD"
          .ci/run
      - name: Build the release
        if: github.ref_type == 'tag'
        run: |
          version=$(.build/bin/haplan --version)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag $GITHUB_REF_NAME does not match the version $version." >&2
            exit 1
          fi
          export HOMEPAGE="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          RELEASES="$HOMEPAGE/releases/download/$GITHUB_REF_NAME" bin/release
      - uses: actions/upload-artifact@v4
        if: github.ref_type == 'tag'
        with:
          name: dist
          path: dist
  publish:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: dist
          path: dist
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --generate-notes dist/*
