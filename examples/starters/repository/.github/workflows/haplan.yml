# Checks the control plane on every change, and reports regressions in pull requests.
# haplan's GitHub Action is shorter: see docs/ci.md in haplan's repository.
name: haplan
on:
  pull_request:
  push:
    branches: [main, master]
permissions:
  actions: read
  contents: read
  security-events: write
jobs:
  haplan:
    runs-on: ubuntu-latest
    container: swift:6.3.1
    env:
      # haplan's Git URL and #COMMIT, or the URL of a directory with its release files.
      HAPLAN_RELEASE: ${{ vars.HAPLAN_RELEASE }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - name: Prepare the container
        run: |
          if ! command -v jq > /dev/null || ! command -v curl > /dev/null; then
            apt-get update -q && apt-get install -y -q curl jq
          fi
          git config --global --add safe.directory "$PWD"
      - uses: actions/cache/restore@v5
        id: cache
        with:
          path: ${{ runner.temp }}/haplan
          key: haplan-swift:6.3.1-${{ runner.arch }}-${{ env.HAPLAN_RELEASE }}
      - name: Install haplan
        id: install
        run: |
          cd "$RUNNER_TEMP"
          mkdir -p haplan
          if [ -z "${HAPLAN_RELEASE:-}" ]; then
            echo "Set the repository variable HAPLAN_RELEASE (Settings > Secrets and variables > Actions)" >&2
            echo "to haplan's Git URL (URL.git#COMMIT), or the URL of a directory with its release files." >&2
            exit 2
          fi
          case "$HAPLAN_RELEASE" in
            *.git | *#*)
              bin="$RUNNER_TEMP/haplan/$(echo "$HAPLAN_RELEASE swift:6.3.1 $(uname -m)" | sha256sum | cut -c-16)"
              if [ ! -x "$bin/haplan" ]; then
                git clone -q "${HAPLAN_RELEASE%#*}" source
                case "$HAPLAN_RELEASE" in *#*) git -C source checkout -q "${HAPLAN_RELEASE##*#}" ;; esac
                source/bin/haplan --version
                rm -rf "$RUNNER_TEMP/haplan"
                mkdir -p "$bin"
                cp source/.build/haplan "$bin"
              fi
              # A fresh image lacks the library that a cached binary needs.
              "$bin/haplan" --version || { apt-get update -q && apt-get install -y -q libyaml-0-2; }
              ;;
            *)
              case "$(uname -m)" in x86_64) arch=amd64 ;; *) arch=arm64 ;; esac
              name="haplan-0.1.0-linux-$arch"
              curl -fsSLO "${HAPLAN_RELEASE%/}/$name.tar.gz"
              curl -fsSLO "${HAPLAN_RELEASE%/}/checksums.txt"
              grep " $name.tar.gz\$" checksums.txt | sha256sum --check
              tar xzf "$name.tar.gz"
              bin="$PWD/$name"
              ;;
          esac
          echo "$bin" >> "$GITHUB_PATH"
      # Saving now keeps the binary even if the check fails.
      - uses: actions/cache/save@v5
        if: steps.cache.outputs.cache-hit != 'true'
        with:
          path: ${{ runner.temp }}/haplan
          key: haplan-swift:6.3.1-${{ runner.arch }}-${{ env.HAPLAN_RELEASE }}
      - name: Check
        run: |
          # For a pull request, the next step writes the summary.
          summary=$GITHUB_STEP_SUMMARY
          if [ -n "${GITHUB_BASE_REF:-}" ]; then summary="$RUNNER_TEMP/haplan-check.md"; fi
          haplan check -o github --report sarif="$RUNNER_TEMP/all.sarif" \
            --report markdown="$summary" . || status=$?
          # Code scanning would show suppressed findings as open alerts.
          if [ -e "$RUNNER_TEMP/all.sarif" ]; then
            jq 'del(.runs[].results[] | select(.suppressions | length > 0))' \
              "$RUNNER_TEMP/all.sarif" > haplan.sarif
          fi
          exit "${status:-0}"
      - name: Compare
        if: always() && steps.install.outcome == 'success' && github.event_name == 'pull_request'
        run: |
          haplan diff --rev "origin/${GITHUB_BASE_REF}...HEAD" -o markdown \
            > "$RUNNER_TEMP/haplan-diff.md" || status=$?
          tee -a "$GITHUB_STEP_SUMMARY" < "$RUNNER_TEMP/haplan-diff.md"
          exit "${status:-0}"
      - uses: github/codeql-action/upload-sarif@v4
        if: always() && hashFiles('haplan.sarif') != ''
        # The upload fails in repositories that do not have code scanning.
        continue-on-error: true
        with:
          sarif_file: haplan.sarif
