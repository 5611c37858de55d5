import ArgumentParser
import Planning

/// The option that states the requirement `controllerTakeover`.
struct FailoverOption: ParsableArguments {
  /// The limit in nanoseconds.
  @Option(
    name: .customLong("failover"),
    help: ArgumentHelp(
      "Require a standby controller manager and scheduler to take over within this time, such as 10s.",
      valueName: "duration"), transform: PlanFlag.failover)
  var limit: Int64?
}
