internal import ClusterModel
internal import Syntax

/// The output of `kubeadm certs check-expiration`, and of `k3s` or `rke2 certificate check --output table`.
package enum CertificateReportFormat: Format {
  private static let kind = "CertificateExpirationInfo"

  package static func detect(_ input: FormatInput) -> Detection {
    if input.hasObjects { return input.outline.has(kind: kind) ? .certain : .none }
    return input.contains("RESIDUAL TIME") && !input.looksLikeScript ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let certificates =
      input.hasObjects
      ? objects(in: input, &result.problems) : rows(in: input.file, &result.problems)
    if let first = certificates.first {
      var part = ClusterFragment(format: .certificateReport, anchor: first.span, isWhole: false)
      part.stated.upkeep.certificates = certificates
      result.parts = [part]
    }
    result.isRecognized = !result.parts.isEmpty || !result.problems.isEmpty
    if result.isRecognized { result.template = input.controlFlow }
    return result
  }

  /// Returns the role of one of kubeadm's certificates; `nil` if no service needs it.
  private static func role(ofKubeadm name: String) -> Certificate.Role? {
    Certificate.Role(rawValue: name.hasSuffix(".conf") ? String(name.dropLast(5)) : name)
  }

  private static func objects(in input: FormatInput, _ problems: inout [InputProblem])
    -> [Certificate]
  {
    problems += input.documents.problems
    let entries = input.documents.documents.map(\.root).filter { $0["kind"]?.text == kind }.flatMap
    {
      ($0["certificates"]?.children ?? []) + ($0["certificateAuthorities"]?.children ?? [])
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

  private static func rows(in file: SourceFile, _ problems: inout [InputProblem]) -> [Certificate] {
    var certificates: [Certificate] = []
    var host: String?
    for line in file.lines {
      let words = RunningCommand.words(line, file).map(file.located)
      host = promptHost(words) ?? host
      guard words.count > 4, var (role, issuer) = identify(words.map(\.value)) else { continue }
      let end = words.indices.first { $0 > 4 && words[$0].value == "UTC" }
      guard let end, let expires = seconds(words[end - 4..<end].map(\.value)) else {
        problems.report(
          "this row has no valid expiry date, such as `Mar 04, 2027 08:15 UTC`", words[0].span)
        continue
      }
      if words.last?.value == "yes" { issuer = .unknown }
      if words.contains(where: { $0.value.contains("CertSign") }) {
        role = [.etcdClient, .etcdPeer, .etcdServer, .etcdCA].contains(role) ? .etcdCA : .ca
      }
      var certificate = Certificate(
        role, expires: expires, at: words[0].span.union(words[end].span), machine: host)
      certificate.issuer = issuer
      certificates.append(certificate)
    }
    return certificates
  }

  private static func identify(_ words: [String]) -> (Certificate.Role, Certificate.Issuer)? {
    if let role = role(ofKubeadm: words[0]) { return (role, .kubeadm) }
    let file = CertificateFiles.k3sFiles.first { PathName.base($0.key) == words[0] }
    return file.map { ($0.value, .k3s) }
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
    guard let month = CronSchedule.months.firstIndex(of: words[0].lowercased()), numbers.count == 4
    else { return nil }
    return Timestamp.seconds(
      year: numbers[1], month: month + 1, day: numbers[0], hour: numbers[2], minute: numbers[3])
  }
}
