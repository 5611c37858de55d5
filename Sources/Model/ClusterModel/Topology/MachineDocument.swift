public import Syntax

/// A spec, a description or an inventory: a document in which haplan can add, move and remove machines.
public struct MachineDocument: Hashable, Sendable {
  /// For a spec or a description, its whole text, which may be only part of the file.
  public let anchor: Span
  /// Whether the document is a spec or a description, rather than an inventory.
  public let isSpec: Bool

  /// Returns `nil` for any other format.
  public init?(format: FormatName, anchor: Span) {
    guard format == .haplan || format == .ansibleInventory else { return nil }
    self.anchor = anchor
    isSpec = format == .haplan
  }

  /// Returns whether a fact is in the document's file. An alias may take it from outside `anchor`.
  public func states(_ fact: Span?) -> Bool { fact?.file == anchor.file }
}

extension Cluster {
  /// Returns the spec or description that states a fact; `nil` if another kind of file does.
  public func spec(stating fact: Span?) -> MachineDocument? {
    stated.machineDocuments.first { $0.isSpec && $0.states(fact) }
  }

  /// The documents that state the nodes, the etcd members or the load balancers, in that order. Other
  /// files, such as a proxy's config, do not change the answer.
  public var documentsStatingMachines: [MachineDocument] {
    let facts =
      [controlPlaneStatedAt ?? anchor, etcd.statedAt, stated.balancersStatedAt]
      + nodes.map(\.span)
    return facts.flatMap { fact in stated.machineDocuments.filter { $0.states(fact) } }.uniqued
  }
}
