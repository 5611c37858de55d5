/// The choices by which one merge pairs what no stated fact connects. The first merge takes the first
/// option each time, and `advance` steps through the other combinations.
final class PairingChoices {
  /// The most combinations to try. Choosing four of nine named nodes has 126.
  static let limit = 500

  private var choices: [(taken: Int, count: Int)] = []
  /// The number of choices that the current merge has made.
  private var position = 0

  /// Whether the merge had any choice.
  var hasAlternatives: Bool { !choices.isEmpty }

  /// Returns the option to take, or `nil` if there is none.
  func choose<Option>(from options: [Option]) -> Option? {
    guard options.count > 1 else { return options.first }

    if position == choices.count { choices.append((taken: 0, count: options.count)) }
    position += 1
    return options[choices[position - 1].taken]
  }

  /// Prepares the next merge. Returns `false` if every combination has been tried.
  func advance() -> Bool {
    while let last = choices.last, last.taken == last.count - 1 { choices.removeLast() }
    guard !choices.isEmpty else { return false }

    choices[choices.count - 1].taken += 1
    position = 0
    return true
  }
}
