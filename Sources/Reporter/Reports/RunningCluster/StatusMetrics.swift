internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The gauges of `status -o prometheus`. A value that is unknown has no sample.
struct StatusMetrics {
  private enum Gauge: String, CaseIterable {
    case querySuccess = "haplan_query_success"
    case componentState = "haplan_component_state"
    case serviceUp = "haplan_service_up"
    case failuresLeft = "haplan_failures_left"
    case nodeMayGo = "haplan_node_may_go"
    case nodeUnchecked = "haplan_node_unchecked"

    var help: String {
      switch self {
      case .querySuccess: "Whether every request to the context succeeded."
      case .componentState: "Whether an etcd member or API server is up, down or unconfirmed."
      case .serviceUp: "Whether a control-plane service is up."
      case .failuresLeft: "Number of additional failures that the service is confirmed to survive."
      case .nodeMayGo: "Whether can-drain --quick says yes for the node."
      case .nodeUnchecked: "A check that the yes for the node does not cover."
      }
    }
  }

  private var samples: [Gauge: [String]] = [:]

  init(_ clusters: [Assessment], queries: [StatusReport.Query]) {
    for query in queries {
      add(.querySuccess, ["context": query.context], query.isComplete ? 1 : 0)
    }
    for assessment in clusters {
      guard let now = assessment.now else { continue }
      addComponents(of: assessment)
      addServices(of: assessment, now: now)
    }
  }

  /// The text exposition format.
  var text: [UInt8] {
    let groups = Gauge.allCases.compactMap { gauge in
      samples[gauge].map { lines in
        "# HELP \(gauge.rawValue) \(gauge.help)\n# TYPE \(gauge.rawValue) gauge\n" + lines.joined()
      }
    }
    return Array(groups.joined().utf8)
  }

  private mutating func addComponents(of assessment: Assessment) {
    let cluster = assessment.cluster
    for component in cluster.stated.presence.components {
      for word in ComponentHealth.Word.allCases {
        let labels: KeyValuePairs = [
          "cluster": cluster.name, "class": component.failureClass.name, "name": component.name,
          "state": word.rawValue,
        ]
        add(.componentState, labels, component.word == word ? 1 : 0)
      }
    }
    for node in assessment.now?.elements(of: .node) ?? [] {
      var query = DrainQuery(machines: [node.name])
      query.isQuick = true
      let decision = query.decide(assessment)
      let answer = decision.verdict.answer
      guard answer != .unknown else { continue }
      add(.nodeMayGo, ["cluster": cluster.name, "node": node.name], answer == .yes ? 1 : 0)
      for check in decision.unchecked.map(\.check.rawValue).uniqued {
        add(.nodeUnchecked, ["cluster": cluster.name, "node": node.name, "check": check], 1)
      }
    }
  }

  private mutating func addServices(of assessment: Assessment, now: Assessment) {
    let name = assessment.cluster.name
    let running = assessment.assumingDown(assessment.unconfirmed(affectedBy: []))
    let confirmed = assessment.assumingDown(assessment.unconfirmed(affectedBy: nil))
    for service in Service.allCases {
      let status = now.status(of: service)
      if status.reason == nil, status == running.status(of: service) {
        add(.serviceUp, ["cluster": name, "service": service.rawValue], status == .works ? 1 : 0)
      }
      for row in now.tolerance(of: service) where row.figures != nil {
        let left = confirmed.knownTolerance(of: service, against: row.failureClass)
        let labels: KeyValuePairs = [
          "cluster": name, "service": service.rawValue, "class": row.failureClass.name,
        ]
        add(.failuresLeft, labels, left ?? 0)
      }
    }
  }

  private mutating func add(_ gauge: Gauge, _ labels: KeyValuePairs<String, String>, _ value: Int) {
    let pairs = labels.map { name, text in
      let escaped = Visible.text(text).replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
      return "\(name)=\"\(escaped)\""
    }
    samples[gauge, default: []].append(
      "\(gauge.rawValue){\(pairs.joined(separator: ","))} \(value)\n")
  }
}
