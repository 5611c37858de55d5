import CheckPipeline
import ClusterModel
import Foundation
import ProjectConfig
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// The law of templates: a load balancer's config gets the same findings when an Ansible role renders
/// it from variables.
@Suite struct TemplateLawTests {
  private static let formats: Set<FormatName> = [.haproxy, .nginx, .keepalived, .envoy, .kubeVIP]

  /// The examples in which a machine has a load balancer config of its own.
  static let examples: [String] = {
    let root = URL(filePath: #filePath).appending(path: "../../../../../examples").standardized.path
    let files = fixture { try FileManager.default.subpathsOfDirectory(atPath: root) }
    return Set(
      files.filter { $0.contains(/\/(haproxy|nginx|keepalived|envoy|kube-vip)\.\w+$/) }.map {
        "\(root)/" + $0.split(separator: "/").prefix(2).joined(separator: "/")
      }
    ).sorted()
  }()

  @Test func `the examples are found`() { #expect(Self.examples.count >= 10) }

  @Test(arguments: examples.sampled)
  func `a role gets the findings of the files that it renders`(_ example: String) throws {
    var options = Options()
    (options.paths, options.configuration) = ([example], .none)
    let reading = Reading.read(options)
    let configs = reading.parts.filter { Self.formats.contains($0.format) }
      .flatMap { [$0.anchor.file] + $0.includedFiles }.uniqued.compactMap(reading.file)
    let role = Self.role(of: configs, in: example, try #require(reading.clusters.first))
    let (_, templated, report) = try CheckedDirectory.check(role)
    #expect(report.problems.problems.isEmpty)
    #expect(report.clusters.flatMap(\.summary.notChecked).map(\.text) == [])
    let expected = Self.findings(Checking.report(of: reading, options: options), in: reading) {
      configs.map(\.id).contains($0.id)
    }
    let found = Self.findings(report, in: templated) { $0.path.contains("/roles/") }

    // Unlike a directory of configs, playbooks show that a load balancer is the only one.
    let isSingleInstance = { (finding: String) in finding.hasPrefix("lb-single-instance ") }
    let addedByPlaybooks = found.subtracting(expected).filter(isSingleInstance)
    let balancerCount = reading.clusters.first?.balancers.count(where: \.kind.isSelfHosted)
    #expect(addedByPlaybooks.isEmpty || balancerCount == 1)
    #expect(found == expected.union(addedByPlaybooks))

    // Edits to the rendered text would not apply to the template.
    #expect(report.findings.flatMap(\.fixes).flatMap(\.edits).isEmpty)
  }

  /// Returns the rule, file name and line of the findings in some files, and whether they are notes.
  private static func findings(
    _ report: CheckReport, in reading: Reading, where isWanted: (SourceFile) -> Bool
  ) -> Set<String> {
    Set(
      report.findings.filter { $0.rule != "placeholder-left" }.compactMap { finding in
        guard let file = reading.file(finding.span.file), isWanted(file) else { return nil }
        let line = LineMap(file.bytes).position(of: Int(finding.span.start)).line
        let name = file.name.replacing(".j2", with: "")
        return "\(finding.rule) \(name):\(line)\(finding.severity == .note ? " note" : "")"
      })
  }

  /// Returns a repository in which each number and address of the configs is a host variable. Hosts
  /// whose configs differ only in those values share a template.
  private static func role(of configs: [SourceFile], in example: String, _ cluster: Cluster)
    -> [(path: String, text: String)]
  {
    var templates: [(name: String, text: String, hosts: [String])] = []
    var variables: [String: String] = [:]
    for file in configs {
      let host = String(file.path.dropFirst(example.count + 1).prefix { $0 != "/" })
      var count = 0
      let text = file.text(file.span).replacing(/([\s"':=])(-?\d[\d.]*)/) { match in
        count += 1
        let name = "\(file.name.filter(\.isLetter))_\(count)"
        variables[host, default: ""] += "\(name): \"\(match.2)\"\n"
        return "\(match.1){{ \(name) }}"
      }
      if let index = templates.firstIndex(where: { $0.text == text }) {
        templates[index].hosts.append(host)
      } else {
        templates.append((file.name, text, [host]))
      }
    }
    let nodes = cluster.controlPlaneNodes
    let others = variables.keys.sorted().filter { name in !nodes.contains { $0.name == name } }
    let inventory =
      ["[k8s_masters]"] + nodes.map { "\($0.name) ansible_host=\($0.address?.value ?? $0.name)" }
      + ["[etcd:children]", "k8s_masters", "[edge]"] + others
    let plays = templates.enumerated().map { index, template in
      "- hosts: \(template.hosts.joined(separator: ","))\n  roles: [r\(index)]\n"
    }
    let first = "- hosts: k8s_masters[0]\n  tasks:\n  - template: {src: kubeadm.yaml.j2}\n"
    return [
      ("hosts.ini", inventory.joined(separator: "\n") + "\n"), ("site.yml", first + plays.joined()),
      ("templates/kubeadm.yaml.j2", kubeadm(of: cluster)),
    ] + variables.map { ("host_vars/\($0.key).yml", $0.value) }
      + templates.enumerated().flatMap { index, template in
        [
          ("roles/r\(index)/tasks/main.yml", "- template: {src: \(template.name).j2}\n"),
          ("roles/r\(index)/templates/\(template.name).j2", template.text),
        ]
      }
  }

  /// Returns the settings of a cluster that the load balancer rules compare with.
  private static func kubeadm(of cluster: Cluster) -> String {
    let flags = cluster.flagSets.filter { $0.component == .etcd && $0.format == .haplan }
      .flatMap(\.flags).uniqued(by: \.name)
    return """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: \(cluster.endpoint?.value ?? "api.example.org:6443")
      etcd:
        local:
          extraArgs: [\(flags.map { "{name: \($0.name), value: \"\($0.text ?? "")\"}" }.joined(separator: ", "))]

      """
  }
}
