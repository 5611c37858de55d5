name: haplan
description: Check which failures a Kubernetes control plane survives, and catch regressions
inputs:
  paths:
    description: Files and directories to check, separated by spaces or line breaks.
    default: .
  release:
    description: >-
      URL of a directory with the artifacts from bin/release. If empty, the action uses an installed
      haplan, or builds one from its own source, which requires Swift on the runner.
    default: ""
  version:
    description: Version to download from the release URL.
    default: "0.1.0"
  fail-on:
    description: Lowest severity that fails the step (error, warning, note or never).
    default: error
  sarif:
    description: Path of a SARIF report to write, for github/codeql-action/upload-sarif. It omits suppressed findings.
    default: ""
  compare:
    description: >-
      Git revision or range to check for regressions, such as origin/main...HEAD. Requires
      `fetch-depth: 0` in actions/checkout.
    default: ""
runs:
  using: composite
  steps:
    - name: Install haplan
      shell: bash
      env:
        RELEASE: ${{ inputs.release }}
        VERSION: ${{ inputs.version }}
        SOURCES: ${{ github.action_path }}
      run: |
        set -euo pipefail
        if [ -z "$RELEASE" ]; then
          if ! command -v haplan >/dev/null; then
            "$SOURCES/bin/build"
            echo "$SOURCES/.build/bin" >>"$GITHUB_PATH"
          fi
          exit 0
        fi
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
        arguments=(-o github --fail-on "$FAIL_ON")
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
      if: always() && inputs.compare != ''
      shell: bash
      env:
        PATHS: ${{ inputs.paths }}
        COMPARE: ${{ inputs.compare }}
      run: |
        set -euo pipefail
        # Reads all lines; read returns 1 at the end of its input.
        read -r -d '' -a paths <<<"$PATHS" || true
        status=0
        haplan diff --rev "$COMPARE" -o markdown -- "${paths[@]}" >"$RUNNER_TEMP/haplan-diff.md" ||
          status=$?
        cat "$RUNNER_TEMP/haplan-diff.md" >>"$GITHUB_STEP_SUMMARY"
        exit "$status"
