public import Syntax

/// The origin of a number of control-plane nodes that no declarative format states.
public struct CountSource: Sendable, Hashable {
  /// The construct that gives the count.
  public enum Subject: Sendable, Hashable {
    case inventoryGroups([String])
    case inventoryVariable(String)
    case shellVariable
    case terraformValue(String)
    case terraformVariable
    case terraformResource
  }

  /// A reason why the count may be wrong. The raw value is its phrase in the `Source` line.
  public enum Caveat: String, Sendable {
    case defaultValue = "a variable's default"
    case overridden = "which a sample overrides"
    case example = "an example file"
    case page = "a documentation page"
    case notes = "notes or a CI job"
    case template = "an unrendered template"
  }

  /// `nil` for a whole file.
  public var subject: Subject?
  public var span: Span
  /// Empty if a conventional name gives the count.
  public var caveats: [Caveat]
  /// The path and line of `span`. They are set when the cluster is built.
  public var path = ""
  public var line = 0

  public init(_ subject: Subject?, at span: Span, caveats: [Caveat] = []) {
    self.subject = subject
    self.span = span
    self.caveats = caveats
  }

  /// The inventory groups that give the count, if any do.
  public var groups: [String]? {
    if case .inventoryGroups(let names) = subject { names } else { nil }
  }

  /// The source for a parenthesis after the count: "cp_count, variables.tf:48, a variable's default".
  public var shortText: String {
    let name: String? =
      switch subject {
      case .inventoryGroups(let names): names.joined(separator: " + ")
      case .inventoryVariable(let name), .terraformValue(let name): name
      default: nil
      }
    return ([name, "\(path):\(line)"].compactMap(\.self) + caveats.map(\.rawValue)).joined(
      separator: ", ")
  }

  /// The source as one phrase: "group masters, hosts.ini:4 (an example file)".
  public var text: String {
    let construct: String? =
      switch subject {
      case .inventoryGroups(let names): "group \(names.joined(separator: " + "))"
      case .inventoryVariable(let name): "variable \(name)"
      case .shellVariable: "a shell variable"
      case .terraformValue(let name): "Terraform value \(name)"
      case .terraformVariable: "a Terraform variable"
      case .terraformResource: "a Terraform resource"
      case nil: nil
      }
    return [construct, "\(path):\(line)"].compactMap(\.self).joined(separator: ", ")
      + (caveats.isEmpty ? "" : " (\(caveats.map(\.rawValue).joined(separator: ", ")))")
  }
}
