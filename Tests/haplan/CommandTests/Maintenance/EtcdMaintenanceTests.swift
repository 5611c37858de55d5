import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// etcd's space, alarms and backups.
@Suite struct EtcdMaintenanceTests {
  private func run(_ command: String, _ files: [String: String]) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    for (name, text) in files { try directory.write(name, text) }
    return try Haplan.run(
      command.split(separator: " ").map(String.init) + ["."], env: ["COLUMNS": "400"],
      cwd: directory.url)
  }

  /// Returns three members with these flags, and a status table in which e2 has these size columns.
  private func members(_ flags: String?, sizes: String) -> [String: String] {
    var files = ["status.txt": ""]
    for number in 1...3 {
      files["status.txt"]? +=
        "| https://10.0.0.\(number):2379 | a\(number) | 3.5.21 | \(number == 2 ? sizes : "20 MB") "
        + "| \(number == 1) | false | 4 | 900 | 900 | |\n"
      files["e\(number)/etcd.service"] = flags.map {
        MachineFiles.etcd("e\(number)", "10.0.0.\(number)", $0)
      }
    }
    return files
  }

  @Test(
    arguments: [
      ("", "2.1 GB", "95% of its 2 GiB"), ("--quota-backend-bytes=0", "1.8 GB", "81% of its 2 GiB"),
      ("", "1.7 GB", nil), ("--quota-backend-bytes=8589934592", "2.1 GB", nil),
      ("--quota-backend-bytes=-1", "2.1 GB", nil), (nil, "2.1 GB", "95% of an assumed 2 GiB"),
      (nil, "3.0 GB", nil), (nil, "8.0 GB", "92% of an assumed 8 GiB"),
      (nil, "8.0 GB | 1.0 GB | 88% | 8.6 GB", "92% of its 8 GiB"),
    ] as [(String?, String, String?)])
  func `the lowest possible size is compared with a known or assumed quota`(
    flags: String?, sizes: String, expected: String?
  ) throws {
    let output = try run("check", members(flags, sizes: sizes)).stdout
    #expect(output.contains("warning[etcd-quota-near]") == (expected != nil))
    if let expected { #expect(output.contains(expected)) }
  }

  @Test func `defragmenting is advised only if it frees enough`() throws {
    #expect(try run("check", members("", sizes: "2.1 GB | 1.0 GB")).stdout.contains("leaves e2 at"))
    #expect(
      try run("check", members("", sizes: "2.1 GB | 2.0 GB")).stdout.contains("delete unused"))
  }

  @Test func `status fails from 95 percent`() throws {
    let (full, crowded) = try (
      run("status", members("", sizes: "2.1 GB")), run("status", members("", sizes: "1.9 GB"))
    )
    #expect(full.status == 1 && full.stdout.contains("e2 is at 95%"))
    #expect(crowded.status == 0 && crowded.stdout.contains("e2 is at 86%"))
  }

  @Test(arguments: [("NOSPACE", "etcd-quota-near"), ("CORRUPT", "etcd-corrupt-alarm")])
  func `an alarm fails check`(alarm: String, rule: String) throws {
    let result = try run("check", ["alarms.txt": "memberID:42 alarm:\(alarm)\n"])
    #expect(result.status == 1 && result.stdout.contains("error[\(rule)]"))
  }

  private func servers(_ lines: String...) -> [String: String] {
    Dictionary(
      uniqueKeysWithValues: (0..<3).map { index in
        let start = index == 0 ? "cluster-init: true" : "server: https://k3s.example:6443"
        return (
          "s\(index)/config.yaml",
          "\(start)\ntls-san: [k3s.example]\n\(lines[index % lines.count])\n"
        )
      })
  }

  @Test(arguments: [
    ("0 */5 * * *", "5h"), ("30 2,4 * * *", "22h"), ("0 3 * * MON-FRI", "3d"), ("@monthly", "31d"),
    ("*/45 * * * *", "45m"), ("0 0 31 * *", "61d"), ("0 0 1 * 0", "7d"), ("@every 90m", "90m"),
  ])
  func `the table shows the longest gap between snapshots`(cron: String, gap: String) throws {
    let output = try run("table -v", servers("etcd-snapshot-schedule-cron: \"\(cron)\"")).stdout
    #expect(output.contains("every \(gap), on the members' own disks only"))
  }

  @Test func `default snapshots add nothing to the table`() throws {
    #expect(try !run("table", servers("")).stdout.contains("Backups"))
  }

  @Test func `snapshots are off only if no server takes any`() throws {
    let off = "etcd-disable-snapshots: true"
    let command = "check --profile prod"
    #expect(try run(command, servers(off)).stdout.contains("warning[etcd-snapshots-off]"))
    #expect(try !run(command, servers(off, off, "")).stdout.contains("etcd-snapshots-off"))
  }

  @Test(arguments: [
    (", backup: {every: 6h}", ""), (", backup: {every: 1d}", "requirement-unmet"),
    (", backup: none", "requirement-unmet"), ("", "requirement-unproven"),
  ])
  func `dataLoss limits the time between backups`(backup: String, rule: String) throws {
    let spec = Specs.spec(
      named: "prod", "controlPlane: {count: 3}", "etcd: {topology: stacked\(backup)}",
      "requirements: {dataLoss: 12h}")
    let rules = try run("check -o json", ["cluster.yaml": spec]).findings()
    #expect(rules.compactMap { $0["rule"] as? String }.joined() == rule)
  }

  @Test(arguments: [("2026-03-03", true), ("2026-03-05", false)])
  func `only the latest snapshot counts`(success: String, isFailing: Bool) throws {
    let objects = [(success, "readyToUse: true"), ("2026-03-04", "error: {message: denied}")].map {
      """
      apiVersion: k3s.cattle.io/v1
      kind: ETCDSnapshotFile
      spec: {nodeName: s0, location: "s3://backups/s0"}
      status: {creationTime: "\($0)T00:00:00Z", \($1)}

      """
    }
    var files = servers("")
    files["snapshots.yaml"] = objects.joined(separator: "---\n")
    #expect(try run("check", files).stdout.contains("etcd-snapshots-failing") == isFailing)
  }
}
