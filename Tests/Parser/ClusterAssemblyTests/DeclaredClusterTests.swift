import ClusterAssembly
import ClusterModel
import Syntax
import Testing

/// Declared paths form exactly one cluster, regardless of the link rules.
@Suite struct DeclaredClusterTests {
  private static let lines = [
    ("a/hosts.ini", "ansible-inventory all nodes m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3"),
    ("a/m1/kube-apiserver.service", "systemd-unit kube-apiserver --secure-port=6443"),
    ("b/kubeadm.yaml", "kubeadm endpoint lb:6443"),
  ]

  private static func documents() throws -> [Document] {
    try lines.enumerated().map { number, line in
      Document(try FragmentLine(line.1, number: number).part, path: line.0, root: ".")
    }
  }

  @Test func `declared files are joined, and no other file joins them`() throws {
    var options = Assembly.Options()
    options.declared = [DeclaredCluster(name: "north", paths: ["a/hosts.ini", "b"])]
    for documents in [try Self.documents(), try Self.documents().reversed()] {
      let assembly = Assembly(documents, options: options) { _ in nil }
      #expect(assembly.clusters.map(\.name) == ["north", "a"])
      #expect(assembly.clusters.map(\.files) == [[FileID(0), FileID(2)], [FileID(1)]])
      #expect(assembly.dispositions[FileID(2)] == Disposition(.member, .declared))
    }
  }

  @Test func `a listed file is used even if it is named like an example`() throws {
    let files = try Self.documents().map { document in
      var file = InputFile(id: document.file, path: document.path, root: ".")
      file.documents = [document]
      if document.path == "b/kubeadm.yaml" { file.limit = .sample }
      return file
    }
    #expect(
      SourceSelection(files).exclusions.map(\.disposition) == [Disposition(.ignored, .example)])
    let declared = DeclaredCluster(name: "north", paths: ["a", "b/kubeadm.yaml"])
    #expect(SourceSelection(files, declared: [declared]).documents.count == 3)
  }
}
