internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads database sizes and quotas from `etcdctl endpoint status` and `talosctl etcd status`.
enum DatabaseSizes {
  private static let units = ["B": 1.0, "kB": 1e3, "MB": 1e6, "GB": 1e9, "TB": 1e12]

  /// Returns the sizes in the order of the file.
  static func read(_ input: FormatInput) -> [EtcdDatabase] {
    let file = input.file
    if input.contains("\"DBSize\"") { return fields(in: file) }
    guard input.contains("\"dbSize\"") else { return file.lines.compactMap { row($0, in: file) } }
    let whole = input.looksLikeJSON ? objects(input.documents) : []
    guard whole.isEmpty else { return whole }
    // Warnings or prompts may surround the line of JSON.
    return file.lines.filter { Array(file.bytes[$0]).contains("\"dbSize\"") }.suffix(64).flatMap {
      objects(JSONParser.parse(file.excerpt($0)))
    }
  }

  private static func objects(_ parsed: ParsedDocuments) -> [EtcdDatabase] {
    parsed.documents.flatMap { $0.root.kind == .sequence ? $0.root.children : [$0.root] }
      .compactMap { answer in
        let status = EtcdMembersReader.status(of: answer)
        return database(
          endpoint: (answer["Endpoint"] ?? answer["endpoint"])?.text,
          id: status["header"]?["member_id"]?.text, version: status["version"]?.text,
          sizes: ["dbSize", "dbSizeInUse", "dbSizeQuota"].map { status.located($0) })
      }
  }

  /// Reads `-w fields`, in which `"Endpoint"` ends each record.
  private static func fields(in file: SourceFile) -> [EtcdDatabase] {
    var record: [String: Located<String>] = [:]
    return file.lines.compactMap { line in
      let words = file.wordRanges(in: line).map(file.located)
      guard words.count == 3 else { return nil }
      record[words[0].value.filter(\.isLetter)] = words[2].map { $0.filter { $0 != "\"" } }
      guard let endpoint = record["Endpoint"] else { return nil }
      defer { record = [:] }
      return database(
        endpoint: endpoint.value, id: record["MemberID"]?.value, version: record["Version"]?.value,
        sizes: ["DBSize", "DBSizeInUse", "DBSizeQuota"].map { record[$0] })
    }
  }

  /// `sizes` are the file size, the size in use and the quota, in bytes.
  private static func database(
    endpoint: String?, id: String?, version: String?, sizes: [Located<String>?]
  ) -> EtcdDatabase? {
    let numbers = sizes.map { $0.flatMap { Int($0.value) } }
    guard let size = numbers[0], size >= 0, let span = sizes[0]?.span else { return nil }
    var database = EtcdDatabase(
      member: endpoint ?? "", id: id.map(EtcdMembersReader.hexadecimal), size: size, at: span)
    database.sizeInUse = numbers[1].flatMap { $0 > 0 ? $0 : nil }
    database.quota = numbers[2] ?? 0 == 0 ? unreportedQuota(version: version) : numbers[2]
    return database
  }

  /// Returns the meaning of a quota of 0, which JSON omits. Early 3.6 releases report the default in this way, but
  /// etcdctl also prints 0 for an older server, which reports no quota at all.
  private static func unreportedQuota(version: String?) -> Int? {
    version?.hasPrefix("3.6.") == true ? EtcdDatabase.defaultQuota : nil
  }

  /// Reads a row that starts with an endpoint and a member ID. Its sizes are those of the file, the part
  /// in use and the quota, in this order.
  private static func row(_ line: Range<Int>, in file: SourceFile) -> EtcdDatabase? {
    let words = file.wordRanges(in: line).map(file.located)
      .map { $0.map { $0.filter { !",|│".contains($0) } } }.filter { !$0.value.isEmpty }
    guard words.count > 4, UInt64(words[1].value, radix: 16) != nil else { return nil }
    let sizes = zip(words, words.dropFirst()).compactMap { figure, unit in
      bytes(figure.value, unit.value).map { Located($0, figure.span.union(unit.span)) }
    }
    guard let size = sizes.first else { return nil }
    var database = EtcdDatabase(
      member: words[0].value, id: words[1].value, size: size.value.lowerBound, at: size.span)
    database.sizeInUse = sizes.dropFirst().first?.value.upperBound
    database.quota = sizes.dropFirst(2).first.flatMap { quota in
      if quota.value.lowerBound == 0 { return unreportedQuota(version: words[2].value) }
      // Quotas are usually whole GiB, and 2 GiB is printed as `2.1 GB`.
      let whole = (quota.value.upperBound >> 30) << 30
      return quota.value.contains(whole) ? whole : quota.value.upperBound
    }
    return database
  }

  /// Returns the sizes that a rounded figure allows.
  private static func bytes(_ figure: String, _ unit: String) -> ClosedRange<Int>? {
    guard let scale = units[unit], let value = Double(figure), (0..<10_000).contains(value) else {
      return nil
    }
    let error = figure.hasSubstring(".") ? 0.05 : 0.5
    return Int(max(0, value - error) * scale)...Int((value + error) * scale)
  }
}
