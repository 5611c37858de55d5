public import ClusterModel

@testable import FaultTolerance

/// Lets tests write elements as string literals, such as `zone` and `node:m1`.
extension FailureClass: ExpressibleByStringLiteral {
  public init(stringLiteral name: String) { self.init(name) }
}

extension Element: ExpressibleByStringLiteral {
  package init(stringLiteral label: String) {
    let parts = label.split(separator: ":", maxSplits: 1).map { String($0) }
    self.init(FailureClass(parts[0]), parts[1])
  }
}
