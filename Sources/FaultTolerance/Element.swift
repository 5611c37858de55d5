package import ClusterModel
internal import Syntax

/// A machine, component, failure domain or dependency that can fail.
package struct Element: Hashable, Sendable {
  package let failureClass: FailureClass
  package let name: String

  package init(_ failureClass: FailureClass, _ name: String) {
    self.failureClass = failureClass
    self.name = name
  }

  /// The name used in reports, such as `node:m1`.
  package var label: String { "\(failureClass.name):\(name)" }

  /// Compares names by Unicode scalar, so that `node-10` precedes `node-2`.
  static func precedes(_ left: String, _ right: String) -> Bool {
    ByteSearch.isOrdered(left, right)
  }
}
