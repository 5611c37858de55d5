internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The `ETCDSnapshotFile` objects of k3s and RKE2.
package enum SnapshotFormat: Format {
  package static let signature: Signature = "ETCDSnapshotFile"

  package static func detect(_ input: FormatInput) -> Detection {
    input.looksLikeScript ? .none : .possible
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var problems: [InputProblem] = []
    var result = ReadResult(ofObjectsIn: input) { objects in
      let files = objects.filter { $0["kind"]?.text == "ETCDSnapshotFile" }
      guard let anchor = files.first?["kind"]?.valueSpan else { return nil }
      var part = ClusterFragment.live(.nodeDump, at: anchor)
      part.stated.maintenance.snapshots = files.compactMap { attempt($0, problems: &problems) }
      return part
    }
    result.problems += problems
    return result
  }

  private static func attempt(_ object: DataNode, problems: inout [InputProblem])
    -> SnapshotAttempt?
  {
    let (spec, status) = (object["spec"], object["status"])
    guard let node = spec?.located("nodeName"),
      let created = status?.located("creationTime") ?? status?["error"]?.located("time")
    else { return nil }
    guard let time = Timestamp.seconds(created.value) else {
      problems.append(
        InputProblem(
          "this is not a valid time; expected one such as 2027-03-04T08:15:00Z", created.span))
      return nil
    }
    return SnapshotAttempt(
      node: node.value,
      isRemote: spec?["s3"]?.kind == .mapping || spec?["location"]?.text.hasPrefix("s3:") == true,
      time: time, error: status?["error"]?.located("message")?.span)
  }
}
