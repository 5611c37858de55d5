internal import ClusterModel
internal import Syntax

extension [Violation] {
  /// Moves the violations in rendered templates to the templates themselves. Those that rest on
  /// uncertain text are dropped, and a line that is wrong for several hosts is reported for the first.
  /// If it stops a component, it does so on all of those hosts.
  func locatedInTemplates(_ files: [SourceFile]) -> [Violation] {
    func origin(_ span: Span) -> TemplateOrigin? { files[span.file]?.origin }
    var firstRenderings: [Span: FileID] = [:]
    var otherFailures: [Span: [Invocation]] = [:]
    let located = compactMap { found -> Violation? in
      let places = [found.span] + found.related.map(\.span)
      guard (places + found.causes).contains(where: { origin($0) != nil }) else { return found }
      guard !places.contains(where: { origin($0)?.isUncertain($0) == true }) else { return nil }
      var violation = found
      violation.span = files.source(of: found.span)
      let first = firstRenderings[violation.span] ?? found.span.file
      guard first == found.span.file else {
        otherFailures[violation.span, default: []] += found.failingInvocations
        return nil
      }
      firstRenderings[violation.span] = first
      let definition = origin(found.span)?.definition(of: found.span)
      // The variable shows the value, whereas the template has the same line for every host.
      let related = found.related.map { other in
        let definition = origin(other.span)?.definition(of: other.span)
        return Violation.Related(other.message, at: definition ?? files.source(of: other.span))
      }
      violation.related =
        ((definition.map { [.init("the value is set here", at: $0)] } ?? []) + related)
        .filter { $0.span != violation.span }.uniqued(by: \.span)
      violation.causes = found.causes.map(files.source).uniqued
      return violation
    }
    return located.map { first in
      var violation = first
      let others = otherFailures[first.span] ?? []
      let hosts = others.compactMap(\.machine).uniqued
      violation.failingInvocations += others
      if !hosts.isEmpty {
        violation.notes.append("startup also fails on \(Words.few(hosts, limit: 3))")
      }
      return violation
    }
  }
}
