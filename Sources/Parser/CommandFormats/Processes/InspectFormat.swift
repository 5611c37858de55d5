internal import ClusterModel
package import FormatSupport
internal import Syntax

/// A container's command in the output of `docker inspect`, `crictl inspect` or `ctr containers
/// info`, or on its own as `kubectl -o jsonpath` prints it.
package enum InspectFormat: Format {
  private static let container: Signature = .all(
    .components, .any("\"Args\"", "\"runtimeSpec\"", "\"ociVersion\""))
  package static let signature: Signature = .any(container, "[\"etcd\",", "[\"kube-")
  package static let traits: [ReaderTrait] = [.neverEmbedded]

  package static func detect(_ input: FormatInput) -> Detection {
    input.looksLikeJSON && input.matches(container) || isCommand(input) ? .possible : .none
  }

  private static func isCommand(_ input: FormatInput) -> Bool {
    let text = input.file.bytes.drop { $0 <= 0x20 }
    return ["[\"etcd\",", "[\"kube-"].contains { text.starts(with: $0.utf8) }
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var parts: [ClusterFragment?] = []
    for root in input.documents.documents.map(\.root) {
      let isCommand = root.children.first?.kind == .scalar
      for container in root.kind == .sequence && !isCommand ? root.children : [root] {
        let spec = container["info"]?["runtimeSpec"] ?? container["Spec"]
        let own = isCommand ? root.children : spec?["process"]?["args"]?.children
        let words =
          own ?? [container["Path"]].compactMap(\.self) + (container["Args"]?.children ?? [])
        parts.append(
          RunningCommand.part(
            of: words.filter { $0.kind == .scalar }.map { Word($0.mappedText, span: $0.span) },
            in: input.file))
      }
    }
    return ReadResult(parts: parts.compactMap(\.self))
  }
}
