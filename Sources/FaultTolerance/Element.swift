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
  package static func precedes(_ left: String, _ right: String) -> Bool {
    ByteSearch.isOrdered(left, right)
  }
}

extension Cluster {
  /// Returns the plain name of a load balancer or of its dedicated machine; `nil` if that is the element's own.
  package func title(of element: Element) -> String? {
    let balancer = balancers.first {
      $0.name == element.name
        && (element.failureClass == .loadBalancer
          || element.failureClass == .machine && $0.node == nil)
    }
    return balancer.map(title(of:)).flatMap { $0 == element.name ? nil : $0 }
  }
}
