import ClusterModel
import Syntax

/// A flag of a component with all its occurrences, so that a mistake repeated on several machines
/// gets one finding.
struct StatedFlag {
  let component: Component
  let name: String
  let release: Release?
  /// The occurrences of the flag, each with the index of its flag set.
  fileprivate(set) var places: [(flag: Flag, flagSet: Int)]

  var first: Flag { places[0].flag }

  /// The component and its release if known, such as "kube-apiserver 1.33".
  var program: String { release.map { "\(component.program) \($0)" } ?? component.program }

  /// The safety of a fix that assumes the tables have every flag of the program's release. An older
  /// or newer release may accept a flag that they lack.
  var tableBasedFixSafety: Fix.Safety {
    guard let release else { return .safe }
    let isOlder = component != .etcd && release < FlagTable.oldestCompleteRelease
    return isOlder || release > FlagTable.newest(of: component) ? .unsafe : .safe
  }

  /// The occurrences after the first, as related locations.
  var related: [Violation.Related] {
    places.dropFirst().map { .init("also here", at: $0.flag.nameSpan) }
  }
}

extension ClusterView {
  /// Returns the command-line flags, grouped by component, name and release. Skips config file
  /// fields, environment variables and vendor-patched components, which have their own flags.
  func gatherStatedFlags() -> [StatedFlag] {
    struct Key: Hashable {
      let component: Component
      let name: String
      let release: Release?

      func hash(into hasher: inout Hasher) { hasher.combine(name) }
    }
    var flags: [StatedFlag] = []
    var indices: [Key: Int] = [:]
    indices.reserveCapacity(cluster.flagSets.isEmpty ? 0 : 12)
    for (index, set) in cluster.flagSets.enumerated() where !set.isBuiltIn {
      let (release, isGivenAsFlags) = (release(of: set), set.isGivenAsFlags)
      // Tools pass feature gates through unchanged, whatever they call the setting.
      for flag in set.flags
      where isGivenAsFlags || !flag.parts.isEmpty || set.isPassedThrough(flag) {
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

  /// Returns the release of the flag set's component, from its image or else the cluster version.
  /// For etcd in a static pod, assumes the version that kubeadm bundles (cmd/kubeadm/app/constants).
  func release(of set: FlagSet) -> Release? {
    if let version = set.version { return KubernetesVersion.parse(version.value).map(Release.init) }
    if set.component == .etcd, set.format == .talos { return talosEtcdRelease }
    guard let version = cluster.version else { return nil }
    guard set.component == .etcd else { return Release(version) }
    guard set.format == .kubeadm || set.format == .staticPod, version.major == 1,
      version.minor >= 22
    else { return nil }
    return switch version.minor {
    case ..<34: Release(major: 3, minor: 5)
    case ..<37: Release(major: 3, minor: 6)
    default: Release(major: 3, minor: 7)
    }
  }

  /// The etcd that Talos bundles, if that is known to be 3.7, as it is since Talos 1.14.
  private var talosEtcdRelease: Release? {
    let talos = marks.first { $0.kind == .configurationVersion(of: ManagingTool.talos.rawValue) }
    let release = talos.flatMap { KubernetesVersion.parse($0.text) }.map(Release.init)
    return release == Release(major: 1, minor: 14) ? Release(major: 3, minor: 7) : nil
  }

  /// Returns whether the flag appears only in etcd config files, where unknown keys are ignored
  /// (server/embed/config.go `configFromFile`). k3s and RKE2 write each `etcd-arg` to such a file
  /// (k3s pkg/daemons/executor/executor.go, ToConfigFile).
  func isSkipped(_ stated: StatedFlag) -> Bool {
    stated.places.allSatisfy { place in
      let format = cluster.flagSets[place.flagSet].format
      return format == .etcdConfig || format == .k3s && stated.component == .etcd
    }
  }
}

extension FlagSet {
  /// Returns whether the user wrote the flag in a source that haplan does not edit, such as a script
  /// or a patch. Excludes the command lines of running processes, whose flags must be valid.
  func isPassedThrough(_ flag: Flag) -> Bool {
    style == .derived && format != .commandLine && flag.valueSpan != anchor && !isVendorBuild
  }

  /// Whether the settings are passed as command-line flags to an unmodified upstream component.
  var isGivenAsFlags: Bool { arePassedAsFlags && !isVendorBuild }

  private var isVendorBuild: Bool { flags.contains { $0.name.hasPrefix("openshift-") } }
}
