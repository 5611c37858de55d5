package import FormatSupport
internal import Syntax

/// Cluster API objects, v1alpha3 to v1beta2: Clusters, control planes, infrastructure and workers.
/// Objects that refer to each other form one cluster.
package enum ClusterAPIFormat: Format {
  package static let signature: Signature = .any(
    .words([ClusterAPIObject.group]), Kustomization.signature)

  package static func detect(_ input: FormatInput) -> Detection {
    let outline = input.outline
    let isOurs = outline.has(anyGroup: [ClusterAPIObject.controlPlaneGroup, ClusterAPIObject.group])
    if isOurs || ClusterAPIObject.hostedKinds.contains(where: { outline.has(kind: $0) }) {
      return .certain
    }
    return outline.has(kind: "List") || input.matches(Kustomization.signature) ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    if input.matches(Kustomization.signature), let overlay = Overlay.containing(input) {
      if let part = overlay.unevaluatedPart(input) { return ReadResult(parts: [part]) }
      if overlay.isComponent { return ReadResult() }
    }
    let documents = input.documents.documents.map(\.root).flatMap { root in
      [root]
        + (input.matches(Kustomization.signature)
          ? Kustomization.patches(in: root, of: input.file) : [])
    }
    let reader = ClusterAPIReader(documents, in: input)
    var result = reader.result
    result.blankCount = reader.countOfTemplate
    // Embedded commands and files contain cloud-init templates, so only a syntax error shows that
    // the manifest itself is a template.
    result.addSyntaxProblems(of: input, detect: detect(input), documents: [])
    return result
  }
}
