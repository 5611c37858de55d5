package import ClusterModel
package import Syntax

extension ParsedDocuments {
  /// The place at which a syntax error stopped the parser, if one did.
  package var stop: Span? { isCut ? problems.last?.span : nil }

  /// Returns whether template syntax in `file` may explain the first problem.
  package func mayBeTemplate(_ file: SourceFile) -> Bool {
    guard let place = problems.firstResult(\.span) else { return false }
    return TemplateScan.isName(file.name) || TemplateScan.firstControlFlow(in: file) != nil
      || TemplateScan.firstPlaceholderLine(in: file, above: place) != nil
      || TemplateScan.line(of: place, in: file) != nil
  }
}

extension MissingFact {
  /// Creates the fact that a manifest, which `file` writes to `path` on a node, does not parse.
  package init(unparsedManifest path: String?, isKubeVIP: Bool, at place: Span, in file: SourceFile)
  {
    let line = LineMap(file.bytes).position(of: Int(place.start)).line
    let name = path.map { PathName.base($0) } ?? "a manifest"
    self.init(
      unevaluated: isKubeVIP ? Topic.vip.rawValue : "manifest",
      "\(name) was not read because of invalid YAML at \(file.name):\(line)", at: place,
      evaluation: .output("a node's copy of \(path ?? "that manifest")"))
  }
}
