internal import FormatSupport
internal import Syntax

/// A machine pool of Rancher, whether YAML or Terraform defines it.
struct RancherPool {
  /// A role, with its key in YAML.
  enum Role: String, CaseIterable {
    case controlPlane = "controlPlaneRole"
    case etcd = "etcdRole"
    case worker = "workerRole"
  }

  fileprivate let name: String
  /// The number of machines, or `nil` if it is unknown.
  fileprivate let quantity: Located<Int>?
  fileprivate let roles: [Role]

  /// `quantity` is `nil` if the pool omits it, in which case Rancher creates one machine.
  init(name: String, quantity: Located<Int>??, at span: Span, hasRole: (Role) -> Bool) {
    self.name = name
    self.quantity = quantity ?? Located(1, span)
    roles = Role.allCases.filter(hasRole)
  }

  var hasOnlyWorkers: Bool { roles == [.worker] }
}

extension [RancherPool] {
  /// Returns the machines with their roles, and whether the size of every control-plane and etcd pool is known.
  func hosts(field: String) -> (list: HostList, isComplete: Bool) {
    var list = HostList(field: field)
    var isComplete = true
    for pool in self {
      let isAdded = list.add(pool.quantity, named: pool.name) { entry in
        entry.isControlPlane = pool.roles.contains(.controlPlane)
        entry.isEtcd = pool.roles.contains(.etcd)
        entry.isWorker = pool.roles.contains(.worker)
      }
      isComplete = isComplete && (isAdded || pool.hasOnlyWorkers)
    }
    return (list, isComplete)
  }
}
