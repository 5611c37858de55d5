public import Syntax

/// The nodes on which a DaemonSet or an installer runs a VIP holder.
public struct NodeSelection: Sendable {
  /// One condition on an object's labels, as in `matchExpressions`.
  public struct Requirement: Sendable {
    public let key: String
    /// `In`, `NotIn`, `Exists` or `DoesNotExist`. Any other operator has an unknown result.
    public let operation: String
    public let values: [String]

    public init(key: String, operation: String, values: [String] = []) {
      self.key = key
      self.operation = operation
      self.values = values
    }

    /// Whether the key is one of the labels that mark a control-plane node.
    var isAboutRole: Bool {
      ["control-plane", "master", "controlplane"].contains {
        key == "node-role.kubernetes.io/\($0)"
      }
    }

    /// Returns the result for a node, or `nil` if it depends on labels that are unknown.
    func matches(_ labels: [String: String]?, isControlPlane: Bool) -> Bool? {
      // Even a cluster with Windows nodes has Linux nodes for its own components.
      if labels == nil, key == "kubernetes.io/os", operation == "In", values.contains("linux") {
        return true
      }
      guard labels != nil || isAboutRole else { return nil }
      // Without the labels, the role label is assumed to have the value that the selector expects.
      let exists = labels.map { $0[key] != nil } ?? isControlPlane
      let isIn = labels.map { $0[key].map(values.contains) ?? false } ?? isControlPlane
      return matches(exists: exists, isIn: isIn)
    }

    /// Applies the operator, given whether the label exists and whether its value is in `values`.
    func matches(exists: Bool, isIn: Bool) -> Bool? {
      switch operation {
      case "In": isIn
      case "NotIn": !isIn
      case "Exists": exists
      case "DoesNotExist": !exists
      default: nil
      }
    }
  }

  /// The alternatives. A node is selected if it meets all requirements of one of them.
  public let terms: [[Requirement]]
  /// The selector, or the place where it is missing.
  public let span: Span

  public init(terms: [[Requirement]], span: Span) {
    self.terms = terms
    self.span = span
  }

  /// Returns the selection of all control-plane nodes.
  public static func controlPlane(at span: Span) -> NodeSelection {
    let role = Requirement(key: "node-role.kubernetes.io/control-plane", operation: "Exists")
    let legacyRole = Requirement(key: "node-role.kubernetes.io/master", operation: "Exists")
    return NodeSelection(terms: [[role], [legacyRole]], span: span)
  }

  /// Returns whether a node is selected, or `nil` if that depends on labels that are unknown.
  public func selects(_ labels: [String: String]?, isControlPlane: Bool) -> Bool? {
    let termResults = terms.map { requirements in
      requirements.map { $0.matches(labels, isControlPlane: isControlPlane) }.allTrue
    }
    return termResults.anyTrue
  }
}

extension StatedFacts {
  /// Returns the workers that a selection is known to include, sorted by name.
  public func workers(selectedBy selection: NodeSelection) -> [String] {
    workerNames.filter { selection.selects(nodeLabels[$0], isControlPlane: false) == true }
      .sorted(by: ByteSearch.isOrdered)
  }
}
