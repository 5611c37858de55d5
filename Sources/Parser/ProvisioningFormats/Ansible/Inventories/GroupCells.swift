internal import ClusterModel
package import FormatSupport
internal import Syntax

extension [Inventory.Group] {
  /// The facts that a host's groups state: `rack1` or `dc2_masters` is a place, and `maintenance` a status.
  package var cells: [MachineRow.Cell] {
    reversed().compactMap { group -> MachineRow.Cell? in
      if ![nil, .inService].contains(MachineState(word: group.name)), group.name != "spare" {
        return (Located("status", group.span), Located(group.name, group.span))
      }
      let words = group.name.split(separator: "_").prefix {
        KeyTerms(String($0))?.hasOnly(.machines) != true
      }
      let name = words.joined(separator: "_")
      let word = String(name.prefix(while: \.isLetter))
      guard word != name, let type = DomainType.stated(by: word).first, type.has(.section) else {
        return nil
      }
      return (Located(type.name, group.span), Located(name, group.span))
    }.uniqued(by: \.key.value)
  }
}
