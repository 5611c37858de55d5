package import Syntax

/// Locates the files that accompany a unit or a manifest on its machine.
extension FormatInput {
  /// Finds the local copy of a file given by its path on the machine. Tries the full path under
  /// each ancestor directory (`root/etc/kubernetes/x` for `root/etc/systemd/system/x.service`), and
  /// then the file name in nearby directories.
  package func environmentFile(_ path: String) -> SourceFile? {
    let steps = path.split(separator: "/")
    guard let name = steps.last else { return nil }
    let directories = ancestorDirectories
    let whole = steps.count < 2 ? [] : directories.map { $0 + steps.joined(separator: "/") }
    let beside = directories.prefix(2).flatMap { directory in
      ["\(directory)\(name)"] + Self.commonSubdirectories.map { "\(directory)\($0)/\(name)" }
    }
    for path in whole + beside where path != file.path {
      if let found = companion(path) { return found }
    }
    return nil
  }

  /// The unit's directory and its ancestors, each with a trailing `/`. A relative path stops at the
  /// working directory. `/` is included only for an installed unit, which belongs to this host.
  package var ancestorDirectories: [String] {
    let path = file.path
    let steps = path.split(separator: "/", omittingEmptySubsequences: false).dropLast()
    let isInstalled = ["/etc/", "/usr/lib/", "/lib/", "/var/lib/"].contains { path.hasPrefix($0) }
    var most = steps.count
    // The first step of an absolute path is empty, and stands for `/`.
    if path.hasPrefix("/") { most -= isInstalled ? 1 : 2 }
    return (0...max(0, min(most, Self.maxAncestors))).map { count in
      steps.dropLast(count).map { $0 + "/" }.joined()
    }
  }

  /// The number of ancestors to search, enough for `root/var/lib/rancher/rke2/agent/pod-manifests`.
  private static let maxAncestors = 6

  /// The common directory names under which copies of a machine's files are sorted.
  private static let commonSubdirectories = [
    "etcd", "kubernetes", "systemd", "manifests", "etc", "env", "environment", "conf", "config",
    "default", "sysconfig", "pki", "ssl", "certs", "cfg",
  ]
}

extension PathName {
  /// Returns whether a file name ends in `.yaml` or `.yml`.
  package static func isYAML(_ name: String) -> Bool {
    name.hasSuffix(".yml") || name.hasSuffix(".yaml")
  }
}
