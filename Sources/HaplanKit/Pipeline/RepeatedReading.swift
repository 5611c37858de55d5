internal import Discovery
internal import Syntax

/// Reads the same inputs repeatedly, as `can-drain` and `status` do while they wait.
package struct RepeatedReading {
  /// The last contents of each input. A pipe can be read only once.
  private var texts: [String: [UInt8]] = [:]

  package init() {}

  /// Queries the running clusters, runs the commands and reads the files again, and reuses the inputs that came from pipes.
  package mutating func read(_ options: Options) -> Reading {
    let list = Reading.gather(options)
    let drained = Set(list.files.filter(\.bytes.isEmpty).map(\.path))
    for input in list.inputs where input.freshness == .piped && !input.file.bytes.isEmpty {
      texts[input.file.path] = input.file.bytes
    }
    return Reading.read(list.with(texts.filter { drained.contains($0.key) }), options: options)
  }
}
