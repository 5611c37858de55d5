internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the evidence about certificates and etcd's size that the Kubernetes API offers.
package enum MaintenanceObjects {
  /// The ConfigMaps in kube-system that publish a CA, each with its key.
  package static let authorityConfigMaps: KeyValuePairs<String, String> = [
    "kube-root-ca.crt": "ca.crt", "extension-apiserver-authentication": "client-ca-file",
  ]
  /// The reasons of the events by which k3s and RKE2 report on certificates (k3s pkg/certmonitor).
  package static let eventReasons = [
    "CertificateExpirationWarning", "CACertificateExpirationWarning", renewedReason,
  ]

  private static let renewedReason = "CertificateExpirationOK"
  private static let sizeKind = "HaplanStorageSize"
  private static let sizeMetric = "apiserver_storage_size_bytes"

  /// Returns an object with the size of the main etcd cluster, which an API server's metrics call `etcd-0`.
  package static func storageSizeObject(inMetrics text: [UInt8]) -> [UInt8]? {
    let prefix = Array((sizeMetric + "{").utf8)
    let samples = text.lines().lazy.filter { text[$0].starts(with: prefix) }
      .map { String(decoding: text[$0], as: UTF8.self) }
    guard let sample = samples.first(where: { $0.hasSubstring("\"etcd-0\"") }),
      let size = sample.split(separator: " ").last.flatMap({ Double($0) }),
      (0..<1e15).contains(size)
    else { return nil }
    return Array("{\n\"kind\": \"\(sizeKind)\",\n\"\(sizeMetric)\": \(Int(size))\n}".utf8)
  }

  /// Returns whether a file may hold any such evidence.
  static func appear(in input: FormatInput) -> Bool {
    input.contains(oneOf: "BEGIN CERTIFICATE", "CertificateExpiration", "HaplanStorageSize")
  }

  /// Returns the size of the one member that answered the API server. kOps's etcd-manager passes its
  /// `ETCD_` variables on to etcd (pkg/etcd/etcdprocess.go).
  static func databases(in objects: [DataNode]) -> [EtcdDatabase] {
    let pods = objects.filter { $0["metadata"]?["labels"]?["k8s-app"]?.text == "etcd-manager-main" }
    let containers: [DataNode] = pods.flatMap { $0["spec"]?["containers"]?.children ?? [] }
    let variables: [DataNode] = containers.flatMap { $0["env"]?.children ?? [] }
    let quotas: [Int] = variables.filter { $0["name"]?.text == "ETCD_QUOTA_BACKEND_BYTES" }
      .compactMap { Int($0["value"]?.text ?? "") }.filter { $0 > 0 }
    return objects.filter { $0["kind"]?.text == sizeKind }.compactMap { object in
      guard let figure = object.located(sizeMetric), let size = Int(figure.value) else {
        return nil
      }
      var database = EtcdDatabase(member: "", id: nil, size: size, at: figure.span)
      database.quota = quotas.max()
      return database
    }
  }

  /// Returns the longest-lived CA of each ConfigMap. The others in a bundle may be retired, or rotate by themselves.
  static func authorities(in objects: [DataNode]) -> [Certificate] {
    objects.compactMap { object in
      guard object["kind"]?.text == "ConfigMap",
        object["metadata"]?["namespace"]?.text == "kube-system",
        let name = object["metadata"]?.located("name"),
        let key = authorityConfigMaps.first(where: { $0.key == name.value })?.value,
        let pem = object["data"]?[key]?.text,
        let expires = X509.blocks(in: SourceFile(id: name.span.file, path: "", text: pem))
          .compactMap({ $0?.expires }).max()
      else { return nil }
      var certificate = Certificate(.ca, expires: expires, at: name.span)
      (certificate.authority, certificate.isOnEveryNode) = (name.value, true)
      return certificate
    }
  }

  /// Returns the certificates that events warn about. A warning outlives a renewal by up to an hour, so a later
  /// all-clear from the same node cancels it.
  static func certificates(inEvents objects: [DataNode]) -> [Certificate] {
    func time(_ event: DataNode) -> Int {
      event["lastTimestamp"].flatMap { Timestamp.seconds($0.text) } ?? 0
    }
    func node(_ event: DataNode) -> String { event["involvedObject"]?["name"]?.text ?? "" }
    let events = objects.filter {
      $0["kind"]?.text == "Event" && eventReasons.contains($0["reason"]?.text ?? "")
    }
    let renewals = Dictionary(
      events.filter { $0["reason"]?.text == renewedReason }.map { (node($0), time($0)) },
      uniquingKeysWith: max)
    return events.filter { time($0) > renewals[node($0)] ?? -1 }.flatMap { event -> [Certificate] in
      guard let message = event.located("message"), let place = event["reason"]?.valueSpan else {
        return []
      }
      var list = K3sCertificateList()
      for clause in message.value.split(separator: ", ") {
        list.add(clause.split(separator: " ").map(String.init), at: place, machine: node(event))
      }
      return list.certificates
    }
  }
}
