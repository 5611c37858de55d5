import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import TestSupport
import Testing

/// A long lease in a place without a reader never leaves a limit met.
@Suite struct UnreadSettingLawTests {
  private static let task = """
    - hosts: all
      tasks:
        - lineinfile:
            path: /etc/kubernetes/manifests/kube-scheduler.yaml
            line: '    - --leader-elect-lease-duration=150s'

    """
  private static let script = """
    #!/bin/sh
    sed -i '/- kube-controller-manager/a\\    - --leader-elect-lease-duration=150s' "$MANIFEST"

    """
  private static let key = "\ntuning:\n  scheduler:\n    leader-elect-lease-duration: 150s\n"

  private static var options: Options {
    var options = Options()
    options.takeoverLimit = 60 * LeaseTimings.second
    return options
  }

  /// Each stock example with the lease in a task, in a script, and under a made-up key.
  private static let variants: [(name: String, files: [(path: String, text: String)])] =
    LawCorpus.examples.filter { $0.name.hasPrefix("examples/stock/") }.flatMap { item in
      var variants = [
        ("\(item.name) with a task", item.files + [("tune.yml", task)]),
        ("\(item.name) with a script", item.files + [("tune.sh", script)]),
      ]
      if let index = item.files.lastIndex(where: {
        $0.path.hasSuffix(".yaml") || $0.path.hasSuffix(".yml")
      }) {
        var files = item.files
        files[index].text += key
        variants.append(("\(item.name) with a key", files))
      }
      return variants
    }

  static let planted = variants.map { name, files in fixture { try LawCase(name, files) } }

  @Test func `no limit that the lease breaks is reported as met`() throws {
    var unreadCount = 0
    for (name, files) in Self.variants {
      let item = try LawCase(name, files, options: Self.options)
      // A format that ignores or rejects unknown keys reports that instead.
      let isIgnored = item.check.findings.contains { $0.rule.hasSuffix("-key-ignored") }
      guard !isIgnored, item.reading.problems.isEmpty else { continue }

      for cluster in item.reading.describedClusters {
        // The flags of a running process are certain, whatever the files say.
        let isRunning = Component.electing.flatMap(cluster.invocations).contains(where: \.isRunning)
        let isMet = Assessment(cluster).requirements.contains { $0.status == .met }
        #expect(isRunning || !isMet, item.comment)
        if !cluster.stated.unreadSettings.isEmpty { unreadCount += 1 }
      }
    }
    Sample.expectCases(unreadCount, atLeast: 30)
  }
}
