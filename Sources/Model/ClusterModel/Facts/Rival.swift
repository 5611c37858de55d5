public import Syntax

/// An inventory group or a file that could be the control plane instead of the one in use, and that would give it
/// another number of nodes.
public struct Rival: Hashable, Sendable {
  /// The group or the file.
  public enum Source: Hashable, Sendable {
    case group(String, hosts: [String])
    /// A scan uses the file once `config` excludes `pattern`, which matches the file in use.
    case file(path: String, pattern: String, config: String)
  }

  public let source: Source
  public let nodeCount: Int
  public let span: Span

  public init(_ source: Source, nodeCount: Int, at span: Span) {
    self.source = source
    self.nodeCount = nodeCount
    self.span = span
  }

  /// The rival and its size, such as `group masters_ha (3 nodes)`.
  public var text: String {
    let size = Words.counted(nodeCount, "node")
    return switch source {
    case .group(let name, _): "group \(Visible.text(name)) (\(size))"
    case .file(let path, _, _): "the one in \(Visible.text(path)) (\(size))"
    }
  }
}
