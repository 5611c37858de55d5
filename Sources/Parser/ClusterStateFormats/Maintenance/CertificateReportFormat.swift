internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The output of `kubeadm certs check-expiration`, and of `k3s` or `rke2 certificate check` in any format.
package enum CertificateReportFormat: Format {
  private static let kind = "CertificateExpirationInfo"

  private static let k3sData: Signature = .any("\"ExpiryTime\"", " expirytime: ")
  private static let report: Signature = .any(
    .all("EXPIRES", .any("RESIDUAL", ".crt")), k3sData, ".crt: certificate ")
  package static let signature: Signature = .any(.words([kind]), report)

  package static func detect(_ input: FormatInput) -> Detection {
    if input.hasObjects { return input.outline.has(kind: kind) ? .certain : .none }
    return input.matches(report) && !input.looksLikeScript ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let certificates =
      if input.hasObjects {
        objects(in: input, &result.problems)
      } else if input.matches(k3sData) {
        k3sEntries(in: input, &result.problems)
      } else {
        rows(in: input.file, &result.problems)
      }
    if let first = certificates.first {
      var part = ClusterFragment(format: .certificateReport, anchor: first.span, isWhole: false)
      part.stated.maintenance.certificates = certificates
      result.parts = [part]
    }
    result.isRecognized = !result.parts.isEmpty || !result.problems.isEmpty
    if result.isRecognized { result.template = input.controlFlow }
    return result
  }

  /// Returns the role of one of kubeadm's certificates; `nil` if no component names it.
  private static func role(ofKubeadm name: String) -> Certificate.Role? {
    Certificate.Role(rawValue: name.hasSuffix(".conf") ? String(name.dropLast(5)) : name)
  }

  private static func objects(in input: FormatInput, _ problems: inout [InputProblem])
    -> [Certificate]
  {
    problems += input.documents.problems
    let reports = input.documents.documents.map(\.root).filter { $0["kind"]?.text == kind }
    let entries: [DataNode] = reports.flatMap { report in
      ["certificates", "certificateAuthorities"].flatMap { report[$0]?.children ?? [] }
    }
    return entries.compactMap { entry in
      guard entry["missing"]?.bool() != true, let date = entry.located("expirationDate"),
        let role = role(ofKubeadm: entry["name"]?.text ?? "")
      else { return nil }
      guard let expires = Timestamp.seconds(date.value) else {
        problems.report("expirationDate must be a time such as 2027-03-04T08:15:00Z", date.span)
        return nil
      }
      var certificate = Certificate(role, expires: expires, at: date.span)
      certificate.issuer = entry["externallyManaged"]?.bool() == true ? .unknown : .kubeadm
      return certificate
    }
  }

  /// Reads `--output json`, or `--output yaml`, whose keys are in lowercase.
  private static func k3sEntries(in input: FormatInput, _ problems: inout [InputProblem])
    -> [Certificate]
  {
    func value(_ key: String, in node: DataNode) -> DataNode? {
      node[key] ?? node[key.inLowercase]
    }
    problems += input.documents.problems
    var list = K3sCertificateList()
    for entry in input.documents.documents.flatMap({
      value("Certificates", in: $0.root)?.children ?? []
    }) {
      guard let date = value("ExpiryTime", in: entry) else { continue }
      let words =
        ["Filename", "Subject"].map { value($0, in: entry)?.text ?? "" }
        + (value("Usages", in: entry)?.children ?? []).map(\.text) + [date.text]
      if !list.add(words, at: date.valueSpan, machine: nil) {
        problems.report("the expiry must be a time such as 2027-03-04T08:15:00Z", date.valueSpan)
      }
    }
    return list.certificates
  }

  /// Reads table rows and log lines.
  private static func rows(in file: SourceFile, _ problems: inout [InputProblem]) -> [Certificate] {
    var certificates: [Certificate] = []
    var list = K3sCertificateList()
    var host: String?
    for line in file.lines {
      let words = words(line, file)
      host = promptHost(words) ?? host
      guard words.count > 3 else { continue }
      let texts = words.map(\.value)
      let end = texts.indices.first { $0 > 4 && texts[$0] == "UTC" }
      let expires = end.flatMap { seconds(Array(texts[$0 - 4..<$0])) }
      let span = words[0].span.union(words[end ?? words.count - 1].span)
      let role = words.count > 4 ? role(ofKubeadm: texts[0]) : nil
      if let role, let expires {
        var certificate = Certificate(role, expires: expires, at: span, machine: host)
        certificate.issuer = texts.last == "yes" ? .unknown : .kubeadm
        certificates.append(certificate)
      } else if role != nil || !list.add(texts, expires: expires, at: span, machine: host) {
        problems.report(
          "this row has no valid expiry date, such as `Mar 04, 2027 08:15 UTC`", words[0].span)
      }
    }
    return certificates + list.certificates
  }

  /// Splits a line at blanks, at the quotes of a log message, and at the no-break spaces of a web page.
  private static func words(_ line: Range<Int>, _ file: SourceFile) -> [Located<String>] {
    line.split { file.isWhitespace(at: $0) || file.bytes[$0] == UInt8(ascii: "\"") }
      .map(file.located)
  }

  /// Returns the host in a prompt such as `root@m2:~# kubeadm …`, or in a heading of `ansible`.
  private static func promptHost(_ words: [Located<String>]) -> String? {
    let words = words.map(\.value)
    guard words.count > 2 else { return nil }
    if words[1] == "|", ["CHANGED", "SUCCESS"].contains(words[2]) { return words[0] }
    guard words.contains("check-expiration") || words.contains("certificate"),
      let at = words[0].firstIndex(of: "@")
    else { return nil }
    return String(words[0][at...].dropFirst().prefix { !":]#$".contains($0) })
  }

  /// Parses the words of `Mar 04, 2027 08:15`.
  private static func seconds(_ words: [String]) -> Int? {
    let numbers = words.dropFirst().flatMap { $0.split { ",:".contains($0) } }.compactMap {
      Int($0)
    }
    guard let month = CronSchedule.months.firstIndex(of: words[0].inLowercase), numbers.count == 4
    else { return nil }
    return Timestamp.seconds(
      year: numbers[1], month: month + 1, day: numbers[0], hour: numbers[2], minute: numbers[3])
  }
}
