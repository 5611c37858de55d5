# Checks the control plane on every change, and reports regressions in pull requests.
# haplan's GitHub Action is shorter, and needs no release files: see docs/ci.md in haplan's repository.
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
    env:
      # The URL of the directory with the release files.
      HAPLAN_RELEASE: ${{ vars.HAPLAN_RELEASE }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - name: Install haplan
        id: install
        run: |
          cd "$RUNNER_TEMP"
          if [ -z "${HAPLAN_RELEASE:-}" ]; then
            echo "Set the repository variable HAPLAN_RELEASE (Settings > Secrets and variables > Actions)" >&2
            echo "to the URL of the directory with haplan-0.1.0-linux-amd64.tar.gz and checksums.txt." >&2
            exit 2
          fi
          case "$(uname -m)" in x86_64) arch=amd64 ;; *) arch=arm64 ;; esac
          name="haplan-0.1.0-linux-$arch"
          curl -fsSLO "${HAPLAN_RELEASE%/}/$name.tar.gz"
          curl -fsSLO "${HAPLAN_RELEASE%/}/checksums.txt"
          grep " $name.tar.gz\$" checksums.txt | sha256sum --check
          tar xzf "$name.tar.gz"
          echo "$PWD/$name" >> "$GITHUB_PATH"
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
