import CommandTestSupport
import TestSupport
import Testing

/// The same inputs produce byte-identical output, in any order.
@Suite struct DeterminismTests {
  @Test(
    .slow,
    arguments: [
      ["check"], ["check", "-o", "json"], ["check", "-o", "concise"], ["table", "-o", "json"],
      ["table", "-o", "markdown"], ["table", "-o", "csv"],
    ].sliced)
  func `the order of the paths does not matter`(_ words: [String]) throws {
    let paths = Example.all.map(\.path)
    let first = try Haplan.run(words + paths)
    #expect(first.stdout.contains("two-zones"))
    let half = paths.count / 2
    for order in [paths.reversed(), Array(paths[half...] + paths[..<half])] {
      let again = try Haplan.run(words + order)
      #expect(again.stdout == first.stdout)
      #expect(again.stderr == first.stderr)
      #expect(again.status == first.status)
    }
  }

  @Test(arguments: ["1", "2", "7"])
  func `the number of jobs does not matter`(_ jobs: String) throws {
    let first = try Haplan.run(["check", "-o", "json"] + Example.all.map(\.path))
    let again = try Haplan.run(["check", "-o", "json", "-j", jobs] + Example.all.map(\.path))
    #expect(try first.findings().count > 30)
    #expect(again.stdout == first.stdout)
  }

  /// Uses enough files for several threads: valid ones, broken ones, and units that reference other
  /// files, which are numbered in the order in which they are loaded.
  @Test(.slow) func `the number of jobs does not matter with many files`() throws {
    let directory = try TemporaryDirectory()
    for index in 0..<200 {
      try directory.write("spec-\(index).yaml", index % 7 == 0 ? Specs.twoMembers : Specs.sound)
      if index % 10 == 0 {
        try directory.write("broken-\(index).yaml", Specs.sound + "x: [\n")
        let unit = "m\(index)/kube-scheduler.service"
        try directory.write(
          unit,
          "[Service]\nEnvironmentFile=/etc/flags-\(index)\n"
            + "ExecStart=/usr/bin/kube-scheduler --leader-elect=true $FLAGS\n")
        try directory.write(
          "\(unit).d/10.conf", "[Service]\nEnvironment=\"MORE=--leader-elect-retry-period=9s\"\n")
        try directory.write(
          "m\(index)/flags-\(index)", "FLAGS=--leader-elect-lease-duration=\(index % 3 + 9)s\n")
      }
    }
    let first = try Haplan.run(["check", "-o", "json", "-j", "1"], cwd: directory.url)
    #expect(first.status == 2)
    #expect(try first.findings().count > 30)
    for jobs in [["-j", "2"], ["-j", "13"], []] {
      let again = try Haplan.run(["check", "-o", "json"] + jobs, cwd: directory.url)
      #expect(again.stdout == first.stdout)
      #expect(again.stderr == first.stderr)
      #expect(again.status == 2)
    }
  }

  @Test func `a file named twice is read once`() throws {
    let path = "examples/bad/two-masters/cluster.yaml"
    let once = try Haplan.run(["check", "-o", "json", path])
    let twice = try Haplan.run(["check", "-o", "json", path, path])
    #expect(once.stdout.contains("etcd-two-members"))
    #expect(once.stdout == twice.stdout)
  }
}
