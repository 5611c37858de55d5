internal import CheckPipeline
internal import Syntax

/// The CI jobs that `init --ci` writes. Both install haplan with the same shell commands.
struct CIJob {
  /// The default for `HAPLAN_RELEASE`; without it, the user must set that variable.
  let release: ReleaseAddress?

  /// The name and location of the setting on GitHub.
  static let gitHubSetting =
    "the repository variable HAPLAN_RELEASE (Settings > Secrets and variables > Actions)"
  /// The name and location of the setting on GitLab.
  static let gitLabSetting = "the CI/CD variable HAPLAN_RELEASE (Settings > CI/CD > Variables)"
  /// The line that adds the GitLab job to merge request pipelines.
  static let gitLabRules =
    "rules: [{if: $CI_MERGE_REQUEST_IID}, {if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH}]"
  /// The value that the variable needs.
  static var value: String {
    "the URL of the directory with haplan-\(HaplanVersion.text)-linux-amd64.tar.gz and checksums.txt"
  }

  /// Returns the commands that unpack a verified release into `$name` in the current directory.
  private func install(setting: String, indent: Int) -> String {
    """
    if [ -z "${HAPLAN_RELEASE:-}" ]; then
      echo "Set \(setting)" >&2
      echo "to \(Self.value)." >&2
      exit 2
    fi
    case "$(uname -m)" in x86_64) arch=amd64 ;; *) arch=arm64 ;; esac
    name="haplan-\(HaplanVersion.text)-linux-$arch"
    curl -fsSLO "${HAPLAN_RELEASE%/}/$name.tar.gz"
    curl -fsSLO "${HAPLAN_RELEASE%/}/checksums.txt"
    grep " $name.tar.gz\\$" checksums.txt | sha256sum --check
    tar xzf "$name.tar.gz"
    """.split(separator: "\n").joined(separator: "\n" + String(repeating: " ", count: indent))
  }

  /// The GitHub Actions workflow.
  var gitHub: String {
    """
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
          HAPLAN_RELEASE: ${{ vars.HAPLAN_RELEASE\(release.map { " || '\($0.url)'" } ?? "") }}
        steps:
          - uses: actions/checkout@v5
            with:
              fetch-depth: 0
          - name: Install haplan
            id: install
            run: |
              cd "$RUNNER_TEMP"
              \(install(setting: Self.gitHubSetting, indent: 10))
              echo "$PWD/$name" >> "$GITHUB_PATH"
          - name: Check
            run: |
              # For a pull request, the next step writes the summary.
              summary=$GITHUB_STEP_SUMMARY
              if [ -n "${GITHUB_BASE_REF:-}" ]; then summary="$RUNNER_TEMP/haplan-check.md"; fi
              haplan check -o github --report sarif="$RUNNER_TEMP/all.sarif" \\
                --report markdown="$summary" . || status=$?
              # Code scanning would show suppressed findings as open alerts.
              if [ -e "$RUNNER_TEMP/all.sarif" ]; then
                jq 'del(.runs[].results[] | select(.suppressions | length > 0))' \\
                  "$RUNNER_TEMP/all.sarif" > haplan.sarif
              fi
              exit "${status:-0}"
          - name: Compare
            if: always() && steps.install.outcome == 'success' && github.event_name == 'pull_request'
            run: |
              haplan diff --rev "origin/${GITHUB_BASE_REF}...HEAD" -o markdown \\
                > "$RUNNER_TEMP/haplan-diff.md" || status=$?
              tee -a "$GITHUB_STEP_SUMMARY" < "$RUNNER_TEMP/haplan-diff.md"
              exit "${status:-0}"
          - uses: github/codeql-action/upload-sarif@v4
            if: always() && hashFiles('haplan.sarif') != ''
            # The upload fails in repositories that do not have code scanning.
            continue-on-error: true
            with:
              sarif_file: haplan.sarif

    """
  }

  /// Returns a stage that an existing pipeline has, because GitLab rejects a job with any other. A
  /// pipeline without `stages` has `test`.
  private static func stage(in pipeline: [DataNode]) -> String {
    let list = pipeline.firstResult { $0["stages"] }
    let stages = (list?.items.map(\.text) ?? []).filter { !$0.isEmpty && !$0.hasPrefix(".") }
    return ["test", "lint", "validate", "check"].first(where: stages.contains) ?? stages.first
      ?? "test"
  }

  /// Returns the GitLab CI job to add to a pipeline, which may be empty. It must not create a merge
  /// request pipeline of its own, because GitLab would then ignore the tests in the branch pipeline.
  func gitLab(for text: [UInt8]) -> String {
    let file = SourceFile(id: FileID(0), path: "", bytes: text)
    let pipeline = YAMLParser.parse(file).documents.map(\.root)
    return """
      # Checks the control plane on every change, and reports findings in merge requests.
      haplan:
        # This must be one of the pipeline's stages.
        stage: \(YAMLText.scalar(Self.stage(in: pipeline)))
        image: debian:stable-slim
        # If your other jobs run in merge request pipelines, uncomment the next line, or this job
        # cannot block a merge. Otherwise leave it, or those pipelines would skip your other jobs.
        # \(Self.gitLabRules)
        variables:
          # The URL of the directory with the release files. A CI/CD variable overrides it.
          HAPLAN_RELEASE: "\(release?.url ?? "")"
          GIT_DEPTH: "0"
        before_script:
          - |
            if ! command -v curl > /dev/null || ! command -v git > /dev/null; then
              apt-get update -q
              apt-get install -y -q --no-install-recommends ca-certificates curl git
            fi
          - |
            cd "$(mktemp -d)"
            \(install(setting: Self.gitLabSetting, indent: 6))
            export PATH="$PWD/$name:$PATH"
            cd "$CI_PROJECT_DIR"
        script:
          - haplan check --report gitlab=gl-code-quality-report.json --report junit=haplan.xml .
          - |
            if [ -n "${CI_MERGE_REQUEST_DIFF_BASE_SHA:-}" ]; then
              # In a merged results pipeline, HEAD includes the target branch's newer commits.
              haplan diff --rev "${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}..HEAD"
            elif [ "${CI_COMMIT_BRANCH:-$CI_DEFAULT_BRANCH}" != "$CI_DEFAULT_BRANCH" ]; then
              haplan diff --rev "origin/$CI_DEFAULT_BRANCH...HEAD"
            fi
        # Your pipeline's default may need tools that this image lacks.
        after_script: []
        artifacts:
          when: always
          reports:
            codequality: gl-code-quality-report.json
            junit: haplan.xml

      """
  }
}
