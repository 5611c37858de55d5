extension System {
  /// The variables by which Git tells a hook which repository it runs in.
  private static let repositoryVariables = [
    "GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_PREFIX",
    "GIT_OBJECT_DIRECTORY", "GIT_ALTERNATE_OBJECT_DIRECTORIES",
  ]

  /// Runs git in the repository that holds a directory. The environment only selects that of the current directory.
  package static func git(_ words: [String], in directory: String, input: [UInt8] = [])
    throws(Failure) -> ProcessResult
  {
    let prefix = directory == "." ? [] : ["env"] + repositoryVariables.flatMap { ["-u", $0] }
    return try run(
      [prefix + ["git", "-c", "core.fsmonitor=false", "-C", directory] + words], input: input)[0]
      .get()
  }
}
