import Testing

@testable import Runbooks

@Suite struct WrappedCommandTests {
  static let commands = [
    "etcdctl snapshot save \"$PWD/before the migration.db\" && etcdctl endpoint status -w table",
    "for host in 10.0.0.1 10.0.0.2; do ssh -n -- \"$host\" sudo systemctl stop kured; done",
    "awk -F', ' -v key=\"$1\" '{ if ($3 == key) print $1 }' members | grep -v \\# | sort -u",
  ]

  /// A shell ignores a backslash followed by a line break.
  @Test(arguments: commands, [20, 40, 60, 79]) func `wrapping preserves the command`(
    _ command: String, _ width: Int
  ) {
    let lines = WrappedCommand.lines(command, width: width)
    #expect(lines.count > 1)
    #expect(lines.dropLast().allSatisfy { $0.hasSuffix(" \\") })
    #expect(lines.joined(separator: "\n").replacing(" \\\n    ", with: " ") == command)
    for line in lines
    where line.split(separator: " ").count > 2 && !line.contains("\"") && !line.contains("'") {
      #expect(line.count <= width, "\(line)")
    }
  }

  @Test func `lines break at the end of a command`() {
    #expect(
      WrappedCommand.lines("again() { sleep 2; done; return 1; }", width: 32)
        == ["again() { sleep 2; done; \\", "    return 1; }"])
  }

  @Test func `comments get their own lines`() {
    #expect(
      WrappedCommand.lines("KEY=/etc/etcd/pki/client.key  # replace: yours", width: 30)
        == ["# replace: yours", "KEY=/etc/etcd/pki/client.key"])
    #expect(WrappedCommand.lines("# one two three", width: 10) == ["# one two", "# three"])
  }

  /// Wrapping would change the meaning of these commands.
  @Test(arguments: [
    "cat <<END more words follow", "echo 'open words follow", "echo two  blanks here",
  ])
  func `commands that are unsafe to wrap are unchanged`(_ command: String) {
    #expect(WrappedCommand.lines(command, width: 10) == [command])
  }
}
