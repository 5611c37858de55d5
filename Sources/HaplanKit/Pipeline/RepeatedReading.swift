internal import ClusterAssembly
internal import ClusterModel
internal import Discovery
internal import Syntax

/// Reads the same inputs repeatedly, as `can-drain` and `status` do while they wait.
package struct RepeatedReading {
  /// The last contents of each input. A pipe can be read only once.
  private var texts: [String: [UInt8]] = [:]
  private var last = InputList()
  /// The contents of the files and pipes at the previous attempt.
  private var outdated: [String: [UInt8]] = [:]

  package init() {}

  /// Queries the running clusters, runs the commands and reads the files again, and reuses the inputs that came from pipes.
  package mutating func read(_ options: Options) -> Reading {
    let list = Reading.gather(options)
    let drained = Set(list.files.filter(\.bytes.isEmpty).map(\.path))
    for input in list.inputs where input.freshness == .piped && !input.file.bytes.isEmpty {
      texts[input.file.path] = input.file.bytes
    }
    last = list.with(texts.filter { drained.contains($0.key) })
    return Reading.read(last, options: options)
  }

  /// Records that time has passed since the last reading, so that its files and pipes confirm nothing
  /// until their contents change.
  package mutating func startAttempt() {
    for input in last.inputs where input.freshness != .queried {
      outdated[input.file.path] = input.file.bytes
    }
  }

  /// Returns the last reading without the outdated inputs that show a component to be up, and their
  /// paths; `nil` if there are none.
  func withoutOutdatedEvidence(_ reading: Reading, _ options: Options) -> (Reading, [String])? {
    let paths = reading.inputs.filter { input in
      outdated[input.file.path] == input.file.bytes
        && input.documents.map(\.part.stated).contains {
          !$0.respondingEndpoints.isEmpty || !$0.presence.sightings.isEmpty || !$0.serving.isEmpty
            || !$0.presence.leases.isEmpty
        }
    }.map(\.file.path)
    guard !paths.isEmpty else { return nil }
    var list = last
    list.inputs = last.inputs.filter { !paths.contains($0.file.path) }.enumerated().map {
      let (file, id) = ($1.file, FileID(UInt32($0)))
      return InputList.Input(
        file: SourceFile(id: id, path: file.path, bytes: file.bytes), origin: $1.origin,
        copy: $1.copy, configuration: $1.configuration, freshness: $1.freshness)
    }
    return (Reading.read(list, options: options), paths)
  }
}
