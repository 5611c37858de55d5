package import ClusterModel
package import FaultTolerance
internal import OutputSupport

/// Renders a service's fault tree in the Open-PSA Model Exchange Format 2.0d, for tools such as
/// SCRAM and XFTA. There is one root gate, because these tools analyze every unreferenced gate as a
/// separate top event.
package enum TableOpenPSA {
  /// Returns the model as UTF-8, or `nil` if the cluster has no failure assumptions or the
  /// service's failure conditions are unknown.
  package static func render(_ assessment: Assessment, service: Service) -> [UInt8]? {
    guard let model = assessment.faultTree(of: service) else { return nil }
    let names = names(of: model)
    var lines = [
      #"<?xml version="1.0" encoding="UTF-8"?>"#, "<opsa-mef>",
      "  <define-fault-tree name=\"\(identifier(assessment.cluster.name))\">",
    ]
    lines += gates(of: model, root: service.rawValue, names)
    lines += ["  </define-fault-tree>", "  <model-data>"]
    for (event, name) in zip(model.events, names) {
      lines.append("    <define-basic-event name=\"\(name)\">")
      lines.append("      <label>\(XMLText.escaped(event.label))</label>")
      lines.append("      <float value=\"\(event.unavailability)\"/>")
      lines.append("    </define-basic-event>")
    }
    lines += ["  </model-data>", "</opsa-mef>"]
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  /// Returns the definitions of all gates, starting with the root, which is the model's last gate.
  private static func gates(
    of model: ServiceFaultTree, root: String, _ names: [String]
  ) -> [String] {
    guard !model.gates.isEmpty else {
      return [
        "    <define-gate name=\"\(root)\">", "      <constant value=\"\(model.isAlwaysDown)\"/>",
        "    </define-gate>",
      ]
    }

    var definitions: [String] = []
    var wrappers: [String] = []
    for (index, gate) in model.gates.enumerated().reversed() {
      let name = index == model.gates.count - 1 ? root : "gate-\(index + 1)"
      let arguments = arguments(gate.parts, ofGate: name, eventNames: names, wrappers: &wrappers)
      definitions += definition(name, arguments: arguments, threshold: gate.need)
    }
    return definitions + wrappers
  }

  /// Returns the XML element for each input of a gate. The format requires distinct arguments, so a
  /// repeated one is wrapped in its own gate, whose definition is appended to `wrappers`.
  private static func arguments(
    _ parts: [ServiceFaultTree.Part], ofGate name: String, eventNames: [String],
    wrappers: inout [String]
  ) -> [String] {
    var seen: Set<String> = []
    var arguments: [String] = []
    for part in parts {
      let element =
        switch part {
        case .event(let id): "<basic-event name=\"\(eventNames[id])\"/>"
        case .gate(let index): "<gate name=\"gate-\(index + 1)\"/>"
        }

      if seen.insert(element).inserted {
        arguments.append(element)
      } else {
        let wrapper = "\(name)-part-\(seen.count)-\(wrappers.count + 1)"
        wrappers += definition(wrapper, arguments: [element], threshold: 1)
        arguments.append("<gate name=\"\(wrapper)\"/>")
      }
    }
    return arguments
  }

  /// Returns the lines of a gate that fails if at least `threshold` of its arguments fail.
  private static func definition(_ name: String, arguments: [String], threshold: Int) -> [String] {
    let formula: [String]
    if arguments.count == 1 {
      formula = ["      \(arguments[0])"]
    } else {
      let (open, close) =
        switch threshold {
        case 1: ("<or>", "</or>")
        case arguments.count: ("<and>", "</and>")
        default: ("<atleast min=\"\(threshold)\">", "</atleast>")
        }
      formula = ["      \(open)"] + arguments.map { "        \($0)" } + ["      \(close)"]
    }
    return ["    <define-gate name=\"\(name)\">"] + formula + ["    </define-gate>"]
  }

  /// Returns an identifier for each event, unique regardless of case.
  private static func names(of model: ServiceFaultTree) -> [String] {
    var taken: Set<String> = []
    return model.events.map { event in
      let base = identifier(event.label)
      var name = base
      var number = 2
      while !taken.insert(name.lowercased()).inserted {
        name = "\(base)_\(number)"
        number += 1
      }
      return name
    }
  }

  /// Returns a valid MEF name: letters, digits, `_` and single interior hyphens.
  private static func identifier(_ text: String) -> String {
    var name = ""
    for scalar in text.unicodeScalars {
      if scalar.isASCII, scalar.properties.isAlphabetic || ("0"..."9") ~= scalar {
        name.unicodeScalars.append(scalar)
      } else if !name.hasSuffix("-"), !name.hasSuffix("_") {
        name += scalar == "-" ? "-" : "_"
      }
    }
    while name.hasSuffix("-") { name.removeLast() }
    return name.first?.isLetter == true ? name : "n\(name)"
  }
}
