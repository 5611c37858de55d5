internal import ClusterModel
internal import ComponentFormats
package import FormatSupport
internal import Syntax

/// Adds certificates and the size in the API's metrics to the parts that other formats have read from a file.
package enum MaintenanceReader {
  /// Adds the file's certificates, snapshots and database sizes to its fragments.
  package static func add(to result: inout ReadResult, of input: FormatInput) {
    guard !result.parts.isEmpty, !input.isPage else { return }
    for index in result.parts.indices where input.isFile && result.parts[index].isPerMachine {
      let part = result.parts[index]
      guard !part.isLive, part.explicitMachine == nil else { continue }
      let files = CertificateFiles(of: part, input)
      result.parts[index].stated.maintenance.certificates += files.certificates
      result.problems += files.problems
    }
    if input.hasObjects { addObjects(of: input, to: &result.parts[result.parts.count - 1]) }
  }

  private static func addObjects(of input: FormatInput, to part: inout ClusterFragment) {
    lazy var objects = input.documents.documents.flatMap(\.root.objects)
    if input.contains("startedAt") {
      part.stated.maintenance.certificates += loopbackCertificates(in: objects)
    }
    if MaintenanceObjects.appear(in: input) {
      part.stated.maintenance.certificates +=
        MaintenanceObjects.authorities(in: objects)
        + MaintenanceObjects.certificates(inEvents: objects)
      part.stated.maintenance.databases += MaintenanceObjects.databases(in: objects)
    }
    if input.contains("ownerReferences"), let hosted = HostedControlPlane.missingFact(in: objects) {
      part.missingFacts.append(hosted)
    }
  }

  /// Returns the certificate that each running API server created for its own client at startup. It lasts
  /// one year, and three from 1.33 (k8s.io/apiserver pkg/server/options/serving_with_loopback.go).
  private static func loopbackCertificates(in objects: [DataNode]) -> [Certificate] {
    lazy var newest = objects.flatMap(updateTimes).max()
    return objects.compactMap { object in
      guard let pod = ComponentPod(object), pod.component == .apiServer,
        let status = object["status"]?["containerStatuses"]?.children.first(where: {
          $0["name"]?.text == Component.apiServer.program
        }), let start = status["state"]?["running"]?.located("startedAt"),
        let started = Timestamp.seconds(start.value),
        let tag = status["image"]?.text.prefix(while: { $0 != "@" }).split(separator: ":").last,
        let version = KubernetesVersion.parse(String(tag)), version.major == 1
      else { return nil }
      var certificate = Certificate(
        .loopback, expires: started + (version.minor < 33 ? 365 : 1096) * 86_400, at: start.span,
        machine: pod.machine.value)
      certificate.checkedAt = max(started, newest ?? started)
      return certificate
    }
  }

  /// Returns the times at which an object was last updated.
  private static func updateTimes(of object: DataNode) -> [Int] {
    let conditions = (object["status"]?["conditions"]?.children ?? []).flatMap {
      [$0["lastHeartbeatTime"], $0["lastTransitionTime"]]
    }
    return (conditions + [object["spec"]?["renewTime"], object["metadata"]?["creationTimestamp"]])
      .compactMap { $0.flatMap { Timestamp.seconds($0.text) } }
  }
}
