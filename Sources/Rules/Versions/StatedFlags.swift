import ClusterModel
import Syntax

/// One flag of a program, with every place that states it: the same line on several machines is one
/// mistake.
struct StatedFlag {
  let component: Component
  let name: String
  let release: Release?
  /// Each with the index of its flag set.
  fileprivate(set) var places: [(flag: Flag, flagSet: Int)]

  var first: Flag { places[0].flag }

  /// "kube-apiserver 1.33", or the program alone where its release is not known.
  var program: String { release.map { "\(component.program) \($0)" } ?? component.program }

  /// The safety of a fix that assumes the tables have every flag of the program's release. An older
  /// or newer release may accept a flag that they lack.
  var safetyByTable: Fix.Safety {
    guard let release else { return .safe }
    let isOlder = component != .etcd && release < FlagTable.complete
    return isOlder || release > FlagTable.newest(of: component) ? .unsafe : .safe
  }

  /// The places after the first, as second places of a finding.
  var related: [Violation.Related] {
    places.dropFirst().map { .init("also here", at: $0.flag.nameSpan) }
  }
}

extension ClusterView {
  /// The flags that command lines give to programs, each once for each release of its program.
  /// Fields of configuration files and variables are no flags; a program that a vendor changed has
  /// flags of its own.
  func gatherStatedFlags() -> [StatedFlag] {
    struct Key: Hashable {
      let component: Component
      let name: String
      let release: Release?
    }
    var flags: [StatedFlag] = []
    var indices: [Key: Int] = [:]
    for (index, set) in cluster.flagSets.enumerated() {
      let release = release(of: set)
      // Tools hand feature gates on as they are, by whatever name.
      for flag in set.flags
      where set.isGivenAsFlags || !flag.parts.isEmpty || set.isHandedOn(flag) {
        let key = Key(component: set.component, name: flag.name, release: release)
        if let known = indices[key] {
          flags[known].places.append((flag, index))
        } else {
          indices[key] = flags.count
          flags.append(
            StatedFlag(
              component: set.component, name: flag.name, release: release, places: [(flag, index)]))
        }
      }
    }
    return flags
  }

  /// The release of the program that gets these flags, where it is known: by its image, else by the
  /// cluster's version. kubeadm, which writes most manifests, brings the etcd of its own release
  /// (cmd/kubeadm/app/constants).
  func release(of set: FlagSet) -> Release? {
    if let version = set.version { return KubernetesVersion.parse(version.value).map(Release.init) }
    guard let version = cluster.version else { return nil }
    guard set.component == .etcd else { return Release(version) }
    guard set.format == .kubeadm || set.format == .staticPod, version.major == 1,
      version.minor >= 22
    else { return nil }
    return Release(major: 3, minor: version.minor < 34 ? 5 : version.minor < 37 ? 6 : 7)
  }
}

extension ClusterView {
  /// Whether it stands in configuration files of etcd alone, which skips keys that it does not know
  /// (server/embed/config.go configFromFile).
  func isSkipped(_ stated: StatedFlag) -> Bool {
    stated.places.allSatisfy { cluster.flagSets[$0.flagSet].format == .etcdConfig }
  }
}

extension FlagSet {
  /// Whether somebody wrote a flag where haplan does not write: in a script's command, in a patch. What
  /// runs has the flags that it knows.
  func isHandedOn(_ flag: Flag) -> Bool {
    style == .derived && format != .commandLine && flag.valueSpan != anchor && !isOfVendor
  }

  /// Whether its program gets them as flags, and is none that a vendor changed.
  var isGivenAsFlags: Bool { areFlags && !isOfVendor }

  private var isOfVendor: Bool { flags.contains { $0.name.hasPrefix("openshift-") } }
}
