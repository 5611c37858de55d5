internal import ClusterModel
package import FormatSupport
package import SpecFormats
package import Syntax

extension DescriptionFormat {
  /// Returns the reason why a named file that resembles a description is not one.
  package static func nearMiss(in input: FormatInput) -> InputProblem? {
    let start = Span(input.file.id, 0, 0)
    if let list = ServerList(input.file),
      list.problems.isEmpty && !list.addresses.isEmpty || input.isSpreadsheet
    {
      return list.problems.first
        ?? InputProblem(
          "this is a list of servers without roles; to choose their roles, run `haplan plan \(ShellWord.quoted(input.file.path))`",
          start)
    }
    let documents = input.documents.documents.map(\.root).filter { DocumentOwner(of: $0) == nil }
    guard detect(input) != .none, input.documents.problems.isEmpty,
      let description = DescriptionFinder(input, documents: documents).groups.joined().first(
        where: { $0.statesNodes || $0.statesEtcd })
    else { return nil }
    let reading = DescriptionReading(description, in: input)
    guard !reading.namesOtherProduct, !reading.countsUnknownParts else { return nil }
    let typo = reading.marks.firstResult { mark -> InputProblem? in
      guard case .unreadKey(let concern) = mark.kind, case .spelling(let word) = concern?.hint
      else { return nil }
      return InputProblem("`\(mark.text)` was not understood; did you mean `\(word)`?", mark.span)
    }
    let missing = description.statesNodes ? "etcd: stacked" : "controlPlane: {count: 3}"
    return typo ?? reading.doubts.first
      ?? InputProblem(
        "nothing shows that this is a Kubernetes control plane; if it is, add a line such as `\(missing)`",
        start)
  }
}
