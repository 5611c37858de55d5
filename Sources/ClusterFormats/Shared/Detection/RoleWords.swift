internal import Syntax

/// The words that people use for the roles of machines, in keys, group names, tables and scripts.
enum RoleWords {
  /// The words for a control-plane node, in the singular and without separators.
  static let controlPlane = ["master", "controlplane", "cp", "control", "controller", "ctrl"]
  static let worker = ["worker", "agent", "minion", "compute"]
  /// The roles that only a database or a data platform has beside its masters.
  private static let foreign: Set = [
    "slave", "standby", "sentinel", "shard", "tserver", "regionserver",
  ]

  /// Products whose config has masters or etcd too.
  private static let otherProducts = """
    redis valkey spark hadoop hdfs hbase flink mesos kafka zookeeper patroni postgres stolon mysql \
    mariadb vitess tidb mongo elasticsearch opensearch milvus apisix seaweedfs jenkins saltstack \
    consul nomad istio linkerd kuma keystone yugabyte
    """.split(separator: " ").map(String.init)

  /// Returns whether a key, a value or a group is named after another product or one of its roles.
  static func namesOtherProduct(_ name: String) -> Bool {
    let name = name.inLowercase
    return otherProducts.contains(where: name.hasSubstring) || foreign.contains(singular(name))
  }

  /// Returns whether a text has one of a role's words, as `CP + etcd` and `master-1` do.
  static func mentions(_ role: [String], in text: String) -> Bool {
    KeyTerms.words(of: text).contains { role.contains(singular($0.inLowercase)) }
  }

  /// Returns whether a name is only one of a role's words, as `control_plane_nodes` is.
  static func isName(_ name: String, of role: [String]) -> Bool {
    let word = singular(name.inLowercase.filter { $0 != "_" })
    return role.contains(word.hasSuffix("node") ? String(word.dropLast(4)) : word)
  }

  private static func singular(_ word: String) -> String {
    word.hasSuffix("s") ? String(word.dropLast()) : word
  }
}
