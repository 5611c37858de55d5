internal import ClusterModel
internal import FaultTolerance
internal import Reliability
internal import Reports
internal import Syntax

/// The data that explorer.js evaluates: one cluster's formulas, and the names that go with them.
enum ExplorerData {
  /// A larger model would make the page slow, so it stays static.
  private static let maxElements = 1000

  /// Returns a data block, which no browser runs; `nil` if the cluster has nothing that can fail.
  static func markup(_ described: Assessment, _ review: ReviewTable, arguments: [String]) -> String?
  {
    // `what-if` answers for the same topology.
    let assessment = described.assumingTypicalTopology?.assessment ?? described
    guard (1...maxElements).contains(assessment.allElements.count) else { return nil }
    let model = ExportedModel(assessment)
    let events = Dictionary(
      (assessment.classes.flatMap(assessment.elements) + assessment.workers).compactMap { element in
        assessment.event(of: element).map { (element.label, $0) }
      }
    ) { first, _ in first }
    // The script looks for scenarios that cause an outage, which all do if there is one already.
    let isUp = assessment.ofWorkingServices.excludedServices.isEmpty
    let rows = (isUp ? review.scenarios?.groups.flatMap(\.rows) ?? [] : []).map { row in
      JSONValue.list(
        row.choices.map { count, among in
          ["count": .integer(count), "among": numbers(among.compactMap { events[$0.label] })]
        })
    }
    let hosts = placements(in: assessment.cluster).map { component, host in
      numbers([component, host].compactMap { events[$0.label] })
    }
    // An absolute path means nothing on the reviewer's machine.
    let words = arguments.map { $0.hasPrefix("/") ? PathName.base($0) : $0 }.map(ShellWord.quoted)
    let data: JSONValue = [
      "command": .text((["haplan", "what-if"] + words).joined(separator: " ")),
      "formulas": formulas(model.formulas),
      "parts": .list(model.parts.map(part)), "gone": .list(model.gone.map(part)),
      "hosts": .list(hosts),
      "events": .object(events.sorted { $0.key < $1.key }.map { ($0, .integer($1)) }),
      "services": .list(model.services.map(service)),
      "causes": .list(model.causes.map(cause)), "clients": .list(model.clients.map(cause)),
      "voters": numbers(model.voters), "quorum": .integer(assessment.cluster.etcd.quorum),
      "masks": .list(model.masks.map { numbers([$0.event, $0.when]) }),
      "worstCase": model.worstCase.map(worstCase), "rows": .list(rows),
      "timeline": .list(assessment.conditionalTimelineEvents.map { timelineEvent($0, events) }),
    ]
    // Without `<`, no name can end the block or start a comment.
    let json = String(decoding: data.render(isCompact: true), as: UTF8.self)
      .escaped { $0 == "<" ? "\\u003c" : nil }
    return "\n<script type=\"application/json\" class=\"model\">\(json)</script>"
  }

  /// Returns each component with the machine that it runs on. When the user fails a component, the
  /// script marks that machine as affected.
  private static func placements(in cluster: Cluster) -> [(component: Element, host: Element)] {
    func host(node index: Int?, orMachine name: String = "") -> Element {
      guard let index else { return Element(.machine, name) }
      return Element(.node, cluster.nodes[index].name)
    }

    var placements: [(component: Element, host: Element)] = []
    for balancer in cluster.balancers {
      // A load balancer may run on a machine that is not a node.
      let machine = host(node: balancer.node, orMachine: balancer.machineName)
      placements.append((Element(.loadBalancer, balancer.name), machine))
    }
    for member in cluster.etcd.members {
      placements.append((Element(.etcdMember, member.name), host(node: member.node)))
    }
    for server in cluster.apiServers {
      placements.append((Element(.apiServer, server.name), host(node: server.node)))
    }
    for manager in cluster.controllerManagers {
      placements.append((Element(.controllerManager, manager.name), host(node: manager.node)))
    }
    for scheduler in cluster.schedulers {
      placements.append((Element(.scheduler, scheduler.name), host(node: scheduler.node)))
    }
    return placements
  }

  private static func numbers(_ values: [Int]) -> JSONValue { .list(values.map(JSONValue.integer)) }

  /// Writes an event as its number, and a gate as its threshold followed by its inputs.
  private static func formulas(_ all: [ExportedFormula]) -> JSONValue {
    .list(
      all.map { formula in
        switch formula {
        case .event(let id): .integer(id)
        case .atLeast(let count, let parts): numbers([count] + parts)
        }
      })
  }

  private static func part(_ part: ExportedModel.Part) -> JSONValue {
    let (element, type) = (part.element, part.element.failureClass)
    let isMachine = type == .node || type == .machine
    let kind: JSONValue =
      switch type {
      case .node, .machine: "machine"
      case .etcdMember, .apiServer, .controllerManager, .scheduler, .loadBalancer: "component"
      case .dependency: "dependency"
      default: "other"
      }
    return [
      "label": .text(element.label),
      "name": .text(
        Visible.text(isMachine ? element.name : "\(Words.noun(of: type)) \(element.name)")),
      "argument": .text(ShellWord.quoted("\(type.name)=\(element.name)")),
      "kind": kind,
      "event": .integer(part.event), "down": .integer(part.down),
    ]
  }

  /// Writes each trigger as its event, followed by those that rule it out.
  private static func timelineEvent(_ event: TimelineEvent, _ events: [String: Int]) -> JSONValue {
    let triggers = event.triggers.filter { events[$0.element.label] != nil }.map {
      numbers(([$0.element] + $0.unless).compactMap { events[$0.label] })
    }
    let conditions = event.conditions.map { elements, isMet -> JSONValue in
      ["any": numbers(elements.compactMap { events[$0.label] }.sorted()), "met": .boolean(isMet)]
    }
    return [
      "cells": .texts(event.cells.map(Visible.text)), "triggers": .list(triggers),
      "conditions": .list(conditions),
      "errors": event.kind.endsClientErrors ? .text(event.time.clientErrorSentence) : nil,
    ]
  }

  private static func cause(_ cause: ExportedModel.Cause) -> JSONValue {
    [
      "text": .text(Visible.text(cause.text)), "when": .integer(cause.when),
      "unless": .integer(cause.unless),
    ]
  }

  private static func service(_ status: ExportedModel.Status) -> JSONValue {
    [
      "id": .text(status.service.rawValue), "name": .text(status.service.spoken.sentenceCased),
      "down": .integer(status.down), "unknown": .integer(status.unknown),
      "reason": .text(Visible.text(status.reason)),
    ]
  }

  private static func worstCase(_ worst: ExportedModel.WorstCase) -> JSONValue {
    [
      "formulas": formulas(worst.formulas), "down": numbers(worst.down),
      "members": .list(worst.members.map(numbers)),
      "reason": worst.reason.map { .text(Visible.text($0)) },
    ]
  }
}
