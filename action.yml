name: haplan
description: Check which failures a Kubernetes control plane survives, and catch regressions
inputs:
  paths:
    description: Files and directories to check, separated by spaces or line breaks.
    default: .
  release:
    description: >-
      URL of a directory with the artifacts from bin/release. If empty, the action uses an installed
      haplan, or builds and caches one from its own source, which requires Swift on the runner.
    default: ""
  version:
    description: Version to download from the release URL.
    default: "0.1.0"
  fail-on:
    description: >-
      Lowest severity that fails the step (error, warning, note or never). If empty, `fail-on` in
      .haplan.yaml applies, or else error.
    default: ""
  sarif:
    description: Path of a SARIF report to write, for github/codeql-action/upload-sarif. It omits suppressed findings.
    default: ""
  compare:
    description: >-
      Git revision or range to check for regressions, such as origin/main...HEAD. Requires
      `fetch-depth: 0` in actions/checkout. A value built from `origin/` and `github.base_ref` is
      compared only in pull requests, because other events have no base branch.
    default: ""
runs:
  using: composite
  steps:
    - name: Identify the build
      id: source
      if: inputs.release == ''
      shell: bash
      env:
        SOURCES: ${{ github.action_path }}
      run: |
        set -euo pipefail
        if command -v haplan >/dev/null; then exit 0; fi
        if ! command -v swift >/dev/null; then
          echo "::error::This runner has no Swift to build haplan with. Set the action's \`release\` input, install haplan or Swift in an earlier step, or use \`runs-on: ubuntu-24.04\`."
          exit 1
        fi
        # An action is unpacked without its history, so the commit is identified by its content. The
        # binary loads the toolchain's libraries, so the toolchain is part of the key too.
        cd "$SOURCES"
        commit=$({ find Package.swift Sources -type f | sort | git hash-object --stdin-paths; swift --version 2>&1; } |
          git hash-object --stdin)
        echo "key=haplan-$RUNNER_OS-$RUNNER_ARCH-$commit" >>"$GITHUB_OUTPUT"
        echo "$RUNNER_TEMP/haplan-built" >>"$GITHUB_PATH"
    - name: Restore haplan
      id: cache
      if: steps.source.outputs.key != ''
      uses: actions/cache/restore@v5
      with:
        path: ${{ runner.temp }}/haplan-built
        key: ${{ steps.source.outputs.key }}
    - name: Build haplan
      if: steps.source.outputs.key != '' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      env:
        SOURCES: ${{ github.action_path }}
      run: |
        set -euo pipefail
        "$SOURCES/bin/haplan" --version
        mkdir -p "$RUNNER_TEMP/haplan-built"
        cp "$SOURCES/.build/haplan" "$RUNNER_TEMP/haplan-built"
    # Saving now keeps the binary even if the check fails.
    - name: Save haplan
      if: steps.source.outputs.key != '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v5
      with:
        path: ${{ runner.temp }}/haplan-built
        key: ${{ steps.source.outputs.key }}
    - name: Download haplan
      if: inputs.release != ''
      shell: bash
      env:
        RELEASE: ${{ inputs.release }}
        VERSION: ${{ inputs.version }}
      run: |
        set -euo pipefail
        case "$(uname -m)" in x86_64) machine=amd64 ;; *) machine=arm64 ;; esac
        name="haplan-$VERSION-$(uname -s | tr '[:upper:]' '[:lower:]')-$machine"
        cd "$RUNNER_TEMP"
        curl -fsSLO "$RELEASE/$name.tar.gz"
        curl -fsSLO "$RELEASE/checksums.txt"
        grep " $name.tar.gz\$" checksums.txt >"$name.sum"
        if command -v sha256sum >/dev/null; then
          sha256sum --check "$name.sum"
        else
          shasum -a 256 --check "$name.sum"
        fi
        tar xzf "$name.tar.gz"
        echo "$RUNNER_TEMP/$name" >>"$GITHUB_PATH"
    - name: haplan check
      id: check
      shell: bash
      env:
        PATHS: ${{ inputs.paths }}
        FAIL_ON: ${{ inputs.fail-on }}
        SARIF: ${{ inputs.sarif }}
        COMPARE: ${{ inputs.compare }}
      run: |
        set -euo pipefail
        # Reads all lines; read returns 1 at the end of its input.
        read -r -d '' -a paths <<<"$PATHS" || true
        arguments=(-o github)
        if [ -n "$FAIL_ON" ]; then arguments+=(--fail-on "$FAIL_ON"); fi
        # Outside a pull request, github.base_ref is empty, so there is no branch to compare with.
        if [ -z "${GITHUB_BASE_REF:-}" ] && [ "${COMPARE%%..*}" = origin/ ]; then
          echo "Skipping haplan diff, because this is not a pull request."
          COMPARE=""
        fi
        echo "compare=$COMPARE" >>"$GITHUB_OUTPUT"
        # With a comparison, the next step writes the summary.
        if [ -z "$COMPARE" ]; then arguments+=(--report "markdown=$GITHUB_STEP_SUMMARY"); fi
        all="$RUNNER_TEMP/haplan-all.sarif"
        rm -f "$all"
        if [ -n "$SARIF" ]; then arguments+=(--report "sarif=$all"); fi
        status=0
        haplan check "${arguments[@]}" -- "${paths[@]}" || status=$?
        # Code scanning would show suppressed findings as open alerts.
        if [ -e "$all" ]; then
          jq 'del(.runs[].results[] | select(.suppressions | length > 0))' "$all" >"$SARIF"
        fi
        exit "$status"
    - name: haplan diff
      if: always() && steps.check.outputs.compare != ''
      shell: bash
      env:
        PATHS: ${{ inputs.paths }}
        COMPARE: ${{ inputs.compare }}
      run: |
        set -euo pipefail
        # Reads all lines; read returns 1 at the end of its input.
        read -r -d '' -a paths <<<"$PATHS" || true
        haplan diff --rev "$COMPARE" -o markdown -- "${paths[@]}" | tee -a "$GITHUB_STEP_SUMMARY"
