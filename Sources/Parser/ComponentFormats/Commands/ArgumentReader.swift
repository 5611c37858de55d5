internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Parses arguments as Go's flag packages do: `--x=v`, `--x v`, `-x v` and bare Booleans, with
/// underscores treated as dashes. An argument that the program would reject is marked, and read as
/// intended.
package struct ArgumentReader {
  let component: Component
  let facts: FactReader
  private(set) var flags: [Flag] = []
  /// The reason that there may be more flags than are visible.
  private(set) var incompletenessReason: String?

  mutating func read(_ words: ArraySlice<CommandWord>) {
    var rest = words
    while let word = rest.popFirst() {
      if readBracketedPlaceholder(word, &rest) { continue }
      guard word.isFlag else {
        readNonFlagWord(word)
        continue
      }
      if word.text == "--" { return }
      // This is the tail of an unexpanded `$(hostname -s)`.
      if word.unknown == nil, word.text.hasSuffix(")"), !word.text.hasSubstring("(") {
        recordRejectedArgument(word, .noFlag)
        continue
      }
      if let fault = fault(of: word) { recordRejectedArgument(word, fault) }
      if word.text.utf8.contains(where: Self.endsName) {
        flags.append(assignment(word))
      } else if let next = rest.first, !next.isFlag || next.isNegativeNumber,
        !Self.isBoolean(word.name)
      {
        rest = rest.dropFirst()
        flags.append(flagWithSeparateValue(word, next))
      } else {
        flags.append(
          Flag(
            name: word.name, value: .text("true"), nameSpan: word.span, valueSpan: word.span,
            entrySpan: word.entrySpan, isBare: true))
      }
    }
  }

  /// Reads a guide's `[more flags]`, `--flag=[some value]` or `--flag [some value]` as a placeholder.
  /// Returns false, and consumes nothing, if the word begins none of these.
  private mutating func readBracketedPlaceholder(
    _ word: CommandWord, _ rest: inout ArraySlice<CommandWord>
  ) -> Bool {
    // No program reads a page or a paste, so the brackets there are meant for people.
    let isForPeople =
      facts.input.isPage
      || ["txt", "log", ""].contains(facts.input.fileExtension)
        && !facts.input.file.bytes.starts(with: "#!".utf8)
    guard isForPeople, !word.isHeading else { return false }
    let hasValue = word.text.hasSubstring("=")
    let isPair = word.isFlag && !hasValue
    guard !(isPair && Self.isBoolean(word.name)), let first = isPair ? rest.first : word else {
      return false
    }
    let text =
      word.isFlag && hasValue ? first.text.drop { $0 != "=" }.dropFirst() : first.text[...]
    // An IPv6 address in brackets is a real value.
    guard text.hasPrefix("["), !word.isFlag || !text.hasSubstring(":") else { return false }
    let others = isPair ? rest.dropFirst() : rest
    let closing = others.prefix(Self.maxPlaceholderWords).firstIndex { $0.text.hasSubstring("]") }
    guard let end = text.hasSubstring("]") ? others.startIndex : closing.map({ $0 + 1 }) else {
      return false
    }
    let last = end > others.startIndex ? others[end - 1] : first
    let words = [String(text)] + others[..<end].map(\.text)
    let reason = "`\(words.joined(separator: " ").prefix(60))` is a placeholder"
    rest = others[end...]
    if word.isFlag {
      flags.append(
        Flag(
          name: word.name, value: .unknown(reason), nameSpan: word.span,
          valueSpan: first.span.union(last.span), entrySpan: word.entrySpan.union(last.entrySpan)))
    } else {
      incompletenessReason = incompletenessReason ?? reason
    }
    return true
  }

  /// The most words that a placeholder in brackets can have.
  private static let maxPlaceholderWords = 12

  /// Reads a word that is not a flag. If it is a variable, it may expand to flags.
  private mutating func readNonFlagWord(_ word: CommandWord) {
    if let unknown = word.unknown {
      incompletenessReason = incompletenessReason ?? unknown
    } else if facts.isUnknown(Located(word.text, word.span)) {
      incompletenessReason =
        incompletenessReason ?? "`\(word.text.prefix(60))` is an unresolved placeholder"
    } else if !word.text.isEmpty, !word.isEllipsis || word.isHeading {
      recordRejectedArgument(word, .noFlag)
    }
  }

  private func recordRejectedArgument(_ word: CommandWord, _ fault: RefusedArgument) {
    facts.mark(Located(word.text, word.span), .refusedArgument(component, fault))
  }

  /// Returns why the program would reject the flag's spelling. etcd uses Go's `flag` package.
  /// Kubernetes components use pflag, and have only the short flags `-v` and `-h`.
  private func fault(of word: CommandWord) -> RefusedArgument? {
    guard word.unknown == nil else { return nil }
    let name = word.text.prefix { $0 != "=" }
    if name.hasPrefix("---"), name.contains(where: \.isLetter) { return .extraDashes }
    if name.hasSubstring(" ") { return .blankForEquals }
    if component == .etcd { return name.hasSubstring("_") ? .underscores : nil }
    return name.hasPrefix("--") || name.hasPrefix("-v") || name == "-h" ? nil : .oneDash
  }

  private static func endsName(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "=") || byte == UInt8(ascii: " ")
  }

  private func assignment(_ word: CommandWord) -> Flag {
    let text = word.word.text
    let head = text.bytes.firstIndex(where: Self.endsName) ?? text.count
    let rest = head + 1..<max(text.count, head + 1)
    let span = text.span(of: rest)
    return Flag(
      name: word.name, value: value(word, text.string(rest), span),
      nameSpan: text.span(of: 0..<head), valueSpan: span, entrySpan: word.entrySpan)
  }

  private func flagWithSeparateValue(_ word: CommandWord, _ next: CommandWord) -> Flag {
    Flag(
      name: word.name,
      // In `--name = value`, the next word is `=` rather than the intended value.
      value: next.text == "="
        ? .unknown("the flag has spaces around `=`") : value(next, next.text, next.span),
      nameSpan: word.span, valueSpan: next.span, entrySpan: word.entrySpan.union(next.entrySpan))
  }

  private func value(_ word: CommandWord, _ text: String, _ span: Span) -> Flag.Value {
    if let unknown = word.unknown { return .unknown(unknown) }
    return facts.flagValue(Located(text, span))
  }

  /// Returns whether the flag is Boolean, and so never takes the next word as its value.
  package static func isBoolean(_ name: String) -> Bool {
    booleanFlags.contains(name) || name.hasPrefix("enable-") && name != "enable-admission-plugins"
  }

  /// Flags that are boolean in kube-apiserver, kube-controller-manager, kube-scheduler or etcd, of
  /// any version from Kubernetes 1.19 and etcd 3.4 on, and do not begin with `enable-`.
  private static let booleanFlags = Set(
    """
    add-dir-header aggregator-reject-forwarding-redirect allocate-node-cidrs allow-privileged \
    allow-untagged-cloud alsologtostderr anonymous-auth audit-dynamic-configuration \
    audit-log-batch-throttle-enable audit-log-compress audit-log-truncate-enabled \
    audit-webhook-batch-throttle-enable audit-webhook-truncate-enabled authentication-skip-lookup \
    authentication-tolerate-lookup-failure auto-tls client-cert-auth configure-cloud-routes \
    contention-profiling debug disable-attach-detach-reconcile-sync \
    disable-force-detach-on-timeout disable-http2-serving discovery-insecure-skip-tls-verify \
    discovery-insecure-transport emulation-forward-compatible \
    encryption-provider-config-automatic-reload experimental-compact-hash-check-enabled \
    experimental-enable-distributed-tracing experimental-enable-lease-checkpoint \
    experimental-enable-lease-checkpoint-persist experimental-initial-corrupt-check \
    experimental-logging-sanitization experimental-memory-mlock \
    experimental-peer-skip-client-san-verification experimental-stop-grpc-service-on-defrag \
    experimental-txn-mode-write-with-shared-buffer force-new-cluster help \
    horizontal-pod-autoscaler-use-rest-clients initial-election-tick-advance kubelet-https \
    leader-elect log-json-split-stream log-text-split-stream logtostderr memory-mlock \
    next-cluster-version-compatible one-output peer-auto-tls peer-client-cert-auth \
    peer-skip-client-san-verification permit-address-sharing permit-port-sharing pre-vote \
    profiling runtime-config-emulation-forward-compatible service-account-extend-token-expiration \
    service-account-lookup shutdown-send-retry-after skip-headers skip-log-headers \
    socket-reuse-address socket-reuse-port strict-reconfig-check unsafe-no-fsync \
    use-legacy-policy-config use-service-account-credentials version \
    volume-host-allow-local-loopback watch-cache
    """.split(separator: " ").map(String.init))
}

extension CommandWord {
  /// Whether the word is a negative number, and so a value rather than a flag.
  fileprivate var isNegativeNumber: Bool {
    let bytes = text.utf8.dropFirst()
    return bytes.first.map { $0.isDigit || $0 == UInt8(ascii: ".") } ?? false
  }

  /// The normalized flag name before `=`.
  fileprivate var name: String { FlagName.normalize(text.prefix { $0 != "=" && $0 != " " }) }
}
