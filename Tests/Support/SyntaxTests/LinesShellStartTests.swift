import Testing

@testable import Syntax

/// Tests the detection of `sh -c` commands and their scripts.
@Suite struct LinesShellStartTests {
  private func words(_ text: String) -> [Word] {
    let file = SourceFile(id: FileID(0), path: "x.sh", text: text)
    return ShellScript(MappedText(file)).commands.first?.words ?? []
  }

  @Test(arguments: [
    "sh -c", "/bin/sh -c", "bash -ec", "dash -c", "ash -c", "zsh -c", "ksh -c", "busybox sh -c",
    "/bin/busybox ash -ec", "bash -euxo pipefail -c", "bash -o pipefail -o errexit -c", "sh -c -e",
    "bash +e -c", "bash -c --", "bash --norc -c", "bash --rcfile x -c", "bash -O extglob -c",
    "/usr/bin/env bash -c", "/usr/bin/env -i A=b bash -ec", "exec sh -c", "sudo -u etcd sh -c",
    "nohup sh -c", "tini -- sh -c", "dumb-init /bin/bash -c",
  ])
  func shellCommandOptionYieldsItsScript(start: String) {
    let script = ShellScript.inner(of: words(start + " 'A=1; etcd --name=$A' etcd x"))
    #expect(script?.commands.last?.words.map(\.value) == ["etcd", "--name=1"])
  }

  @Test(arguments: [
    "sh 'etcd --name=1'", "bash -e run.sh -c 'etcd'", "python -c 'etcd'", "sh -c", "sh",
    "etcd -c x",
    "bash -o pipefail 'etcd'",
  ])
  func otherCommandsYieldNoScript(text: String) {
    #expect(ShellScript.inner(of: words(text))?.commands.count == nil)
  }
}
