/// Something that a line gives a control plane, and that a change to the line can take away.
package struct TopologyStake: Sendable {
  /// The part of the control plane that a change to the line can take away.
  package enum Kind: Hashable, Sendable {
    case nodes, members, loadBalancers, backends
    /// The failure domains of one type.
    case domains(String)
    /// The definition of a VIP.
    case vip
    /// A setting that turns a VIP on.
    case vipSwitch
    case endpoint
  }

  /// The way in which the line gives it.
  package enum Form: Hashable, Sendable {
    /// A number, a list or a loop, under a key that includes the keys above it.
    case value(key: String)
    /// A count that is not a number.
    case expression(key: String, text: String)
    /// One machine of a list, or its role.
    case entry
    /// A command that uses a machine's name.
    case mention
  }

  package let kind: Kind
  package let form: Form
  /// The number of machines, or 0 for a switch that is off.
  package var amount = 1
  /// The names and addresses in the line's value.
  package var names: [String] = []

  /// The key by which the same value is found in another version of the file.
  package var key: String? {
    switch form {
    case .value(let key), .expression(let key, _): key
    case .entry, .mention: nil
    }
  }

  /// Returns whether this value may be smaller than an earlier one under the same key.
  package func mayBeLess(than old: TopologyStake) -> Bool {
    guard case .expression(_, let oldText) = old.form else { return amount < old.amount }
    // The smallest control plane that survives a failure has three machines.
    guard case .expression(_, let text) = form else { return amount < 3 }

    let (before, after) = (Self.numbers(in: oldText), Self.numbers(in: text))
    let onlyGrows =
      before.count == after.count && zip(before, after).allSatisfy(<=) && !text.contains("-")
    return before != after && !onlyGrows
  }

  private static func numbers(in text: String) -> [Int] {
    text.split { !$0.isLetter && !$0.isNumber && $0 != "_" }.compactMap { Int($0) }
  }
}
