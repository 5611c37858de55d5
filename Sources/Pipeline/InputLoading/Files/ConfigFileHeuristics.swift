internal import ClusterModel
internal import FormatRegistry
internal import FormatSupport
internal import SpecFormats
package import Syntax

/// Detects files that are named like control-plane config but cannot be read. They are reported, so
/// that the user does not mistake the remaining files for the whole cluster.
package enum ConfigFileHeuristics {
  private static let fileExtensions: Set<String> = [
    "yaml", "yml", "json", "cfg", "conf", "service", "ini", "env",
  ]
  private static let controlPlaneKeywords = [
    "kube", "etcd", "haproxy", "keepalived", "k0s", "k3s", "rke", "inventory", "nodes", "cluster",
    "hosts",
  ]

  /// Returns whether a file name suggests control-plane config.
  package static func isName(_ name: String) -> Bool {
    let steps = name.inLowercase.words(separatedBy: ".")
    guard steps.count > 1, let last = steps.last else { return false }
    return fileExtensions.contains(last) && controlPlaneKeywords.contains(where: steps[0].hasPrefix)
      && !["kubeconfig", "clusterissuer", "clusterrole"].contains(where: steps[0].hasPrefix)
  }

  /// Returns whether a file's content leaves no doubt that it is control-plane config.
  package static func isClearlyConfig(_ file: SourceFile) -> Bool {
    let input = FormatInput(file)
    if Formats.isCertain(input) { return true }

    // Without a header, only reading a spec shows that it is one.
    guard input.isData, input.mayBe(DescriptionFormat.self) else { return false }
    return Formats.read(input).parts.contains { $0.format == .haplan }
  }

  /// Returns the reason why a file with such a name cannot be read, or `nil` if there is nothing to
  /// report. Encrypted Ansible variables are common, and are not reported.
  static func reason(_ path: String, _ bytes: [UInt8], isBinary: Bool) -> String? {
    let name = PathName.base(path)
    if isBinary, let uncompressedName = Compression.uncompressedName(name) {
      return isName(uncompressedName) ? "is compressed and must be decompressed first" : nil
    }
    if isName(name) {
      // The k3s installer leaves an empty environment file.
      if bytes.isEmpty, !name.hasSuffix(".env") { return "is empty" }
      if let mark = foreignContentPrefixes.first(where: { bytes.starts(with: $0.mark.utf8) }) {
        return mark.reason
      }
    }
    let isEncrypted = Encryption.header(in: bytes) != nil
    guard isBinary || isEncrypted, isName(name),
      !path.split(separator: "/").contains(where: { ["group_vars", "host_vars"].contains($0) })
    else { return nil }
    return isEncrypted ? "is encrypted and must be decrypted first" : "is a binary file"
  }

  /// The prefixes of other content that is often saved under a config file's name by mistake.
  private static let foreignContentPrefixes: [(mark: String, reason: String)] = [
    ("<!DOCTYPE", "is an HTML page"), ("<!doctype", "is an HTML page"),
    ("<html", "is an HTML page"),
    ("{\\rtf", "is rich text (RTF), not plain text"), ("404", "contains an HTTP 404 error message"),
    ("<?xml", "is XML"), ("version https://git-lfs", "is a Git LFS pointer (run `git lfs pull`)"),
  ]
}
