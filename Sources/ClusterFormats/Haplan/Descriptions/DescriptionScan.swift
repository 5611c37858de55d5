internal import ClusterModel
internal import Syntax

/// The evidence about a scanned file that comes from outside its statements.
extension FormatInput {
  var hasOurHeader: Bool { outline.contains { $0.apiVersion.inLowercase.hasSubstring("haplan") } }

  /// Whether the file has the name that the manual gives a description.
  var isNamedCluster: Bool {
    let name = file.name
    return name.hasPrefix("cluster.")
      && ["cluster.yaml", "cluster.yml", "cluster.json"].contains(name)
  }

  /// Whether the file is another tool's object, a Helm chart's values or Ansible's variables.
  var belongsToAnotherTool: Bool {
    if hasObjects {
      return !outline.contains {
        $0.kind != "Deployment" && KeyTerms($0.kind)?.hasOnly(.layout) ?? $0.kind.isEmpty
      }
    }
    if isNamedCluster { return false }
    let directories = file.path.words(separatedBy: "/").dropLast().suffix(2)
    let isPlaybook = contains(" hosts:") && contains("\n  tasks:")
    return file.name.hasSubstring("values") || contains("{{") || isPlaybook
      || directories.contains(
        where: ["group_vars", "host_vars", "vars", "defaults", "tasks"].contains)
      || peek(directory + "Chart.yaml") != nil
  }

  /// Whether the keys show a description, although the file has a syntax error.
  var resemblesDescription: Bool {
    var keys: [String] = []
    var words = KeyTerms()
    var isStacked = false
    for line in file.lines.prefix(1000) {
      let text = file.bytes[line].prefix(1000).prefix { $0 != UInt8(ascii: "#") }
      for word in text.split(whereSeparator: {
        !$0.isLetter && !$0.isDigit && !"-_".utf8.contains($0)
      }) {
        let name = String(decoding: word, as: UTF8.self)
        if text[word.endIndex...].first(where: { !$0.isQuote }) == UInt8(ascii: ":") {
          keys.append(name)
        }
        words = words + (KeyTerms(name) ?? KeyTerms())
        isStacked = isStacked || name.inLowercase.hasSubstring("stacked")
      }
    }
    guard
      words.has(.subject(.controlPlane)) || words.has(.kubernetes)
        || isStacked && words.has(.machines)
    else { return false }
    let isMostlyKnown = 2 * keys.count { KeyTerms($0) != nil } >= keys.count
    return isStacked && (isMostlyKnown || words.has(.subject(.component(.etcd))))
      || isMostlyKnown
        && (words.has(.subject(.component(.etcd))) || words.has(.timing(.lease)) || isNamedCluster)
        && !keys.contains(where: DescriptionReading.namesOtherProduct)
  }
}

extension DescriptionReading {
  var claim: Claim? {
    let strength: Claim.Strength? =
      isConvincing
      ? isUnmistakable ? .certain : .strong
      : isControlPlane ? .plausible : isWorthNaming ? .weak : nil
    return strength.map { Claim($0, "it has keys for a control plane") }
  }

  /// Whether a scan may check the description under any name.
  var isConvincing: Bool {
    isUnmistakable && (hasNodes || unread.count <= usedCount + 1)
      || isControlPlane && hasNodes && unread.count <= usedCount
  }

  /// Whether a scan that does not check the description must name it.
  var isWorthNaming: Bool {
    isControlPlane && (isUnmistakable || hasNodes && hasEtcd)
      || cluster.description.statesNodes && cluster.description.statesEtcd
      || cluster.description.statesNodes && !namesOtherProduct && unread.count <= usedCount
      || cluster.description.statesEtcd
        && unread.contains {
          KeyTerms.corrected($0.key.text).flatMap { KeyTerms($0) }?.subject == .controlPlane
        }
  }
}
