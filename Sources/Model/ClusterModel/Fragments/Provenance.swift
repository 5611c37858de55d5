/// How far a source can be trusted, from least to most. This is the one order of evidence: an
/// observation outranks a report, which outranks config, which outranks a default.
public enum Authority: Int, Comparable, Sendable {
  /// A template that has not been rendered.
  case template
  /// A page, a note or a CI job, which shows commands that may never have run on a cluster.
  case documentation
  /// An example or a vendored file.
  case sample
  /// A fact guessed from a name or a convention, such as a `MASTERS=(…)` list in a script.
  case inferred
  /// The intended state: a spec, an inventory or an installer's config.
  case declared
  /// A file that a component loads: a unit, a manifest or a load balancer's config.
  case configured
  /// A kubelet's status of its node or pods, which stays unchanged when the kubelet goes silent.
  case reported
  /// A probe, etcd's own answer, a running process, or other output of a running cluster.
  case observed

  public static func < (left: Authority, right: Authority) -> Bool {
    left.rawValue < right.rawValue
  }
}

/// The origin of the facts in a `ClusterFragment`.
///
/// A part's format gives it an authority. A format reader that guesses calls `lower(to:)`, and so
/// does the directory scan when the path marks the file as an example or as documentation.
public struct Provenance: Sendable, Hashable {
  /// The kind of file that holds the facts, detected from its extension.
  public enum Medium: Sendable {
    /// A shell script.
    case script
    /// Markdown or a similar markup.
    case page
    /// YAML or JSON.
    case data
    /// Terraform source.
    case terraform
    /// A file without an extension.
    case extensionless
    case other
  }

  /// The highest authority that the facts can have, whatever their format.
  public private(set) var limit = Authority.observed
  public var medium = Medium.other
  /// The path to which a script writes the facts' text, which may contain variables.
  public var writtenPath: String?

  public init() {}

  /// Limits the authority of the facts. Authority is never raised again.
  public mutating func lower(to authority: Authority) { limit = min(limit, authority) }
}

/// The order in which sources override each other. Sources of equal precedence that disagree are
/// a conflict.
public struct Precedence: Comparable, Sendable {
  public let authority: Authority
  /// The authority of the format alone. It orders sources that were lowered to the same authority,
  /// such as a unit and an inventory on one documentation page.
  public let format: Authority

  public init(_ format: Authority, limit: Authority = .observed) {
    authority = min(format, limit)
    self.format = format
  }

  public static func < (left: Precedence, right: Precedence) -> Bool {
    (left.authority, left.format) < (right.authority, right.format)
  }
}

extension ClusterFragment {
  /// The rank of this part among the sources of its cluster.
  public var precedence: Precedence {
    if isLive { return Precedence(.observed, limit: provenance.limit) }
    return Precedence(declaresIntendedState ? .declared : .configured, limit: provenance.limit)
  }

  /// How far the part can be trusted.
  public var authority: Authority { precedence.authority }
}
