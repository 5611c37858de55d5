package import Syntax

extension Signature {
  private static let componentNames = [
    "kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd", "hyperkube",
  ]
  private static let serverNames =
    componentNames + ["k3s", "rke2", "k0s", "INSTALL_K3S_", "INSTALL_RKE2_"]
  private static let programNames = serverNames + ["kubeadm"]

  /// The name of a control-plane component.
  package static let components = words(componentNames)
  /// The name of a component, or of a distribution that runs them all in one process.
  package static let servers = words(serverNames)
  /// The name of a server or of kubeadm.
  package static let programs = words(programNames)
  /// The same, but not only in sentences and in longer names. Changelogs, notes and paths mention these
  /// programs too, and parsing them as shell scripts is slow.
  package static let commands = all(programs, test { $0.mayRunProgram })
  /// The name of a program outside a sentence, even as part of a version, a container's name or a path.
  package static let listedPrograms = all(
    programs, test { hasProgramOutsideProse($0, countsLongerNames: true) })

  /// The words that follow a program's name in a command without flags.
  private static let subcommands = [
    "init", "join", "server", "agent", "install", "controller", "apiserver", "scheduler", "kube",
  ]

  /// The endings with which a program's name is still that of an installer, a unit or a config file.
  private static let endings = ["up", ".io", "-server", ".service", "-wrapper", "2", "/config"]

  /// Every name in `serverNames` contains one of these.
  private static let serverStems: [StaticString] = [
    "kube", "etcd", "k3s", "rke2", "k0s", "INSTALL_",
  ]

  /// Returns whether a word of a command may name a server or its installer.
  package static func mayNameServer(_ word: Word) -> Bool {
    serverStems.contains { word.text.bytes.contains($0) }
  }

  /// Returns whether a program's name appears outside a sentence.
  static func hasProgramOutsideProse(_ input: FormatInput, countsLongerNames: Bool = false) -> Bool
  {
    let bytes = input.file.bytes
    let isAllProse = input.isPage && !input.looksLikeScript
    return programNames.filter { input.matches(words([$0])) }.contains { name in
      var place = 0
      while let start = ByteSearch.firstIndex(of: name, in: bytes, from: place) {
        place = start + name.utf8.count
        if !countsLongerNames, !name.hasSuffix("_"), continuesName(bytes[place...]) { continue }

        let limit = min(bytes.count, place + maxLookahead)
        let end = bytes.firstOffset(in: place..<limit) { $0 == 0x0A } ?? limit
        let rest = bytes[place..<end]
        let isInProse =
          isAllProse && !name.hasSuffix("_") ? !continuesCommand(rest) : continuesSentence(rest)
        if !isInProse { return true }
      }
      return false
    }
  }

  private static let maxLookahead = 400

  /// Returns whether the text after a program's name makes it another name, as in `etcdctl` and `k3s.yaml`.
  private static func continuesName(_ rest: ArraySlice<UInt8>) -> Bool {
    guard let first = rest.first, first.isNamePart || first.isOne(of: "-./") else { return false }
    return !endings.contains { rest.starts(with: $0.utf8) }
  }

  /// Returns whether the rest of a line has what a command needs: an ending, a subcommand, a flag or a continuation.
  /// A page without fenced code must show that much.
  private static func continuesCommand(_ rest: ArraySlice<UInt8>) -> Bool {
    let next = rest.drop { $0.isWhitespace }
    return next.isEmpty || next.first == UInt8(ascii: "-") || rest.contains(UInt8(ascii: "\\"))
      || (endings + subcommands).contains { next.starts(with: $0.utf8) }
      || Array(rest).contains(" --")
  }

  /// Returns whether the rest of a line starts with punctuation or a plain word, and has no flag.
  private static func continuesSentence(_ rest: ArraySlice<UInt8>) -> Bool {
    guard let first = rest.first, rest.count < maxLookahead else { return false }
    let next = rest.dropFirst()
    let isProse =
      first == 0x20
      ? next.first?.isLetter == true && !subcommands.contains { next.starts(with: $0.utf8) }
      : ".,".utf8.contains(first) && next.first?.isWhitespace != false
    return isProse && !rest.contains(UInt8(ascii: "\\"))
      && !zip(rest, next).contains { $0.isBlank && $1 == UInt8(ascii: "-") }
  }
}
