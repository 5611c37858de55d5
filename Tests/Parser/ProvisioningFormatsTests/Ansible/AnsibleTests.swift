import ClusterModel
import FormatRegistry
import FormatSupport
import Foundation
import Syntax
import TestSupport
import Testing

/// Compares haplan with Ansible on random inventories. Both must find the same hosts, groups and
/// variables, and reject the same files.
@Suite struct AnsibleTests {
  /// Ansible's view of one inventory. A rejected inventory is decoded as `nil`.
  private struct Answer: Decodable {
    let groups: [String: [String]]
    let hosts: [String: [String: String]]
  }

  static let count = ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] == "1" ? 1500 : 80

  @Test(.slow, .requires("ansible-inventory")) func `inventories are read as Ansible reads them`()
    throws
  {
    let directory = try TemporaryDirectory()
    var paths: [String] = []
    for number in 0..<Self.count {
      var maker = InventoryGenerator(seed: UInt64(number + 1))
      paths.append(try maker.write(to: directory.file("\(number)")))
    }
    let answers = try #require(try ask(paths, directory))
    #expect(answers.count == paths.count)
    var refused = 0
    for (path, answer) in zip(paths, answers) {
      let reading = read(path)
      guard let answer else {
        refused += 1
        #expect(!reading.problems.isEmpty, "Ansible refuses it: \(text(path))")
        continue
      }
      #expect(reading.problems.map(\.message) == [], "Ansible takes it: \(text(path))")
      compare(reading.parts.first, answer, path)
    }
    // The sample must include some invalid inventories, and more valid ones.
    #expect(refused >= 3 && refused < Self.count / 2)
  }

  private func text(_ path: String) -> String {
    (try? String(contentsOfFile: path, encoding: .utf8)) ?? path
  }

  private func compare(_ part: ClusterFragment?, _ answer: Answer, _ path: String) {
    func list(_ name: String) -> [String] { answer.groups[name] ?? [] }
    guard let part else {
      Issue.record("not read: \(text(path))")
      return
    }
    #expect(part.nodes.map(\.name) == list("kube_control_plane"), "\(text(path))")
    #expect(part.members.compactMap(\.node?.value) == list("etcd"), "\(text(path))")
    let workers = Set(list("kube_node")).subtracting(list("kube_control_plane"))
    #expect(part.stated.workers?.value == workers.count, "\(text(path))")
    for node in part.nodes {
      let variables = answer.hosts[node.name] ?? [:]
      let expected =
        variables["access_ip"] ?? variables["ip"] ?? variables["ansible_host"]
        ?? (IPAddress.parse(node.name) == nil ? nil : node.name)
      #expect(node.address?.value == expected, "\(node.name) of \(path): \(text(path))")
    }
    for (index, host) in list("etcd").enumerated() where index < part.members.count {
      let name = answer.hosts[host]?["etcd_member_name"] ?? "etcd\(index + 1)"
      #expect(part.members[index].name?.value == name, "\(host) of \(path): \(text(path))")
    }
    if let first = list("kube_control_plane").first {
      #expect(
        part.kubernetesVersion?.value == answer.hosts[first]?["kube_version"],
        "\(path): \(text(path))")
    }
    if let first = list("etcd").first, !list("kube_control_plane").isEmpty {
      let stated = part.flagSets.lazy.compactMap { $0.flag("election-timeout") }
        .first { $0.text != nil }?.text
      let expected = answer.hosts[first]?["etcd_election_timeout"]
      if let expected { #expect(stated == expected, "\(path): \(text(path))") }
    }
  }

  private func read(_ path: String) -> ReadResult {
    let bytes = FileManager.default.contents(atPath: path) ?? Data()
    let file = SourceFile(id: FileID(0), path: path, bytes: Array(bytes))
    return Formats.read(FormatInput(file, companions: DiskCompanions()))
  }

  /// Runs Ansible on the inventories, or returns `nil` if Ansible is not available.
  private func ask(_ paths: [String], _ directory: TemporaryDirectory) throws -> [Answer?]? {
    let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
      .deletingLastPathComponent().deletingLastPathComponent()
    let script = root.appendingPathComponent("../haplan/CommandTests/Fixtures/inventories.py").path
    let output = directory.file("answers").path
    for python in ["python3", "/usr/bin/python3"] {
      guard try ChildProcess([python, script, output] + paths).run().status == 0 else { continue }
      let lines = try String(contentsOfFile: output, encoding: .utf8).split(separator: "\n")
      return lines.map { try? JSONDecoder().decode(Answer.self, from: Data($0.utf8)) }
    }
    return nil
  }
}

/// Reads an input's companion files from disk.
private final class DiskCompanions: Companions {
  func file(_ path: String) -> SourceFile? {
    var isDirectory: ObjCBool = false
    guard FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory),
      !isDirectory.boolValue, let bytes = FileManager.default.contents(atPath: path)
    else { return nil }
    return SourceFile(id: FileID(1), path: path, bytes: Array(bytes))
  }

  func files(inDirectory directory: String, ending: String) -> [SourceFile] { [] }

  func names(inDirectory directory: String) -> (files: [String], directories: [String]) {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? []
    let isFile = { (name: String) in self.file("\(directory)/\(name)") != nil }
    return (names.filter(isFile), names.filter { !isFile($0) })
  }
}
