import ClusterModel
import Foundation
import Testing

@testable import Rules

/// Compares the flag and feature gate tables with real component output and changelogs.
@Suite struct VersionTableTests {
  @Test func `the newest verified release is the last one that is installed`() throws {
    let file = URL(filePath: #filePath).appending(path: "../../../../Tools/data/releases.txt")
    let lines = try String(contentsOf: file.standardized, encoding: .utf8).split(separator: "\n")
    let last = lines.first { $0.hasPrefix("install kubernetes:") }?.split(separator: " ").last
    #expect(last?.hasPrefix("\(FlagTable.newestVerifiedRelease).") == true)
  }

  @Test(arguments: [
    // kube-apiserver 1.36: "unknown flag".
    (Component.apiServer, "cloud-provider", 33, Lifetime.State.gone),
    (.apiServer, "cloud-provider", 32, .known),
    (.apiServer, "kubelet-https", 36, .gone),
    (.apiServer, "authentication-config", 28, .notYet),
    (.apiServer, "authentication-config", 29, .known),
    (.controllerManager, "pod-eviction-timeout", 26, .known),
    (.controllerManager, "pod-eviction-timeout", 27, .gone),
    (.controllerManager, "port", 36, .gone),
    (.scheduler, "policy-config-file", 36, .gone),
    (.scheduler, "leader-elect-lease-duration", 37, .known),
  ])
  func `flags of Kubernetes`(
    component: Component, name: String, minor: Int, state: Lifetime.State
  ) throws {
    let entry = try #require(FlagTable.of(component).entries[name[...]])
    #expect(entry.lifetime.state(in: Release(major: 1, minor: minor)) == state)
  }

  @Test func `etcd's experimental flags end with 3.7`() throws {
    let names = FlagTable.of(.etcd).entries.filter { $0.key.hasPrefix("experimental-") }
    #expect(names.count > 20)
    let next = Release(major: 3, minor: 7)
    #expect(names.values.allSatisfy { $0.lifetime.state(in: next) == .gone })
    #expect(
      FlagTable.newName(of: "experimental-compaction-batch-limit", .etcd)
        == "compaction-batch-limit")
    #expect(FlagTable.newName(of: "experimental-initial-corrupt-check", .etcd) == nil)
  }

  @Test func `a gate is locked before it is removed`() throws {
    let name: Substring = "AdmissionWebhookMatchConditions"
    let lifetime = try #require(GateTable.known[name])
    let only = try #require(GateTable.lockedValues[name])
    #expect(lifetime.state(in: Release(major: 1, minor: 26)) == .notYet)
    #expect(only.lifetime.state(in: Release(major: 1, minor: 29)) == .notYet)
    #expect(only.lifetime.state(in: Release(major: 1, minor: 30)) == .known && only.value == "true")
    #expect(lifetime.state(in: Release(major: 1, minor: 33)) == .gone)
  }

  /// kube-apiserver 1.21 accepts `IPv6DualStack=false`, and kube-controller-manager 1.25 has the gate.
  @Test func `a gate is not locked in the releases before its lock`() throws {
    let lock = try #require(GateTable.lockedValues["IPv6DualStack"]).lifetime
    #expect(lock.state(in: Release(major: 1, minor: 21)) == .notYet)
    #expect(lock.state(in: Release(major: 1, minor: 23)) == .known)
    #expect(GateTable.known["IPv6DualStack"]?.state(in: Release(major: 1, minor: 25)) == .known)
  }

  @Test func `--stderrthreshold accepts a severity name`() throws {
    let entry = try #require(FlagTable.of(.apiServer).entries["stderrthreshold"])
    #expect(FlagKind.of(entry.kind)?.accepts("INFO") != false)
  }

  /// Fails if the tables were generated for a new release, but `FlagTable.newest` was not raised.
  @Test func `the tables name no release after the newest`() throws {
    func latest(_ lifetimes: [Lifetime]) throws -> Release {
      try #require(lifetimes.flatMap { [$0.first, $0.gone] }.compactMap(\.self).max())
    }
    for component in Component.allCases {
      let lifetimes = FlagTable.of(component).entries.values.map(\.lifetime)
      #expect(try latest(lifetimes) <= FlagTable.newest(of: component))
    }
    #expect(try latest(Array(GateTable.known.values)) == FlagTable.newest(of: .apiServer))
  }

  @Test func `every line of the tables is read`() {
    let common = FlagTable.kubernetes
    let electors = common + "\n" + FlagTable.electors
    for (component, text) in [
      (Component.apiServer, common + "\n" + FlagTable.apiServer),
      (.scheduler, electors + "\n" + FlagTable.scheduler),
      (.controllerManager, electors + "\n" + FlagTable.controllerManager), (.etcd, FlagTable.etcd),
    ] {
      let names = text.split(separator: "\n").flatMap { $0.split(separator: " ").dropFirst(2) }
      #expect(Set(names) == Set(FlagTable.of(component).entries.keys))
      #expect(names.count == Set(names).count, "\(component) names one twice")
    }
  }
}
