import CheckPipeline
import ClusterModel
import FaultTolerance
import Foundation
import OutputSupport
import Reports
import Syntax
import TestSupport
import Testing

/// Each cell of a comparison says what that design's own table says.
@Suite struct ComparisonLawTests {
  private struct Comparison: Decodable {
    struct Row: Decodable {
      let id: String
      let title: String
      let values: [String?]
      let differs: Bool
    }

    let rows: [Row]
  }

  private static let components = [
    "etcd-member": "etcd", "api-server": "API servers", "controller-manager": "controller manager",
    "scheduler": "scheduler", "load-balancer": "load balancer",
  ]

  @Test func `each cell equals the design's own table`() throws {
    let tables = LawCorpus.unslicedRandom.map { TableReporter.report(of: $0.reading) }.filter {
      $0.clusters.map { $0.status(of: .controlPlane) } == [.works]
    }
    var checked = 0
    for start in stride(from: 0, to: tables.count - 1, by: 2).sliced {
      let pair = [tables[start], tables[start + 1]]
      let json = DesignComparison.form.render(
        TableReporter.comparison(of: pair.map { (path: "x", table: $0) }))
      let rows = try JSONDecoder().decode(Comparison.self, from: Data(json)).rows
      for row in rows { #expect(row.differs == (row.values[0] != row.values[1]), "\(row)") }
      for row in rows where row.id.hasPrefix("requirement/") {
        #expect(!row.values.contains(nil), "\(row)")
      }
      for (column, table) in pair.enumerated() {
        let own = String(decoding: TableMarkdown.render(table), as: UTF8.self).filter {
          !"*\\".contains($0)
        }
        for row in rows {
          guard let value = row.values[column] else { continue }
          // The design's own table has no row for a requirement that only the other design states.
          let stated = RequirementResult.all(of: table.clusters[0]).map { "requirement/\($0.id)" }
          if row.id.hasPrefix("requirement/"), !stated.contains(row.id) { continue }

          #expect(
            Self.agrees(row, value, with: own, table.clusters[0]), "\(row.id): \(value)\n\(own)")
          checked += 1
        }
      }
    }
    #expect(checked > 40 || Sample.isSliced)
  }

  @Test func `each failure's cell equals the result of trying every such failure`() throws {
    let tables = LawCorpus.unslicedRandom.map { TableReporter.report(of: $0.reading) }.filter {
      $0.clusters.map { $0.status(of: .controlPlane) } == [.works]
    }
    var checked = 0
    for start in stride(from: 0, to: tables.count - 1, by: 2).sliced {
      let pair = [tables[start], tables[start + 1]]
      let comparison = TableReporter.comparison(
        of: zip(["a", "b"], pair).map { (path: $0, table: $1) })
      let page = String(decoding: comparison.markdown(), as: UTF8.self)
      let rows = page.split(separator: "\n").filter { $0.hasPrefix("| ") }.dropFirst().map {
        $0.dropFirst(2).dropLast(2).components(separatedBy: " | ")
      }

      #expect(page.components(separatedBy: "\n\n").count <= 4 && !page.contains("\\*"), "\(page)")
      for cells in rows {
        let isFailure = cells[0].hasPrefix("Any ") || cells[0].hasSuffix(" alone")
        for (cell, table) in zip(cells.dropFirst(), pair) {
          let isBold = cell.hasPrefix("**")
          #expect(
            cell != "–" && (!isBold || isFailure || cell.hasPrefix("**not met**")),
            "\(cell)\n\(page)")
          guard isBold || cell.hasPrefix("up"),
            let isFatal = Self.isFatal(cells[0], in: table.clusters[0])
          else { continue }

          #expect(isBold == isFatal, "\(cells[0]): \(cell)\n\(page)")
          checked += 1
        }
      }
    }
    Sample.expectCases(checked, atLeast: 40)
  }

  /// Returns whether some case of a row such as `Any 2 zones` takes the control plane down.
  private static func isFatal(_ label: String, in assessment: Assessment) -> Bool? {
    guard let match = label.wholeMatch(of: /Any (\d+) (.*?)s?/), let count = Int(match.1) else {
      return nil
    }
    let elements: [Element] =
      switch match.2 {
      case "machine": assessment.elements(of: .machine)
      case "control-plane node": assessment.elements(ofKind: .controlPlaneNode)
      case "load balancer": assessment.elements(of: .loadBalancer)
      case "etcd host":
        assessment.cluster.etcd.voters.map { voter in
          voter.node.map { Element(.node, assessment.cluster.nodes[$0].name) }
            ?? Element(.etcdMember, voter.name)
        }.uniqued
      default: assessment.elements(of: .domain(String(match.2)))
      }
    guard (1...14).contains(elements.count) else { return nil }

    return (0..<1 << elements.count).contains { mask in
      mask.nonzeroBitCount == min(count, elements.count)
        && assessment.afterFailing(
          elements.indices.filter { mask >> $0 & 1 == 1 }.map { elements[$0] })[.controlPlane]
          == .down
    }
  }

  /// Returns the tolerances for machines and failure domains that a table records in its facts.
  private static func tolerances(in table: String) -> [String: (count: Int, isBound: Bool)] {
    let line = table.split(separator: "\n").first { $0.hasPrefix("control-plane works") } ?? ""
    let all = line.matches(of: /, ([\w-]+) (at most )?(\d+) of/).map {
      (String($0.1), (count: Int($0.3) ?? 0, isBound: $0.2 != nil))
    }
    return Dictionary(
      uniqueKeysWithValues: all.filter { components[$0.0] == nil && $0.0 != "node" })
  }

  /// Returns the time that the sentence below the table of components gives for one of them.
  private static func failoverTime(of type: String, in table: String) -> String? {
    if type == "load-balancer" {
      return table.firstMatch(of: /oving the VIP takes (.*? s)\b/).map { String($0.1) }
    }

    let sentence = table.firstMatch(of: /Failover takes ([^;\n]*)/)?.1 ?? ""
    let phrases = sentence.replacing(/\s\(.*?\)/, with: "").split(separator: /, (and )?/)
    let phrase = phrases.first { $0.contains(components[type] ?? "?") }
    return phrase?.components(separatedBy: " for ").first
  }

  /// Returns the longest of the client errors that `what-if` reports for each member and its machine.
  private static func memberLossTime(_ assessment: Assessment) -> String {
    let cluster = assessment.cluster
    let losses = cluster.etcd.voters.flatMap { member in
      [Element(.etcdMember, member.name)]
        + [member.node].compactMap { $0.map { Element(.node, cluster.nodes[$0].name) } }
    }
    let times = losses.compactMap { assessment.timeline(afterFailing: [$0]).clientErrors }
    if times.contains(where: \.isUnbounded) { return "may never finish" }

    let limits = times.compactMap(\.latestSeconds)
    guard limits.count == times.count, let longest = limits.max() else { return "unknown" }
    return "up to \(Int(longest.rounded(.up))) s"
  }

  /// Returns whether a spread such as `2-1` has every voting member, and predicts the loss of quorum.
  private static func isSpread(_ value: String, over type: String, _ assessment: Assessment) -> Bool
  {
    let etcd = assessment.cluster.etcd
    let counts: [Int] = value.split(separator: "-").compactMap { Int($0) }
    let fatalDomains: Int = assessment.elements(of: .domain(type)).count { domain in
      assessment.afterFailing([domain])[.etcdQuorum] == .down
    }
    let tooLarge: Int = counts.count { $0 > etcd.tolerance }
    // A dependency, such as shared storage, can take etcd down with any other domain too.
    let predictsQuorum =
      assessment.cluster.dependencies.isEmpty ? tooLarge == fatalDomains : tooLarge <= fatalDomains
    return counts.reduce(0, +) == etcd.voters.count && predictsQuorum
  }

  private static func agrees(
    _ row: Comparison.Row, _ value: String, with own: String, _ assessment: Assessment
  ) -> Bool {
    func cells(_ type: String) -> [String] {
      let line = own.split(separator: "\n").drop { !$0.hasPrefix("| Component") }.first { line in
        let title = line.dropFirst().prefix { $0 != "|" }
        return title.contains(components[type] ?? "?")
          || type == "load-balancer" && title.contains("kube-vip")
      }
      return line?.split(separator: "|").map { $0.trimmingCharacters(in: .whitespaces) }
        ?? Array(repeating: "", count: 4)
    }
    let parts = row.id.split(separator: "/").map(String.init)
    let type = parts.last ?? ""
    switch parts[0] {
    case "machines":
      return own.matches(of: /machine [^,]+ of (\d+)/).last.map { String($0.1) } == value
    case "nodes": return cells("api-server")[1] == value
    case "members":
      return own.contains("voters " + value.replacing(" (", with: " quorum ").dropLast())
    case "loadBalancers":
      let count = value.matches(of: /\d+/).compactMap { Int($0.0) }.reduce(0, +)
      return count == assessment.cluster.balancers.count { $0.kind != .nodeLocal }
    case "spread": return isSpread(value, over: type, assessment)
    case "topology": return own.contains("| etcd (\(value))")
    case "failover" where type == "etcd-election":
      let seconds = assessment.timing(.etcdElection).latestSeconds
      return seconds.map { value.hasSuffix("\(Int($0.rounded(.up))) s") } ?? (value == "unknown")
    case "failover" where type == "etcd-member": return value == memberLossTime(assessment)
    case "failover": return failoverTime(of: type, in: own) ?? "unknown" == value
    case "smallestOutage":
      let kind = value.drop { $0 != " " }.dropFirst().replacing(/s$/, with: "")
      let types = ["machine"] + assessment.cluster.levels
      let sizes = tolerances(in: own).filter { types.contains($0.key) }.mapValues { $0.count + 1 }
      return value.hasPrefix("\(sizes.values.min() ?? 0) ")
        && sizes[String(kind)] == sizes.values.min()
    case "availability", "downtime": return own.contains(value)
    case "requirement":
      return own.contains("| \(row.title.capitalizedFirst) | \(value)")
    case "errors":
      return "\(assessment.summaryWithoutFix.errors.count { $0 != "requirement-unmet" })" == value
    case "tolerance" where type == "control-plane-node":
      // The table has no such cell, so try every set of nodes.
      let nodes = assessment.cluster.apiServers.compactMap(\.node).map {
        Element(.node, assessment.cluster.nodes[$0].name)
      }
      let cuts = (0..<1 << nodes.count).filter { mask in
        assessment.afterFailing(nodes.indices.filter { mask >> $0 & 1 == 1 }.map { nodes[$0] })[
          .controlPlane] == .down
      }
      return value.hasSuffix("\((cuts.map(\.nonzeroBitCount).min() ?? 0) - 1)")
    case "tolerance" where components[type] != nil:
      return cells(type)[3].prefix { $0 != ":" } == (value == "any" ? cells(type)[1] : value)
    default:
      let figure = tolerances(in: own)[type]
      return figure.map { value == "\($0.isBound ? "≤ " : "")\($0.count)" } ?? (Int(value) == nil)
    }
  }
}
