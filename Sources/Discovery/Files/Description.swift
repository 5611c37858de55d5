internal import Syntax

/// Files that describe a control plane by their names, whose text cannot be read: nobody shall take the rest
/// for all.
package enum Description {
  private static let endings: Set<String> = [
    "yaml", "yml", "json", "cfg", "conf", "service", "ini", "env",
  ]
  private static let subjects = [
    "kube", "etcd", "haproxy", "keepalived", "k0s", "k3s", "rke", "inventory", "nodes", "cluster",
    "hosts",
  ]

  /// Whether a file describes a control plane by its name.
  package static func isName(_ name: String) -> Bool {
    let steps = name.lowercased().split(separator: ".").map(String.init)
    guard steps.count > 1, let last = steps.last else { return false }
    return endings.contains(last) && subjects.contains(where: steps[0].hasPrefix)
      && !["kubeconfig", "clusterissuer", "clusterrole"].contains(where: steps[0].hasPrefix)
  }

  /// Why such a file cannot be read; `nil` where it can, or is none. Variables are often kept secret.
  static func reason(_ path: String, _ bytes: [UInt8], isBinary: Bool) -> String? {
    let name = PathName.base(path)
    if isBinary, let packed = Compression.packed(name) {
      return isName(packed) ? "is compressed and must be decompressed first" : nil
    }
    if isName(name) {
      // The installer of k3s leaves such a file of variables.
      if bytes.isEmpty, !name.hasSuffix(".env") { return "is empty" }
      if let mark = marks.first(where: { bytes.starts(with: $0.mark.utf8) }) { return mark.reason }
    }
    let isLocked = locks.contains { bytes.starts(with: $0.utf8) }
    guard isBinary && TextEncoding.utf8(bytes) == nil || isLocked, isName(name),
      !path.split(separator: "/").contains(where: { ["group_vars", "host_vars"].contains($0) })
    else { return nil }
    return isLocked ? "is encrypted and must be decrypted first" : "is a binary file"
  }

  /// What other things begin with that were saved under such a name.
  private static let marks: [(mark: String, reason: String)] = [
    ("<!DOCTYPE", "is an HTML page"), ("<!doctype", "is an HTML page"),
    ("<html", "is an HTML page"),
    ("{\\rtf", "is rich text (RTF), not plain text"), ("404", "contains an HTTP 404 error message"),
    ("<?xml", "is XML"), ("version https://git-lfs", "is a Git LFS pointer (run `git lfs pull`)"),
  ]

  /// What files begin with that ansible-vault, git-crypt and age have locked.
  private static let locks = [
    "$ANSIBLE_VAULT;", "\0GITCRYPT\0", "-----BEGIN AGE ENCRYPTED FILE-----", "age-encryption.org/",
  ]
}
