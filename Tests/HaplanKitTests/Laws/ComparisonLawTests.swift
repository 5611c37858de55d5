import ClusterModel
import FaultTolerance
import Foundation
import HaplanKit
import Reporting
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
    "scheduler": "scheduler", "load-balancer": "load balancers",
  ]

  @Test func `each cell equals the design's own table`() throws {
    let tables = LawCorpus.random.map { TableReporter.report(of: $0.reading) }.filter {
      $0.clusters.map { $0.status(of: .controlPlane) } == [.works]
    }
    var checked = 0
    for start in stride(from: 0, to: tables.count - 1, by: 2) {
      let pair = [tables[start], tables[start + 1]]
      let json = DesignComparison.form.render(DesignComparison(pair.map { (path: "x", table: $0) }))
      let rows = try JSONDecoder().decode(Comparison.self, from: Data(json)).rows
      for row in rows {
        // The origin of a failover time does not count as a difference.
        let values = row.values.map { $0?.replacing(/\ \((VIP|default|VIP, default)\)/, with: "") }
        #expect(row.differs == (values[0] != values[1]), "\(row)")
      }
      for (column, table) in pair.enumerated() {
        let own = String(decoding: TableMarkdown.render(table), as: UTF8.self).filter {
          !"*\\".contains($0)
        }
        for row in rows {
          guard let value = row.values[column] else { continue }
          #expect(
            Self.agrees(row, value, with: own, table.clusters[0]), "\(row.id): \(value)\n\(own)")
          checked += 1
        }
      }
    }
    #expect(checked > 40)
  }

  private static func agrees(
    _ row: Comparison.Row, _ value: String, with own: String, _ assessment: Assessment
  ) -> Bool {
    func cells(_ type: String) -> [String] {
      let line = own.split(separator: "\n").first { $0.hasPrefix("| \(components[type] ?? "?")") }
      return line?.split(separator: "|").map { $0.trimmingCharacters(in: .whitespaces) }
        ?? Array(repeating: "", count: 5)
    }
    let parts = row.id.split(separator: "/").map(String.init)
    let type = parts.last ?? ""
    switch parts[0] {
    case "machines":
      return own.matches(of: /machine [^,]+ of (\d+)/).last.map { String($0.1) } == value
    case "nodes": return cells("api-server")[1] == value
    case "members":
      return own.contains("voters " + value.replacing(" (", with: " quorum ").dropLast())
    case "topology": return own.contains("| etcd (\(value))")
    case "failover": return cells(type)[4] == value
    case "smallestOutage":
      let lost =
        own.firstMatch(of: /Losing (.*) is enough/)?.1.components(separatedBy: " plus ") ?? []
      let kind = lost.first?.split(separator: " ").dropLast().first ?? "machine"
      return value.hasPrefix("\(lost.count) \(kind)")
    case "availability", "downtime": return own.contains(value)
    case "requirement":
      return own.contains("| \(row.title) | \(value)")
    case "errors": return "\(assessment.summaryWithoutFix.errors.count)" == value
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
      return cells(type)[3] == (value == "any" ? cells(type)[1] : value == "0" ? "none" : value)
    default:
      let title = type == "machine" ? "whole machines" : row.title
      let words =
        value.hasSuffix("0")
        ? "none" : Int(value) == nil ? value.replacing("≤", with: "at most") : "any \(value)"
      return own.lowercased().contains("\(title): \(words).")
    }
  }
}
