import ClusterModel
import FormatRegistry
import FormatSupport
import FormatTestSupport
import Foundation
import Syntax
import TestSupport
import Testing

/// Tests components that are started by a shell script in a pod, a unit or another script.
@Suite struct ShellScriptCommandTests {
  private static let script =
    "S=https://10.2.0.1:2379,https://10.2.0.2:2379; exec kube-apiserver --etcd-servers=$S --profiling=false"

  static let shells = [
    "/bin/sh -c", "bash -ec", "/bin/zsh -c", "busybox sh -c", "/usr/bin/env bash -c",
    "bash -euxo pipefail -c",
  ]

  /// A shell command must be read the same way wherever it appears.
  @Test(arguments: shells) func `a script is read the same in every wrapper`(shell: String) {
    let list = shell.split(separator: " ").map { "\"\($0)\"" }.joined(separator: ", ")
    let texts = [
      "pod.yaml": """
      apiVersion: v1
      kind: Pod
      spec: {containers: [{command: [\(list)], args: ["\(Self.script)"]}]}
      """,
      "x.service": "[Service]\nExecStart=\(shell) '\(Self.script)'\n",
      "x.sh": "#!/bin/sh\nnohup \(shell) '\(Self.script)' &\n",
    ]
    for (path, text) in texts {
      let flags = Rendering(text, path: path).result.parts.flatMap(\.flagSets).flatMap(\.flags)
      #expect(flags.map(\.name) == ["etcd-servers", "profiling"], "\(path)")
      #expect(flags.first?.text == "https://10.2.0.1:2379,https://10.2.0.2:2379", "\(path)")
    }
  }

  @Test func `a script inherits its container's variables`() {
    let lines = Rendering(
      """
      apiVersion: v1
      kind: Pod
      spec:
        containers:
        - command: [sh, -c, "exec kube-scheduler --leader-elect-lease-duration=$LEASE $(MORE) --v=$$X"]
          env:
          - {name: LEASE, value: 15s}
          - {name: MORE, value: "--leader-elect-retry-period=2s --bind-address=$(IP)"}
          - {name: IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
      """
    ).lines
    #expect(lines.contains(#"flag kube-scheduler leader-elect-lease-duration=15s 7:28 "15s""#))
    #expect(lines.contains { $0.hasPrefix("flag kube-scheduler bind-address=? ") }, "\(lines)")
  }

  // MARK: Edits

  struct Example: CustomTestStringConvertible, Sendable {
    let testDescription: String
    let pod: String
  }

  static let examples = [
    Example(
      testDescription: "lines in a block",
      pod: """
        apiVersion: v1
        kind: Pod
        spec:
          containers:
          - command:
            - /bin/sh
            - -c
            - |
              set -e  # the member
              exec etcd --name=e0 \\
                --heartbeat-interval=150 \\
                --election-timeout=1500
            name: etcd
        """),
    Example(
      testDescription: "the second-to-last command of a block",
      pod: """
        apiVersion: v1
        kind: Pod
        spec:
          containers:
          - command: [bash, -ec]
            args:
            - |-
              etcd \\
                --name=e0 \\
                --heartbeat-interval=150 --election-timeout="1500"
              true
        """),
    Example(
      testDescription: "one line in quotes",
      pod: """
        apiVersion: v1
        kind: Pod
        spec:
          containers:
          - command: ["sh", "-c", "exec etcd --name=e0 --heartbeat-interval=150 --election-timeout=1500"]
        """),
    Example(
      testDescription: "one line of JSON",
      pod: """
        {"apiVersion": "v1", "kind": "Pod", "spec": {"containers": [{"command": ["sh", "-ec",
          "exec etcd --name=e0 --heartbeat-interval=150 --election-timeout=1500 2>&1"]}]}}
        """),
    Example(
      testDescription: "a plain scalar",
      pod: """
        apiVersion: v1
        kind: Pod
        spec:
          containers:
          - command:
            - sh
            - -c
            - exec etcd --name=e0 --heartbeat-interval=150 --election-timeout=1500
        """),
  ]

  /// Compares the arguments that a real shell passes to etcd after each edit with the intended
  /// ones.
  @Test(.slow, .requires("/bin/bash", Self.hasShell), arguments: examples)
  func `the shell passes the edited arguments`(example: Example) throws {
    let before = try Self.started(example.pod)
    #expect(before == ["--name=e0", "--heartbeat-interval=150", "--election-timeout=1500"])
    let set = try #require(Rendering(example.pod).result.parts.first?.flagSets.first)
    let file = SourceFile(id: FileID(0), path: "input.yaml", text: example.pod)
    func edited(_ edits: [TextEdit]?) throws -> [String] {
      let edits = try #require(edits)
      return try Self.started(file.text(after: edits))
    }
    let changed = try edited(FlagEditing.set("heartbeat-interval", to: "100", in: set, file: file))
    #expect(changed == ["--name=e0", "--heartbeat-interval=100", "--election-timeout=1500"])
    let added = try edited(FlagEditing.set("log-level", to: "warn", in: set, file: file))
    #expect(added == before + ["--log-level=warn"])
    for (index, name) in ["name", "heartbeat-interval", "election-timeout"].enumerated() {
      var rest = before
      rest.remove(at: index)
      #expect(try edited(FlagEditing.remove([name], from: set, file: file)) == rest)
    }
  }

  private static let hasShell = FileManager.default.isExecutableFile(atPath: "/bin/bash")

  /// Returns the arguments that bash passes to etcd when it runs the pod's script.
  private static func started(_ pod: String) throws -> [String] {
    let file = SourceFile(id: FileID(0), path: "x", text: pod)
    let parsed = file.looksLikeJSON ? JSONParser.parse(file) : YAMLParser.parse(file)
    let container = try #require(parsed.documents.first?.root["spec"]?["containers"]?.item(0))
    let words = ["command", "args"].flatMap { key in
      container[key].map { $0.items.map(\.text) } ?? []
    }
    let directory = try TemporaryDirectory()
    // A script written here could still be open in a process that another test starts.
    try FileManager.default.createSymbolicLink(
      at: directory.file("etcd"), withDestinationURL: URL(filePath: "/bin/echo"))
    var process = ChildProcess(["/bin/bash"] + words.dropFirst())
    process.environment = ["PATH": "\(directory.url.path):/usr/bin:/bin"]
    let output = try process.run().stdout
    return String(decoding: output, as: UTF8.self).split(whereSeparator: \.isWhitespace)
      .map(String.init)
  }
}
