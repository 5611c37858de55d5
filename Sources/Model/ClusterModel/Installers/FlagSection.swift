public import Syntax

/// The keys of an installer's config that pass flags to one component. They need not exist in a file yet.
public struct FlagSection: Sendable, Hashable {
  /// The way in which the section lists flags.
  public enum Form: Sendable, Hashable {
    /// Entries `name: "value"`.
    case mapping
    /// Items `{name: …, value: …}`.
    case nameValueList
    /// Items `name=value`.
    case assignmentList
    /// Arguments `--key=name=value` of a command, which replace the list under that key in its config file.
    case repeatedArgument
    /// A key of its own for each flag, by flag name. The section takes no other flag.
    case fields([String: String])
  }

  /// The component that gets the flags.
  public internal(set) var component: Component
  /// The keys that lead to the section, outermost first.
  public var keys: [String]
  public var form: Form
  /// The format of the config, whose flag sets the section adds to.
  public let format: FormatName
  /// The config's usual name, as the object of "merge … into".
  public var place: String
  /// The `kind` of the document that the keys start from, if the section has one of its own.
  public internal(set) var documentKind: String?
  /// The keys of a list of patches, if the section goes into a new patch there.
  public internal(set) var patchList: [String]?
  /// Whether a fix can add flags. The help shows the lines for any other section.
  public internal(set) var isEditable = true

  init(
    of component: Component, at keys: [String], form: Form, format: FormatName, place: String,
    documentKind: String? = nil
  ) {
    self.component = component
    self.keys = keys
    self.form = form
    self.format = format
    self.place = place
    self.documentKind = documentKind
  }

  /// Returns whether the section can set a flag.
  public func takes(_ flag: String) -> Bool {
    guard case .fields(let names) = form else { return true }
    return names[flag] != nil
  }

  /// Whether each flag has a key of its own.
  public var hasFields: Bool { if case .fields = form { true } else { false } }

  /// Returns the names of the keys that set some flags, such as `scheduler.extraArgs`.
  public func names(setting flags: [String]) -> [String] {
    guard case .fields(let fields) = form else {
      return [(patchList ?? keys.suffix(2)).joined(separator: ".")]
    }
    let names = flags.compactMap { fields[$0] }
    if names.count > 1, !keys.isEmpty { return [keys.suffix(2).joined(separator: ".")] }
    return names.map { (keys + [$0]).joined(separator: ".") }
  }

  /// Returns the entries for some flags, such as `leaderElectRetryPeriod: 2s`, if they are keys of one mapping.
  package func nestedFields(setting flags: [FlagAssignment]) -> [String]? {
    guard case .fields(let fields) = form, !keys.isEmpty else { return nil }
    return flags.compactMap { flag in fields[flag.name].map { "\($0): \(flag.value)" } }
  }

  /// Returns the section with those of the flags that it takes, inside the mappings that lead to it.
  package func data(setting flags: [FlagAssignment]) -> JSONValue {
    let section: JSONValue =
      switch form {
      case .mapping: .object(flags.map { ($0.name, .text($0.value)) })
      case .nameValueList: .list(flags.map { ["name": .text($0.name), "value": .text($0.value)] })
      case .assignmentList, .repeatedArgument: .texts(flags.map { "\($0.name)=\($0.value)" })
      case .fields(let names):
        .object(
          flags.compactMap { flag in
            let value = Int(flag.value).map(JSONValue.integer) ?? .text(flag.value)
            return names[flag.name].map { ($0, value) }
          })
      }
    guard let documentKind, patchList != nil else { return section.nested(under: keys) }
    return JSONValue.object([("apiVersion", "v1alpha1"), ("kind", .text(documentKind))]).merging(
      section.nested(under: keys))
  }
}

/// A flag and the value that it is to get.
public struct FlagAssignment: Sendable, Hashable {
  public let name: String
  public let value: String

  public init(_ name: String, _ value: String) {
    self.name = name
    self.value = value
  }
}

extension LeaseTimings {
  /// The flags that set the timings of a controller manager or a scheduler.
  public var assignments: [FlagAssignment] {
    LeaderElection.Timing.allCases.map { FlagAssignment($0.flag, GoDuration.format(self[$0])) }
  }
}

extension Cluster {
  /// Returns the indices of the flag sets that a section holds. A section with fields, or a new patch, has none.
  public func flagSets(in section: Located<FlagSection>) -> [Int] {
    guard !section.value.hasFields, section.value.patchList == nil else { return [] }

    return flagSets.indices.filter { index in
      let set = flagSets[index]
      let isInside =
        set.anchor.file == section.span.file && section.span.range.contains(Int(set.anchor.start))
      let isList = [.nameValueList, .assignmentList, .mapping(stringsOnly: true)].contains(
        set.style)
      return set.component == section.value.component && isInside && isList
    }
  }
}
