import ArgumentParser
import ClusterModel
import Runbooks

/// The options of every command that prints a runbook.
struct MigrationOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Node, etcd member or address that is gone for good. Without a target cluster, it is replaced. Comma-separated or repeated.",
      valueName: "name"))
  var dead: [String] = []

  @Option(
    help: """
      Tool that manages the cluster, which determines the commands; none uses etcdctl. (default: \
      detected from the files)
      """)
  var tool: ManagingTool?

  @ArgumentParser.Flag(
    help: "Allow steps in which the tool briefly loses etcd quorum.")
  var acceptOutage = false

  var migrator: Migrator {
    var migrator = Migrator()
    migrator.dead = dead.flatMap { $0.split(separator: ",").map(String.init) }
    migrator.tool = tool
    migrator.acceptsOutage = acceptOutage
    return migrator
  }
}
