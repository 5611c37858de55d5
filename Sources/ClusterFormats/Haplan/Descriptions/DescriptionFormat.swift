internal import ClusterModel
internal import Syntax

/// A cluster that is described in the user's own words, in YAML or JSON.
package enum DescriptionFormat: Format {
  /// The words lack their first letter, so that they match in camel case too.
  package static let signature: Signature = .any(
    "haplan", .test { $0.isNamedCluster },
    .all(
      .any("aster", "ASTER", "lane", "LANE", "tcd", "TCD", "k3s", "rke2", stacked),
      .test { $0.isData },
      .any(stacked, .test { !$0.belongsToAnotherTool })))

  private static let stacked: Signature = .any("tacked", "TACKED")

  package static func detect(_ input: FormatInput) -> Detection {
    // haplan's own reports, which have a `formatVersion`, list clusters too.
    input.isPage || input.looksLikeScript || input.file.name.hasSubstring("tfvars")
      || input.outline.has(key: "formatVersion")
      ? .none : .possible
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ClaimResolver(input, formats: ReadResult()).result
  }

  /// Returns the facts and the problems of the descriptions that are used.
  static func result(of found: [DescriptionReading], excess: Span?, in input: FormatInput)
    -> ReadResult
  {
    if let excess {
      return ReadResult(
        exceeding: InputProblem(
          "the number of clusters exceeds the limit of \(DescriptionFinder.maxClusters) in one description; split the file",
          excess))
    }
    var result = ReadResult()
    result.isRecognized = true
    result.parts = found.filter(\.doubts.isEmpty).map { reading in
      var part = reading.part
      part.stated.marks += reading.marks
      return part
    }
    result.problems =
      found.flatMap { $0.doubts + $0.otherProblems }.uniqued
      + Formats.addresses(in: result, of: input.file.id)
    return result
  }

  /// Returns whether another format certainly owns a file that lists machines.
  static func isOtherConfig(_ input: FormatInput) -> Bool {
    let other = Formats.read(input)
    guard other.parts.contains(where: { !$0.stated.isDescription }) else {
      return other.parts.isEmpty && input.hasObjects && !input.hasOurHeader
    }
    return other.template != nil || ClaimResolver(input, formats: other).isFormatCertain
  }
}
