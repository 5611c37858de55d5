package import ClusterModel
private import Synchronization
internal import Syntax

/// The meaning of one word in a description.
package enum Term: Hashable {
  /// The part of the cluster that a key is about.
  package enum Subject: Hashable {
    case controlPlane, worker, loadBalancer
    case component(Component)
  }

  case subject(Subject)
  case machines, count, per, name, address, endpoint, vip, port, role, version, enabled, learner
  case layout, state, voting, witness, backends
  case topology(EtcdCluster.Topology)
  case domain(String)
  case balancer(LoadBalancer.Kind)
  case flags, election, duration, interval
  case timing(LeaderElection.Timing)
  /// A unit of time, in nanoseconds.
  case unit(Int64)
  /// A word that shows only that the file is about Kubernetes.
  case kubernetes
  /// A word that adds no meaning.
  case filler
}

/// The words of a key or a value, whatever their letter case and separators.
package struct KeyTerms {
  package private(set) var terms: [Term] = []

  package init() {}

  /// Returns `nil` if any part of the text is not in the vocabulary.
  package init?(_ key: String) {
    var text = key.inLowercase
    let terms = text.withUTF8 { bytes in
      withUnsafeTemporaryAllocation(of: UInt8.self, capacity: Self.maxLength) {
        letters -> [Term]? in
        var count = 0
        for byte in bytes where byte.isLetter || !byte.isOne(of: "-_. /+&") {
          guard count < Self.maxLength else { return nil }
          letters[count] = byte
          count += 1
        }
        return count == 0 ? nil : Self.split(UnsafeBufferPointer(rebasing: letters[..<count]))
      }
    }
    guard let terms else { return nil }
    // These product names stand for the load balancer itself.
    let isProduct = key == "elb" || key == "nlb"
    self.terms = isProduct ? terms + [.subject(.loadBalancer)] : terms
  }

  /// Returns the split of the letters into the fewest words, or `nil` if there is none.
  private static func split(_ letters: UnsafeBufferPointer<UInt8>) -> [Term]? {
    typealias Choice = (words: Int, index: Int)
    let vocabulary = vocabulary
    return withUnsafeTemporaryAllocation(of: Choice.self, capacity: letters.count) { choices in
      // For each offset, the first word of the best split of the remaining letters.
      let (unvisited, impossible) = (-1, Int.max)
      choices.initialize(repeating: (unvisited, 0))
      func fewestWords(from start: Int) -> Int {
        if start == letters.count { return 0 }
        if choices[start].words != unvisited { return choices[start].words }
        choices[start].words = impossible
        let words = vocabulary[Int(letters[start])]
        for index in 0..<words.count where letters.has(words[index].letters, at: start) {
          let rest = fewestWords(from: start + words[index].letters.count)
          if rest < choices[start].words - 1 { choices[start] = (rest + 1, index) }
        }
        return choices[start].words
      }
      guard fewestWords(from: 0) != impossible else { return nil }
      var terms: [Term] = []
      var start = 0
      while start < letters.count {
        let word = vocabulary[Int(letters[start])][choices[start].index]
        terms.append(word.term)
        start += word.letters.count
      }
      return terms
    }
  }

  /// Returns the terms of a value such as `stacked (on the masters)`, if every word is known.
  package init?(phrase: String) {
    let words = phrase.inLowercase.words(separatedBy: " (),")
    self.init(words.filter { $0 != "the" && $0 != "with" }.joined())
    // `no` and `n` count things in a key, but negate a value: `non-stacked`.
    if has(.count) || phrase.hasSubstring(".") { return nil }
  }

  /// Returns the known terms of a key with other words, if its last word names a part of the cluster:
  /// `standby_masters` are masters, and `master_password` is not.
  package static func ifLastWordIsKnown(_ key: String) -> KeyTerms? {
    let known = words(of: key).map { KeyTerms($0) }
    let all = known.compactMap(\.self).reduce(KeyTerms(), +)
    guard let last = known.last ?? nil,
      last.subject != nil || last.level != nil || last.has(.vip)
        || last.has(.machines) && all.subject != nil
        || all.has(.election) || all.has(.witness) || all.has(.timing(.lease))
        || all.timing != nil && last.has(.interval)
    else { return nil }
    return all
  }

  /// Returns the terms of both, in order.
  package static func + (left: KeyTerms, right: KeyTerms) -> KeyTerms {
    var sum = left
    sum.terms += right.terms
    return sum
  }

  /// Returns whether one of the words has this meaning.
  package func has(_ term: Term) -> Bool { terms.contains(term) }

  /// Returns whether these are the only terms, apart from subjects and fillers.
  package func hasOnly(_ isAllowed: (Term) -> Bool) -> Bool {
    terms.allSatisfy { term in
      switch term {
      case .subject, .kubernetes, .voting, .filler: true
      default: isAllowed(term)
      }
    }
  }

  /// Returns whether these are the only terms, apart from subjects and fillers.
  package func hasOnly(_ allowed: Term...) -> Bool { hasOnly(allowed.contains) }

  /// The parts of the cluster that the words name, in order.
  package var subjects: [Term.Subject] {
    terms.compactMap { term in
      switch term {
      case .subject(let subject): subject
      // A key such as `nginx` is more often about an ingress.
      case .balancer(let kind) where [.haproxy, .keepalived, .kubeVIP].contains(kind): .loadBalancer
      default: nil
      }
    }
  }

  /// The last subject, which is the most specific one.
  package var subject: Term.Subject? { subjects.last }
  /// The last etcd topology among the words.
  package var topology: EtcdCluster.Topology? {
    last { if case .topology(let value) = $0 { value } else { nil } }
  }
  /// The last failure-domain type among the words.
  package var level: String? { last { if case .domain(let level) = $0 { level } else { nil } } }
  /// The last unit of time among the words, in nanoseconds.
  package var unit: Int64? { last { if case .unit(let unit) = $0 { unit } else { nil } } }
  /// The kinds of load balancer among the words.
  package var balancerKinds: [LoadBalancer.Kind] {
    terms.compactMap { if case .balancer(let kind) = $0 { kind } else { nil } }
  }

  /// The timing, of which `lease` is the least specific: `lease.renewDeadline` is the deadline.
  package var timing: LeaderElection.Timing? {
    LeaderElection.Timing.allCases.last { has(.timing($0)) }
  }

  private func last<Value>(_ value: (Term) -> Value?) -> Value? { terms.compactMap(value).last }

  // MARK: Spelling

  /// Splits a text at separators and before capitals, and drops its digits.
  package static func words(of text: String) -> [String] {
    var text = text
    var words: [String] = []
    text.withUTF8 { bytes in
      forEachWord(in: bytes) { words.append(String(decoding: $0, as: UTF8.self)) }
    }
    return words
  }

  /// Calls `body` with the bytes of each word that `words(of:)` returns.
  static func forEachWord(
    in bytes: UnsafeBufferPointer<UInt8>, _ body: (UnsafeBufferPointer<UInt8>) -> Void
  ) {
    let count = min(bytes.count, 2 * maxLength)
    var start = 0
    for end in 0..<count + 1 {
      let isSeparator = end == count || !bytes[end].isLetter
      guard isSeparator || (end > 0 && bytes[end].isUppercase && bytes[end - 1].isLowercase) else {
        continue
      }
      if start < end { body(UnsafeBufferPointer(rebasing: bytes[start..<end])) }
      start = isSeparator ? end + 1 : end
    }
  }

  /// Returns the key with its misspelled words corrected, or `nil` if a word resembles no known one.
  package static func corrected(_ key: String) -> String? {
    if let meant = correctedControlPlaneKey(key) { return meant }
    var corrected = key
    for word in words(of: key) where KeyTerms(word) == nil {
      guard word.utf8.count > 3, let meant = nearestKnownWord(to: word) else { return nil }
      let isCapital = word.first?.isUppercase == true
      corrected = corrected.replacing(
        word, with: isCapital ? meant.prefix(1).uppercased() + meant.dropFirst() : meant)
    }
    return corrected == key ? nil : corrected
  }

  /// Returns the word of the vocabulary that an unknown word is a typo of. The search is slow, and files repeat
  /// their words, so each result is kept.
  private static func nearestKnownWord(to word: String) -> String? {
    if let known = corrections.withLock({ $0[word] }) { return known }

    let meant = Spelling.nearest(to: word, among: correctable, most: word.count > 8 ? 2 : 1)
    corrections.withLock { if $0.count < maxCorrections { $0[word] = .some(meant) } }
    return meant
  }

  private static let maxCorrections = 10_000
  private static let corrections = Mutex<[String: String?]>([:])

  /// Returns the key for the control-plane nodes that is one typo away, in the style of `key`. "control"
  /// and "plane" are not terms by themselves, and a typo can move the boundary between them.
  package static func correctedControlPlaneKey(_ key: String) -> String? {
    guard (11...24).contains(key.utf8.count), KeyTerms(key) == nil else { return nil }
    // One typo leaves one of the two words intact.
    guard ["con", "lan"].contains(where: key.inLowercase.hasSubstring) else { return nil }

    let letters = key.inLowercase.filter(\.isLetter)
    let ending = ["", "nodes", "count", "hosts", "machines", "replicas"].first {
      Spelling.isWithin(1, letters, "controlplane" + $0)
    }
    guard let ending else { return nil }
    guard let separator = key.first(where: { !$0.isLetter }) else {
      return "controlPlane" + ending.prefix(1).uppercased() + ending.dropFirst()
    }
    return ["control", "plane", ending].filter { !$0.isEmpty }.joined(separator: String(separator))
  }

  // MARK: Vocabulary

  /// Returns the words of the vocabulary that have this meaning.
  static func words(meaning term: Term) -> [String] {
    table.filter { $0.0 == term }.flatMap { $0.1.split(separator: " ").map(String.init) }
  }

  private static let maxLength = 64

  private static let correctable = vocabulary.joined().map(\.letters).filter { $0.count > 3 }
    .map { String(decoding: $0, as: UTF8.self) }.sorted().flatMap { [$0, $0 + "s"] }

  /// The words by their first byte, longest first.
  private static let vocabulary: [[(letters: [UInt8], term: Term)]] = {
    var all = [[(letters: [UInt8], term: Term)]](repeating: [], count: 256)
    let domains = DomainType.known.filter { $0.has(.section) }.map { type in
      let own = type.synonyms.filter { DomainType.stated(by: $0).first?.name == type.name }
      return (Term.domain(type.name), own.joined(separator: " "))
    }
    for (term, words) in table + domains {
      for word in words.utf8.split(separator: 0x20).map(Array.init) {
        all[Int(word[0])].append((word, term))
      }
    }
    return all.map { $0.sorted { $0.letters.count > $1.letters.count } }
  }()

  /// Plurals need no entry, because `s` is a filler.
  private static let table: [(Term, String)] = [
    (
      .subject(.controlPlane),
      RoleWords.controlPlane.filter { !$0.hasSuffix("node") }.joined(separator: " ")
    ),
    (.subject(.worker), RoleWords.worker.joined(separator: " ")),
    (.subject(.loadBalancer), "lb loadbalancer balancer loadbalancing"),
    (.subject(.component(.apiServer)), "apiserver api"),
    (.subject(.component(.controllerManager)), "controllermanager controllermgr kcm cm"),
    (.subject(.component(.scheduler)), "scheduler sched"),
    (.subject(.component(.etcd)), "etcd datastore"),
    (
      .machines,
      "node host machine instance vm server member peer voter pool group inventory device"
    ),
    (.count, "count replica size number num nr no n total quantity qty amount capacity"),
    (.per, "per by"), (.name, "name hostname nodename"),
    (.address, "ip ipv4 ipv6 address addresses addr url fqdn dns dnsname"), (.endpoint, "endpoint"),
    (.vip, "vip virtualip floatingip virtualaddress"), (.port, "port"), (.role, "role runs"),
    (.version, "version release"), (.enabled, "enabled enable"),
    (.learner, "learner nonvoting nonvoter"), (.voting, "voting vote"),
    (.state, "status state lifecycle phase"), (.witness, "witness witnesses arbiter tiebreaker"),
    (.backends, "backend target upstream"),
    (
      .layout,
      "topology mode type kind deployment layout placement style strategy model setup architecture "
        + "provider"
    ),
    (.topology(.stacked), "stacked colocated collocated colocate embedded local integrated"),
    (.topology(.external), "external dedicated separate standalone unstacked"),
    (.balancer(.haproxy), "haproxy"), (.balancer(.keepalived), "keepalived"),
    (.balancer(.kubeVIP), "kubevip"), (.balancer(.nginx), "nginx"), (.balancer(.envoy), "envoy"),
    (.balancer(.cloud), "cloud managed nlb elb alb aws azure gcp octavia"),
    (.flags, "flag arg argument option opt parameter param command commandline cmdline"),
    (.election, "leader elect election"), (.timing(.lease), "lease"),
    (.timing(.renewDeadline), "renew renewal deadline"), (.timing(.retryPeriod), "retry"),
    (.duration, "duration"), (.interval, "period interval timeout time ttl"),
    (.unit(LeaseTimings.second), "second sec"), (.unit(1_000_000), "ms milli millisecond msec"),
    (.unit(60 * LeaseTimings.second), "minute"),
    (.kubernetes, "kubernetes k8s kube kubeadm k3s rke2"),
    (
      .filler,
      "s cluster ha highavailability spec config configuration setting global metadata extra of in "
        + "on and is use has list component infra infrastructure private internal client advertise "
        + "default timing design value common shared desired label domain distribution spread "
        + "override initial var cli startup input plan distro requirement policy availability goal main"
    ),
  ]
}
