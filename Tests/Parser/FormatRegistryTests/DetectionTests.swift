import ClusterModel
import Foundation
import Syntax
import TestSupport
import Testing

@testable import CommandFormats
@testable import FormatRegistry
@testable import FormatSupport
@testable import ProvisioningFormats

@Suite("Choosing the formats that read a file")
struct DetectionTests {
  private static let top = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .appendingPathComponent("../../..").standardizedFileURL

  private static func files(in directory: String) -> [SourceFile] {
    let paths = FileManager.default.enumerator(
      at: top.appendingPathComponent(directory), includingPropertiesForKeys: nil)
    return (paths?.allObjects ?? []).compactMap { $0 as? URL }
      .compactMap { url in
        (try? Data(contentsOf: url)).map {
          SourceFile(id: FileID(0), path: url.path, bytes: Array($0))
        }
      }
  }

  private static let examples = files(in: "examples")

  private func input(_ text: String, path: String = "x") -> FormatInput {
    FormatInput(SourceFile(id: FileID(0), path: path, text: text))
  }

  @Test func `every format is registered once`() {
    let declared = Self.files(in: "Sources").flatMap { file in
      String(decoding: file.bytes, as: UTF8.self).split(separator: "\n")
        .filter { $0.hasSuffix(": Format {") }
        .map { String($0.dropLast(": Format {".count).split(separator: " ").last ?? "") }
    }
    #expect(declared.count > 40)
    #expect(declared.sorted() == Formats.all.map { "\($0.format)" }.sorted())
  }

  @Test func `a format's category hides no example that the format detects`() {
    #expect(Self.examples.count > 20)
    for file in Self.examples.sampled(every: 5) {
      let input = FormatInput(file)
      for (format, category) in Formats.all where input.mayBe(format) {
        // This category depends on what the other formats recognize, not on the file.
        if case .unclaimed = category { continue }
        #expect(category.includes(input), "\(format): \(file.path)")
      }
    }
  }

  @Test func `objects in a script are read by the script's reader only`() {
    let pod = "apiVersion: v1\nkind: Pod\nspec: {containers: [{command: [etcd]}]}\n"
    func formats(_ text: String) -> [String] { Formats.detected(in: input(text)).map { "\($0)" } }
    #expect(formats(pod) == ["StaticPodFormat"])
    #expect(formats("#!/bin/sh\ncat <<EOF\n\(pod)EOF\n") == ["CommandLineFormat"])
    #expect(formats("[Service]\nExecStart=/usr/bin/etcd\n").contains("SystemdUnitFormat"))
  }

  @Test(arguments: [
    ("app.yaml", "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: master-upstream\n"),
    (
      "play.yml",
      "- hosts: web\n  tasks:\n    - name: list the pods\n      ansible.builtin.shell: kubectl get pods\n"
    ),
    (
      "NEWS",
      "* The object is stored in etcd by the container.\n* Tested on kubeadm, k3s and kube-apiserver.\n"
    ),
    ("main.tf", "resource \"gitlab_project\" \"p\" {\n  name = \"p\"\n}\n"),
    (
      "DEVICE-MIB",
      "counter OBJECT-TYPE\n  STATUS current\n  DESCRIPTION \"the master has started\"\n"
    ),
  ])
  func `a file with near misses has no signature`(path: String, text: String) {
    // The signature of a Terraform file depends on its module, which a run reads first.
    let file = SourceFile(id: FileID(0), path: path, text: text)
    #expect(!FormatInput(file, companions: Workspace(file)).hasSignature)
  }

  @Test(arguments: [
    "etcd --name a", "sudo kubeadm init", "/usr/bin/etcd", "k3s server", "hyperkube apiserver",
    "etcd $ARGS",
    "curl -sfL https://get.k3s.io | sh", "systemctl enable rke2-server", "etcd stray --name a",
    "etcd stray \\",
  ])
  func `a command is not mistaken for a sentence`(line: String) {
    #expect(input("We store it in etcd today.\n\(line)\n").mayBe(CommandLineFormat.self))
  }

  private final class Workspace: Companions {
    private(set) var runContext: AnyObject?
    init(_ file: SourceFile) { runContext = ProvisioningContext(inputs: [file], companions: self) }
    func file(_ path: String) -> SourceFile? { nil }
    func files(inDirectory directory: String, ending: String) -> [SourceFile] { [] }
  }

  @Test func `the scanner finds the same words as a search for each`() {
    let words = Formats.signatures.words.filter { !$0.isKey }
    var random = SeededRandom(7)
    func next(_ limit: Int) -> Int { random.below(limit) }
    // Each word alone touches both ends of the text. The mixtures overlap whole and cut words.
    let mixtures = (0..<100).map { _ in
      (0..<6).map { _ in String(words[next(words.count)].text.dropFirst(next(2)).dropLast(next(2)))
      }.joined()
    }
    let long = mixtures.joined(separator: String(repeating: " ", count: WordScanner.longText / 50))
    for text in words.map(\.text) + mixtures + [long] {
      let found = Set(Formats.scanner.scan(Array(text.utf8)).ids)
      let expected = words.filter {
        strstr($0.ignoresCase ? text.lowercased() : text, $0.text) != nil
      }.map(\.id)
      #expect(found.intersection(words.map(\.id)) == Set(expected), "\(text)")
    }
  }

  @Test(arguments: [
    ("nodes:", true), ("  \"nodes\" : []", true), ("> nodes: x", true), ("nodes", false),
    ("subnodes: x", false), ("the nodes are: x", false),
  ])
  func `a key is a whole word before a colon`(text: String, isKey: Bool) {
    #expect(input(text).matches(.key("nodes")) == isKey)
  }

  @Test(arguments: [
    ("---\napiVersion: v1\nkind: List\nitems:\n- a: b\n# c\n---\nkind: X\napiVersion: y\n", true),
    ("$ cat a.yaml\napiVersion: v1\nkind: Pod\n", false),
    ("apiVersion: v1\nkind: Pod\napiVersion: v1\nkind: Secret\n", false),
    ("apiVersion: v1\nkind: Pod\n---\nnodes: []\n", false),
  ])
  func `a manifest has only objects at the top level`(text: String, isManifest: Bool) {
    #expect(input(text).outline.isManifest == isManifest)
  }
}
