internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension ClusterSchema {
  static let certificates = ObjectShape.Key(
    "certificates",
    .object(
      "The expiry dates of a node's certificates.",
      Certificate.Role.allCases.map {
        .init($0.rawValue, .text(example: "2099-03-04"), "Expiry date of `\($0.rawValue)`.")
      }), "The expiry dates of the node's certificates.", example: "{etcd-peer: 2099-03-04}")

  static let backup = ObjectShape.Key(
    "backup",
    .either([
      .choice(["none"]),
      .object(
        "A backup schedule.",
        [
          .init("every", .text(example: "12h"), isRequired: true, "Longest time between backups."),
          .init(
            "keptOn", .choice(Backup.Storage.allCases.map(\.rawValue)),
            "Whether backups are stored only on the members' disks, or elsewhere."),
        ]),
    ]), "The backup schedule, or `none`.", example: "{every: 12h, keptOn: elsewhere}")

  static let certificateAndBackupKeys: [ObjectShape.Key] = [
    .init(
      "certificatesValidFor", .text(example: "60d"), "Minimum remaining validity of certificates."),
    .init("dataLoss", .text(example: "12h"), "Maximum time between etcd backups."),
  ]
}

extension RequirementsReader {
  /// Returns the positive duration under `key` in seconds, and reports any other value.
  static func seconds(_ key: String, in node: DataNode, _ problems: inout [InputProblem])
    -> Located<Int>?
  {
    guard let value = node.located(key) else { return nil }
    guard let nanoseconds = duration(value.value), nanoseconds >= 1_000_000_000 else {
      problems.report("\(key) must be a duration such as 12h or 60d", value.span)
      return nil
    }
    return value.map { _ in Int(nanoseconds / 1_000_000_000) }
  }
}

extension ClusterSpecReader {
  /// Reads the `certificates` of each node, and `etcd.backup`.
  mutating func readMaintenance(_ spec: DataNode) {
    for node in spec["controlPlane"]?["nodes"]?.children ?? [] { readCertificates(of: node) }
    if let backup = spec["etcd"]?["backup"] { readBackup(backup) }
  }

  /// Reads a node's `certificates: {etcd-peer: 2099-03-04}`.
  private mutating func readCertificates(of node: DataNode) {
    guard let certificates = node["certificates"] else { return }

    for role in Certificate.Role.allCases {
      guard let date = certificates.located(role.rawValue) else { continue }
      guard let expires = Timestamp.seconds(ofDate: date.value) ?? Timestamp.seconds(date.value)
      else {
        facts.report("\(role.rawValue) must be a valid date, such as 2027-03-04", date.span)
        continue
      }
      part.stated.maintenance.certificates.append(
        Certificate(role, expires: expires, at: date.span, machine: node["name"]?.text))
    }
  }

  /// Reads `none` or `{every: 12h, keptOn: elsewhere}`.
  private mutating func readBackup(_ node: DataNode) {
    var problems: [InputProblem] = []
    var backup = Backup(at: node.span)
    backup.isOff = node.kind == .scalar && node.text == "none"
    backup.interval = RequirementsReader.seconds("every", in: node, &problems)?.value
    backup.schedule = node["every"]?.text ?? ""
    backup.storage = node["keptOn"].flatMap { Backup.Storage(rawValue: $0.text) }
    part.stated.maintenance.declaredBackup = backup
    facts.add(problems)
  }
}
