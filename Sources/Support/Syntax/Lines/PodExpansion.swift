/// Expands `$(NAME)` in a container's command as the kubelet does, with `$$` as an escaped dollar
/// sign (k8s.io/kubernetes third_party/forked/golang/expansion).
public struct PodExpansion: Sendable {
  /// The values that are known before the pod starts.
  public let values: [String: MappedText]
  /// The variables whose values are known only at run time.
  private let others: Set<String>
  /// The maximum distance to search for the closing `)`.
  private static let maxNameLength = 1000

  /// - Parameter others: The names of the variables that are set when the pod starts.
  public init(values: [String: MappedText], others: Set<String>) {
    self.values = values
    self.others = others
  }

  /// Returns the word as the program receives it. Unknown variables keep their source form.
  public func expand(_ word: Word) -> Word {
    let text = word.text
    guard text.bytes.contains(UInt8(ascii: "$")) else { return word }
    var result = word
    result.text = MappedText(anchor: text.anchor)
    var budget = expansionLimit
    var offset = 0
    while let byte = text.byte(offset) {
      if text.has("$(", at: offset),
        let end = text.bytes[offset...].prefix(Self.maxNameLength).firstIndex(of: UInt8(ascii: ")"))
      {
        let name = text.string(offset + 2..<end)
        // The kubelet leaves a reference to an undefined variable unchanged.
        if values[name] != nil || others.contains(name) {
          result.append(values[name], of: name, for: text.slice(offset..<end + 1), &budget)
          offset = end + 1
          continue
        }
      }
      if text.has("$$", at: offset) { offset += 1 }
      result.text.append(byte, text.places[offset])
      offset += 1
    }
    return result
  }
}
