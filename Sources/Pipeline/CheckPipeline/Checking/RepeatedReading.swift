internal import ClusterAssembly
internal import ClusterModel
internal import InputLoading
internal import Syntax

/// Reads the same inputs repeatedly, as `can-drain` and `status` do while they wait.
package struct RepeatedReading {
  /// The last contents of each pipe, by path. A pipe can be read only once.
  private var pipedContents: [String: [UInt8]] = [:]
  private var lastList = InputList()
  /// The contents of the files and pipes at the previous attempt.
  private var outdatedContents: [String: [UInt8]] = [:]

  package init() {}

  /// Queries the running clusters, runs the commands and reads the files again, and reuses the inputs that came from pipes.
  package mutating func read(_ options: Options) -> Reading {
    let list = Reading.gather(options)
    for input in list.inputs where input.freshness == .piped && !input.file.bytes.isEmpty {
      pipedContents[input.file.path] = input.file.bytes
    }

    // A pipe that an earlier call has drained is empty now, so its saved contents are used instead.
    let emptyPaths = Set(list.files.filter(\.bytes.isEmpty).map(\.path))
    let drainedContents = pipedContents.filter { path, _ in emptyPaths.contains(path) }
    lastList = list.with(drainedContents)
    return Reading.read(lastList, options: options)
  }

  /// Records that time has passed since the last reading, so that its files and pipes confirm nothing
  /// until their contents change.
  package mutating func startAttempt() {
    // A queried input is fetched anew for each reading, so it is current even if it has not changed.
    for input in lastList.inputs where input.freshness != .queried {
      outdatedContents[input.file.path] = input.file.bytes
    }
  }

  /// Returns the last reading without the outdated inputs that show a component to be up, and their
  /// paths; `nil` if there are none.
  func withoutOutdatedEvidence(_ reading: Reading, _ options: Options) -> (Reading, [String])? {
    let outdatedPaths = reading.inputs.filter(isOutdatedEvidence).map(\.file.path)
    guard !outdatedPaths.isEmpty else { return nil }

    // A file's ID is its index in the list, so the remaining inputs need new IDs.
    let remainingInputs = lastList.inputs.filter { !outdatedPaths.contains($0.file.path) }
    var list = lastList
    list.inputs = remainingInputs.enumerated().map { index, input in
      let id = FileID(UInt32(index))
      let file = SourceFile(id: id, path: input.file.path, bytes: input.file.bytes)
      return InputList.Input(
        file: file, origin: input.origin, copy: input.copy, configuration: input.configuration,
        freshness: input.freshness)
    }
    return (Reading.read(list, options: options), outdatedPaths)
  }

  /// Returns whether an input shows a component to be up, but has not changed since the previous attempt.
  private func isOutdatedEvidence(_ input: FileReading) -> Bool {
    guard outdatedContents[input.file.path] == input.file.bytes else { return false }

    return input.documents.contains { document in
      let stated = document.part.stated
      return !stated.respondingEndpoints.isEmpty || !stated.presence.sightings.isEmpty
        || !stated.serving.isEmpty || !stated.presence.leases.isEmpty
    }
  }
}
