internal import ClusterModel
package import OutputSupport
internal import Syntax

/// Renders a plan as JSON.
package enum PlanJSON {
  /// Returns the `schema plan-report` form, including the migration if an existing cluster was
  /// given.
  package static func form<Way>(
    _ way: JSONForm<Way>
  ) -> JSONForm<(plan: Plan, way: Way?)> {
    .report("The output of haplan plan -o json.") {
      $0.key("feasible", .boolean, "Whether a placement meets the requirements.") {
        $0.plan.isFeasible
      }
      $0.key("optimal", .boolean, "Whether the placement is proven optimal.") {
        $0.plan.meetsEveryRequirement && $0.plan.isProven && !$0.plan.isAsWritten
      }
      $0.key("cost", cost, "The cost of the placement.") { $0.plan.best?.cost }
      $0.optional(
        "leastCost", cost.orNull, "A lower bound on the cost, if the search did not finish."
      ) { $0.plan.isProven ? nil : .some($0.plan.costLowerBound) }
      $0.key(
        "unavailability", .fraction, "The unavailability of API writes, given the assumptions."
      ) {
        $0.plan.best?.unavailability
      }
      $0.key("considered", .count, "The number of placements evaluated.") {
        $0.plan.considered
      }
      $0.key("placement", .list(of: zone), "Every zone, in the order of the request.") {
        zip($0.plan.request.zones, $0.plan.best?.placement.zones ?? []).map {
          ($0.name, $1)
        }
      }
      $0.key("machines", .list(of: machine), "The planned machines, and then the unused ones.") {
        report -> [(machine: PlannedCluster.Machine, roles: [String])] in
        guard let best = report.plan.best else { return [] }
        let planned = PlannedCluster(best.placement, report.plan.request)
        let hosts = planned.balancerHosts(report.plan.request)
        return (planned.machines + planned.spares).map { machine in
          let roles = PlanRequest.Machine.Role.allCases.filter { role in
            switch role {
            case .controlPlane: planned.nodes.contains(machine)
            case .etcd: machine.member != nil || planned.members.contains(machine)
            case .loadBalancer: hosts.contains(machine)
            }
          }
          return (machine, roles.map(\.rawValue))
        }
      }
      $0.key("reason", .text, "The reason why no placement meets the requirements.") {
        $0.plan.reason
      }
      $0.key("dependencies", .texts, "The dependencies and webhooks that the plan keeps.") {
        $0.plan.request.keptDependencies.map(\.name)
      }
      $0.key("remainingFindings", .texts, "Faults that the plan does not fix.") {
        $0.plan.remainingFindings
      }
      $0.key("notes", .texts, "Limits of the plan.") { $0.plan.notes }
      $0.optional("migration", way) { $0.way }
    }
  }

  private static var zone: JSONForm<(name: String, load: ZoneLoad)> {
    .object("The machines in one zone.") {
      $0.key("zone", .text, "The zone name.") { $0.name }
      $0.key("controlPlane", .count, "The number of control-plane nodes.") { $0.load.controlPlane }
      $0.key("etcd", .count, "The number of etcd members.") { $0.load.members }
      $0.key("loadBalancers", .count, "The number of load balancers.") { $0.load.balancers }
    }
  }

  private static var machine: JSONForm<(machine: PlannedCluster.Machine, roles: [String])> {
    .object("One machine.") {
      $0.key("name", .text, "The machine name.") { $0.machine.name }
      $0.key("zone", .text, "The zone name.") { $0.machine.zone }
      $0.key("roles", .texts, "Any of control-plane, etcd and load-balancer.") { $0.roles }
      $0.key("new", .boolean, "Whether the input does not list the machine.") { $0.machine.isNew }
    }
  }

  /// A cost, written without a decimal point if it is an integer.
  private static var cost: JSONForm<PlanCost> {
    JSONForm(shape: .number) { .number($0.description) }
  }
}
