package import ClusterModel
package import Syntax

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
  /// Returns the display name of a load balancer or of its dedicated machine. The result is `nil` for any
  /// other element, and if it would just repeat the element's name.
  package func title(of element: Element) -> String? {
    let balancer = balancers.first { balancer in
      guard balancer.name == element.name else { return false }
      let isDedicatedMachine = element.failureClass == .machine && balancer.node == nil
      return element.failureClass == .loadBalancer || isDedicatedMachine
    }
    guard let balancer else { return nil }

    let displayName = title(of: balancer)
    return displayName == element.name ? nil : displayName
  }

  /// Returns a phrase for simultaneous failures, such as `zone a plus cp1`. If the input has only a
  /// node count, the generated names would mean nothing to the user, so the phrase counts those
  /// nodes: `zone a plus 2 control-plane nodes`.
  package func loss(of elements: [Element]) -> String {
    func isMachine(_ element: Element) -> Bool { [.node, .machine].contains(element.failureClass) }
    func name(of element: Element) -> String {
      if let title = title(of: element) { return title }
      if isMachine(element) { return element.name }
      return Words.named(Words.noun(of: element.failureClass), [element.name])
    }

    let unnamed = elements.filter { element in
      isMachine(element)
        && nodes.contains { $0.isUnnamed && $0.isControlPlane && $0.name == element.name }
    }
    var phrases = elements.filter { !unnamed.contains($0) }.map(name(of:))
    if !unnamed.isEmpty { phrases.append(Words.counted(unnamed.count, "control-plane node")) }
    return phrases.joined(separator: " plus ")
  }
}

extension Words {
  /// Returns alternative names after their noun, unless they start with it: `zone a or b`, but `zone-a`.
  package static func named(_ noun: String, _ names: [String]) -> String {
    let isRepeated = names.first?.inLowercase.hasPrefix(noun.inLowercase) == true
    return (isRepeated ? "" : noun + " ") + listed(names, "or")
  }
}

extension FailureClass {
  /// The components of which one replica is enough.
  package static let replicated: [FailureClass] = [
    .apiServer, .controllerManager, .scheduler, .loadBalancer,
  ]
}
