public import Syntax

/// A fact that the input does not provide, and the consequence. Reports list it under `unknown`.
public struct MissingFact: Sendable, Hashable {
  /// The missing facts that commands treat specially. Each raw value is the fact's name in JSON, unless
  /// the fact is named after a key of the input.
  public enum Topic: String, Sendable {
    case nodeCount = "count"
    case members
    case etcdEndpoints = "etcd-servers"
    case clientAccess = "front-door"
    case endpoint = "controlPlaneEndpoint"
    case vip
    /// Which machines the etcd members run on.
    case machines
    /// Which components share a machine, if the input places them in a way that haplan does not read.
    case placement
    case kubernetesVersion
    case datastore = "etcd"
    /// Which nodes dqlite elects to vote.
    case dqlite
    /// A node dump shows no control-plane node.
    case hiddenControlPlane = "control-plane"
    /// Another cluster's control plane runs as pods in this one.
    case hostedControlPlane = "hosted-control-plane"
    /// An outdated list names an etcd member that is on no machine.
    case formerMember = "member"
    /// An atypical etcd member has an address that could belong to any machine.
    case unknownMachine = "machine"
    /// An entry of a kustomization may change anything about the cluster.
    case overlay
    /// A webhook's match or pods are unknown.
    case webhook
    /// Which of two values a leader election flag gets.
    case repeatedFlag = "repeated-flag"
    /// The zones, or other failure domains, that the input sets in a way that haplan cannot resolve.
    case failureDomains = "zone"
    /// The release of a distribution, such as Talos or RKE2.
    case distributionVersion = "distribution-version"
    /// Whether the VIP leaves a node whose API server has stopped.
    case vipRelease = "vip-release"
    /// The value of a deciding setting, which a file sets in a form that haplan does not read.
    case unreadSetting = "unread-setting"
    /// Whether the hosts of a group such as `hybrid` are control-plane nodes too.
    case hybridRole = "hybrid-role"
    /// The variables in an encrypted file.
    case encryptedVariables = "encrypted-variables"
  }

  /// The way to let another tool evaluate its own input.
  public enum Evaluation: Sendable, Hashable {
    /// A shell command that runs the tool and checks its output.
    case command(String)
    /// The output that haplan needs, as a noun phrase, if no command is known to produce it.
    case output(String)
  }

  /// The subject, as `class:name` or `cluster`.
  public let about: String
  /// The name of the fact: that of a `Topic`, a failure-domain type, or a key of the input.
  public let fact: String
  public let topic: Topic?
  public let message: String
  public let span: Span
  /// The file that would provide the fact, if the input names one.
  public let file: String?
  /// The noun phrase for the thing that was not checked, if the fact is about one.
  public var subject: String?
  /// The remedy, if the input has the fact in a form that haplan does not evaluate.
  public var evaluation: Evaluation?
  /// Whether a second control-plane node settles the doubt.
  public var appliesOnlyToSingleNode = false

  /// Creates a fact with its own name. Without `topic`, it has one only if the name is exactly a topic's.
  public init(
    about: String, fact: String, topic: Topic? = nil, message: String, span: Span,
    file: String? = nil
  ) {
    self.about = about
    self.fact = fact
    self.topic = topic ?? Topic(rawValue: fact)
    self.message = message
    self.span = span
    self.file = file
  }

  public init(about: String, topic: Topic, message: String, span: Span, file: String? = nil) {
    self.init(about: about, fact: topic.rawValue, message: message, span: span, file: file)
  }

  /// Creates the fact that the input at `span` is not evaluated.
  public init(unevaluated fact: String, _ message: String, at span: Span, evaluation: Evaluation) {
    self.init(about: "cluster", fact: fact, message: message, span: span)
    self.evaluation = evaluation
  }

  /// Creates the fact that the input on a topic is not evaluated.
  public init(unevaluated topic: Topic, _ message: String, at span: Span, evaluation: Evaluation) {
    self.init(unevaluated: topic.rawValue, message, at: span, evaluation: evaluation)
  }

  /// Whether the fact is about the machines' failure domains.
  public var isAboutDomains: Bool { topic == .failureDomains }
}

extension Cluster {
  /// Returns the missing facts of the input on one topic.
  public func missingFacts(on topic: MissingFact.Topic) -> [MissingFact] {
    missingFacts.filter { $0.topic == topic }
  }

  /// The parts of the input that haplan did not evaluate, and that nothing else has made up for.
  public var unevaluated: [MissingFact] {
    missingFacts.filter { fact in
      guard fact.evaluation != nil else { return false }

      switch fact.topic {
      case .nodeCount: return !isControlPlaneComplete
      case .failureDomains: return controlPlaneNodes.contains(where: \.domains.isEmpty)
      default: return true
      }
    }
  }

  /// Returns whether the input lacks a fact on this topic.
  public func hasMissingFact(on topic: MissingFact.Topic) -> Bool {
    missingFacts.contains { $0.topic == topic }
  }
}
