internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The status message of OpenShift's etcd operator, such as `2 of 3 members are available, m1 is
/// unhealthy`. It appears in `oc get clusteroperators`, in object conditions and in `describe`
/// output (cluster-etcd-operator pkg/etcdcli).
package enum EtcdOperatorFormat: Format {
  private static let availabilityMarker: StaticString = " members are available"

  package static let signature: Signature = .words(["\(availabilityMarker)"])

  package static func detect(_ input: FormatInput) -> Detection {
    let kinds = ["ClusterOperator", "ClusterOperatorList", "Etcd", "EtcdList", "List"]
    let isAsked =
      input.hasObjects ? kinds.contains { input.outline.has(kind: $0) } : input.isSavedOutput
    return isAsked ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let file = input.file
    // Several conditions repeat the message. The last one wins.
    let lines = file.lines.filter { Array(file.bytes[$0]).contains(availabilityMarker) }
    guard let line = lines.last else { return ReadResult() }
    let words = file.wordRanges(in: line).map(file.located)
    let silent = zip(words, words.dropFirst(2)).filter { $1.value.hasPrefix("unhealthy") }.map(\.0)
    // `3 members are available`, `2 of 3 members are available`
    let number = zip(words, words.dropFirst()).first { $1.value == "members" }?.0
    guard let total = number.flatMap({ Int($0.value) }),
      (1...MachineLimit.most).contains(total)
    else { return ReadResult() }
    let members =
      silent.map { MemberFact(name: $0, node: $0, at: $0.span) }
      + (silent.count..<max(total, silent.count)).map { _ in MemberFact(at: file.span(line)) }
    guard var part = EtcdMembersReader.part(of: members, isComplete: true) else {
      return ReadResult()
    }
    part.topology = Located(.stacked, part.anchor)
    part.stated.outages = silent.map { Outage(.etcdMember, $0.value, .silent, at: $0.span) }
    // `2 of 3 members are available` vouches for the others only if it names each one that is not.
    let available = zip(words, words.dropFirst()).first { $1.value == "of" }.flatMap {
      Int($0.0.value)
    }
    if total - silent.count <= available ?? total {
      part.stated.presence.sightings = [Sighting(.etcdMember, "", .reportedHealthy)]
    }
    return ReadResult(parts: [part])
  }
}
