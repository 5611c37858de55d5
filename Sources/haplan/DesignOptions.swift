import ArgumentParser
import CheckPipeline
import Syntax

/// The options with which `table` compares designs without a file.
struct DesignOptions: ParsableArguments {
  /// The most columns that a reviewer can still compare.
  private static let maxDesigns = 12
  /// Far more machines than any control plane has in one role.
  static let maxMachines = 99

  @Option(
    help: """
      Compare these etcd topologies without a file: stacked, external or both, comma-separated. \
      (default: both)
      """, completion: .list(GeneratedDesigns.Topology.allCases.map(\.rawValue)))
  var topology: [String] = []

  // Parsed unconditionally, so that `-1` is rejected as a count and not as an option.
  @Option(
    parsing: .unconditionalSingleValue,
    help: """
      Compare these numbers of etcd members without a file, comma-separated. An external design has 3 \
      control-plane nodes, or --control-planes N. (default: 3,5)
      """)
  var members: [String] = []

  @Option(
    parsing: .unconditionalSingleValue,
    help:
      "Spread the machines of those designs evenly over these zones: a,b,c, or a number. Repeat it to compare layouts."
  )
  var zones: [String] = []

  /// The name of the first of these options that is given; `nil` if the designs come from files.
  var givenOption: String? {
    let options: KeyValuePairs = [
      "--topology": !topology.isEmpty, "--members": !members.isEmpty, "--zones": !zones.isEmpty,
    ]
    return options.first(where: \.value)?.key
  }

  /// Returns the designs, or throws a usage error. `controlPlanes` is the value of `--control-planes`.
  func designs(controlPlanes: String?) throws -> GeneratedDesigns {
    var designs = GeneratedDesigns()
    if !topology.isEmpty {
      designs.topologies = try Self.items(of: topology).map(Self.topology(named:)).uniqued
    }
    if !members.isEmpty {
      designs.memberCounts = try Self.items(of: members).map { try Self.count($0, "--members") }
        .uniqued
    }
    if let controlPlanes {
      designs.externalControlPlanes = try Self.count(controlPlanes, "--control-planes")
    }
    designs.zoneLayouts = try zones.map(Self.zoneNames).uniqued

    let count = designs.specs.count
    guard count <= Self.maxDesigns else {
      throw ValidationError(
        "these options give \(count) designs, but a table has room for \(Self.maxDesigns); "
          + "pass fewer --members or --zones, or one --topology")
    }
    return designs
  }

  /// Returns the comma-separated items of an option's values, including empty ones.
  private static func items(of values: [String]) -> [String] {
    values.flatMap { $0.split(separator: ",", omittingEmptySubsequences: false) }.map(
      \.trimmingBlanks)
  }

  private static func topology(named name: String) throws -> GeneratedDesigns.Topology {
    if let topology = GeneratedDesigns.Topology(rawValue: name) { return topology }
    throw ValidationError(
      "--topology must be stacked, external or stacked,external, not `\(Visible.text(name))`")
  }

  private static func count(_ text: String, _ option: String) throws -> Int {
    guard let count = Int(text), count <= maxMachines else {
      throw ValidationError(
        "\(option) must be a number from 1 to \(maxMachines), not `\(Visible.text(text))`")
    }
    guard count >= 1 else {
      throw ValidationError("\(option) must be at least 1, because a cluster cannot run with fewer")
    }
    return count
  }

  private static func zoneNames(_ value: String) throws -> [String] {
    if let count = Int(value) {
      let letters = PlanCommand.defaultZoneNames(.max)
      if (1...letters.count).contains(count) { return Array(letters.prefix(count)) }
      throw ValidationError(
        "--zones must be at least 1 and at most \(letters.count), or a list of names")
    }

    let names = items(of: [value])
    guard !names.contains(""), names.uniqued == names else {
      throw ValidationError("--zones must list different names, such as a,b,c")
    }
    return names
  }
}
