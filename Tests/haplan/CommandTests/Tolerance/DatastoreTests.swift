import CommandTestSupport
import Foundation
import Testing

/// Clusters with a datastore other than etcd. The datastore is named and assumed to be up.
@Suite struct DatastoreTests {
  private static let spec = Specs.spec(
    named: "shop", "controlPlane: {count: 2}", "datastore: postgres")

  @Test func `API servers are evaluated and the database is named`() throws {
    let table = try Haplan.run(["table", "-o", "json", "-"], text: Self.spec).json()
    let cluster = try #require((table["clusters"] as? [[String: Any]])?.first)
    #expect(cluster["verdict"] as? String == "the API servers survive the loss of any 1 machine")
    let summary = try #require(cluster["summary"] as? [String: Any])
    #expect(summary["assumed"] as? [String] == ["postgres stays available"])
    let services = try #require(cluster["services"] as? [[String: Any]])
    let statuses = services.map { $0["status"] as? String ?? "" }
    #expect(statuses == ["unknown", "works", "works", "works", "works", "works"])
    let quorum = try #require(services.first)
    #expect(quorum["reason"] as? String == "the datastore is postgres, not etcd")
  }

  @Test func `what-if reports the state after a failure`() throws {
    let one = try Haplan.run(["what-if", "-", "--fail", "node=master-1"], text: Self.spec)
    #expect(one.stdout.contains("API writes       up       postgres is assumed to be up; master-2"))
    let both = try Haplan.run(
      ["what-if", "-", "--fail", "node=master-1,node=master-2"], text: Self.spec)
    #expect(both.stdout.contains("no API server is serving"), "\(both.stdout)")
  }

  /// k3s-ansible starts a single server without embedded etcd.
  @Test func `a single k3s server uses SQLite`() throws {
    let inventory = """
      k3s_cluster:
        children:
          server:
            hosts:
              10.0.0.1:
          agent:
            hosts:
              10.0.0.2:

      """
    let result = try Haplan.run(["check", "-"], text: inventory)
    #expect(result.stdout.contains("not highly available: 10.0.0.1 is a single point of failure"))
  }
}
