public import Syntax

/// The facts that change while the topology stays the same: certificates, database sizes and backups.
public struct MaintenanceFacts: Sendable {
  public var certificates: [Certificate] = []
  public var databases: [EtcdDatabase] = []
  /// The snapshot settings of each k3s or RKE2 server, or those of kOps.
  public var serverBackups: [Backup] = []
  /// The backup that a spec declares, which overrides `serverBackups`.
  @Boxed public var declaredBackup: Backup?
  public var snapshots: [SnapshotAttempt] = []
  public var pressures: [NodePressure] = []
  /// Whether the input has any webhook configuration, even a harmless one.
  public var showsWebhooks = false
  /// The machines that `--ssh` has read.
  public var collectedHosts: Set<String> = []

  public init() {}
}

/// A shortage that the kubelet of a control-plane node reports.
public struct NodePressure: Sendable {
  /// The resource that is running out.
  public enum Resource: String, Sendable { case disk = "disk space", memory }

  public let machine: String
  public let resource: Resource
  public let span: Span

  /// Returns `nil` unless the node condition is `DiskPressure` or `MemoryPressure`.
  public init?(machine: String, condition: Located<String>) {
    let resources: [String: Resource] = ["DiskPressure": .disk, "MemoryPressure": .memory]
    guard let resource = resources[condition.value] else { return nil }
    self.machine = machine
    self.resource = resource
    span = condition.span
  }

  /// A clause such as "m2 is low on disk space".
  public var clause: String { "\(machine) is low on \(resource.rawValue)" }
}

/// The size of one etcd member's database file.
public struct EtcdDatabase: Sendable {
  /// etcd's default quota of 2 GiB.
  public static let defaultQuota = 2 << 30

  /// The name of the member. Until the cluster is built, this is the endpoint that responded. It is empty for the size
  /// in an API server's metrics, which do not name the member.
  public var member: String
  /// The member's hexadecimal ID.
  public var id: String?
  /// The file size in bytes. For a rounded figure, this is the lowest value that it allows.
  public let size: Int
  public var sizeInUse: Int?
  /// The quota in bytes; `nil` if it is unknown, and negative if there is none.
  public var quota: Int?
  /// Whether no input gives the quota, so that it is a default.
  public private(set) var isQuotaAssumed = false
  public let span: Span

  public init(member: String, id: String?, size: Int, at span: Span) {
    self.member = member
    self.id = id
    self.size = size
    self.span = span
  }

  /// Sets the documented limit of a managed control plane, or else etcd's default. A larger database
  /// disproves the default, so it gets the largest quota that etcd recommends.
  public mutating func assumeQuota(provider: String?) {
    let limits: [Int] =
      switch provider {
      case nil: [Self.defaultQuota, 8 << 30]
      case "GKE": [6 << 30]
      default: [8 << 30]
      }
    // The last write before the alarm can take the file slightly over the quota.
    quota = limits.first { size <= $0 + $0 / 50 }
    isQuotaAssumed = quota != nil
  }

  /// Returns a size as a percentage of the quota, rounded down; `nil` without a known quota.
  public func percent(_ bytes: Int) -> Int? {
    quota.flatMap { $0 > 0 ? Int(min(1e6, Double(bytes) * 100 / Double($0))) : nil }
  }

  /// The file size as a percentage of the quota; 0 without a known quota.
  public var percent: Int { percent(size) ?? 0 }

  /// Whether writes are about to stop.
  public var isCritical: Bool { percent >= 95 && !isQuotaAssumed }

  /// The member as the subject of a sentence.
  public var subject: String { member.isEmpty ? "an etcd member" : "etcd member \(member)" }

  /// A clause such as "etcd member m2 is at 97% of its 2 GiB quota".
  public var clause: String {
    "\(subject) is at \(percent)% of \(isQuotaAssumed ? "an assumed" : "its") \(quotaText) quota"
  }

  /// The quota with its unit, such as `2 GiB`.
  public var quotaText: String {
    let bytes = Double(quota ?? 0)
    let (unit, scale) = bytes < Double(1 << 30) ? ("MiB", 1 << 20) : ("GiB", 1 << 30)
    let tenths = Int((bytes * 10 / Double(scale)).rounded())
    let figure = "\(tenths / 10)" + (tenths % 10 == 0 ? "" : ".\(tenths % 10)")
    return "\(figure) \(unit)"
  }

  /// The imperative that frees space.
  public var remedy: String {
    if let used = sizeInUse.flatMap(percent), used < 80 {
      return "run `etcdctl defrag` on one member at a time, the leader last, which leaves "
        + "\(member) at \(used)%"
    }
    let raise = (quota ?? 0) < 8 << 30 ? ", or raise --quota-backend-bytes (up to 8 GiB)" : ""
    if member.isEmpty { return "run `etcdctl defrag` on one member at a time\(raise)" }
    return "delete unused objects, then compact and defragment etcd\(raise)"
  }
}

/// A schedule of etcd backups.
public struct Backup: Sendable {
  /// The place where backups are stored.
  public enum Storage: String, CaseIterable, Sendable { case members, elsewhere }

  public var isOff = false
  /// The longest time between two backups in seconds; `nil` if it is unknown.
  public var interval: Int?
  /// The schedule as written, which shows whether two servers take their backups at the same times.
  public var schedule = ""
  public var storage: Storage?
  /// Whether the input sets nothing, so that this is the installer's default.
  public var isDefault = false
  public let span: Span

  public init(at span: Span) { self.span = span }

  /// A phrase such as "every 12h, on the members' own disks only".
  public var phrase: String {
    if isOff { return "turned off" }
    let place = storage.map {
      $0 == .members ? ", on the members' own disks only" : ", stored outside the cluster"
    }
    return (interval.map { "every \(Timestamp.duration($0))" } ?? "schedule unknown")
      + (place ?? "")
  }
}

/// One `ETCDSnapshotFile` of k3s or RKE2.
public struct SnapshotAttempt: Sendable {
  public let node: String
  public let isRemote: Bool
  /// The creation time, in seconds since 1970.
  public let time: Int
  /// The place of the error; `nil` if the attempt succeeded.
  public let error: Span?

  public init(node: String, isRemote: Bool, time: Int, error: Span?) {
    self.node = node
    self.isRemote = isRemote
    self.time = time
    self.error = error
  }
}
