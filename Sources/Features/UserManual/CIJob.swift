internal import CheckPipeline
internal import Syntax

/// The CI jobs that `init --ci` writes. Both install haplan with the same shell commands.
struct CIJob {
  /// The default for `HAPLAN_RELEASE`; without it, the user must set that variable.
  let source: JobSource?

  /// The image with the Swift version that haplan is tested with.
  static let swiftImage = "swift:6.3.1"

  /// Whether the job can build haplan, and so needs Swift and a cache.
  private var canBuild: Bool { if case .release = source { false } else { true } }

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
    "haplan's Git URL (URL.git#COMMIT), or the URL of a directory with its release files"
  }

  /// The commands that unpack a verified release, and set `$bin` to its directory.
  private static var download: String {
    """
    case "$(uname -m)" in x86_64) arch=amd64 ;; *) arch=arm64 ;; esac
    name="haplan-\(HaplanVersion.text)-linux-$arch"
    curl -fsSLO "${HAPLAN_RELEASE%/}/$name.tar.gz"
    curl -fsSLO "${HAPLAN_RELEASE%/}/checksums.txt"
    grep " $name.tar.gz\\$" checksums.txt | sha256sum --check
    tar xzf "$name.tar.gz"
    bin="$PWD/$name"
    """
  }

  /// Returns the commands that build haplan unless the cache has it, and set `$bin` to its directory.
  private static func build(cache: String) -> String {
    """
    bin="\(cache)/$(echo "$HAPLAN_RELEASE \(swiftImage) $(uname -m)" | sha256sum | cut -c-16)"
    if [ ! -x "$bin/haplan" ]; then
      git clone -q "${HAPLAN_RELEASE%#*}" source
      case "$HAPLAN_RELEASE" in *#*) git -C source checkout -q "${HAPLAN_RELEASE##*#}" ;; esac
      source/bin/haplan --version
      rm -rf "\(cache)"
      mkdir -p "$bin"
      cp source/.build/haplan "$bin"
    fi
    # A fresh image lacks the library that a cached binary needs.
    "$bin/haplan" --version || { apt-get update -q && apt-get install -y -q libyaml-0-2; }
    """
  }

  /// Returns the commands that install haplan from the variable's URL, and set `$bin` to its directory.
  private func install(setting: String, cache: String, indent: Int) -> String {
    let eitherKind = """
      case "$HAPLAN_RELEASE" in
        *.git | *#*)
          \(Self.indented(Self.build(cache: cache), by: 4))
          ;;
        *)
          \(Self.indented(Self.download, by: 4))
          ;;
      esac
      """
    let commands = """
      if [ -z "${HAPLAN_RELEASE:-}" ]; then
        echo "Set \(setting)" >&2
        echo "to \(Self.value)." >&2
        exit 2
      fi
      \(canBuild ? eitherKind : Self.download)
      """
    return Self.indented(commands, by: indent)
  }

  /// Indents every line but the first.
  private static func indented(_ text: String, by width: Int) -> String {
    text.replacing("\n", with: "\n" + String(repeating: " ", count: width))
  }

  /// Returns YAML that only a job which can build haplan needs, to follow the end of a line.
  private func ifBuilding(_ yaml: String, indent: Int) -> String {
    canBuild ? Self.indented("\n" + yaml, by: indent) : ""
  }

  private var variableComment: String {
    canBuild
      ? "haplan's Git URL and #COMMIT, or the URL of a directory with its release files."
      : "The URL of the directory with the release files."
  }

  /// The steps that prepare the Swift image, and restore the cached binary.
  private static let gitHubPreparation = """
    - name: Prepare the container
      run: |
        if ! command -v jq > /dev/null || ! command -v curl > /dev/null; then
          apt-get update -q && apt-get install -y -q curl jq
        fi
        git config --global --add safe.directory "$PWD"
    - uses: actions/cache/restore@v5
      id: cache
      \(indented(gitHubCache, by: 2))
    """

  private static let gitHubCache = """
    with:
      path: ${{ runner.temp }}/haplan
      key: haplan-\(swiftImage)-${{ runner.arch }}-${{ env.HAPLAN_RELEASE }}
    """

  private static let gitHubSave = """
    # Saving now keeps the binary even if the check fails.
    - uses: actions/cache/save@v5
      if: steps.cache.outputs.cache-hit != 'true'
      \(indented(gitHubCache, by: 2))
    """

  /// The GitHub Actions workflow.
  var gitHub: String {
    """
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
        runs-on: ubuntu-latest\(ifBuilding("container: \(Self.swiftImage)", indent: 4))
        env:
          # \(variableComment)
          HAPLAN_RELEASE: ${{ vars.HAPLAN_RELEASE\(source.map { " || '\($0.address)'" } ?? "") }}
        steps:
          - uses: actions/checkout@v5
            with:
              fetch-depth: 0\(ifBuilding(Self.gitHubPreparation, indent: 6))
          - name: Install haplan
            id: install
            run: |
              cd "$RUNNER_TEMP"\(ifBuilding("mkdir -p haplan", indent: 10))
              \(install(setting: Self.gitHubSetting, cache: "$RUNNER_TEMP/haplan", indent: 10))
              echo "$bin" >> "$GITHUB_PATH"\(ifBuilding(Self.gitHubSave, indent: 6))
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
        image: \(canBuild ? Self.swiftImage : "debian:stable-slim")\(ifBuilding("cache: {key: haplan, paths: [.build/haplan-ci/], when: always}", indent: 2))
        # If your other jobs run in merge request pipelines, uncomment the next line, or this job
        # cannot block a merge. Otherwise leave it, or those pipelines would skip your other jobs.
        # \(Self.gitLabRules)
        variables:
          # \(variableComment)
          # A CI/CD variable overrides it.
          HAPLAN_RELEASE: "\(source?.address ?? "")"
          GIT_DEPTH: "0"
        before_script:
          - |
            if ! command -v curl > /dev/null || ! command -v git > /dev/null; then
              apt-get update -q
              apt-get install -y -q --no-install-recommends ca-certificates curl git
            fi
          - |
            cd "$(mktemp -d)"
            \(install(setting: Self.gitLabSetting, cache: "$CI_PROJECT_DIR/.build/haplan-ci", indent: 6))
            export PATH="$bin:$PATH"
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
