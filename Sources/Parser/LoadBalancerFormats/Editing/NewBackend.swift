internal import ClusterModel
internal import Syntax

/// Chooses the port and the name of a new backend in the style of the existing ones.
enum NewBackend {
  /// Returns the most common port. Ties go to the standard API server port, then to the lower port.
  static func mostCommonPort(_ ports: [Int?]) -> Int? {
    let counts = Dictionary(grouping: ports.compactMap(\.self)) { $0 }.mapValues(\.count)
    return counts.max { one, other in
      func rank(_ port: (key: Int, value: Int)) -> (Int, Int, Int) {
        (port.value, port.key == StandardPort.apiServer ? 1 : 0, -port.key)
      }
      return rank(one) < rank(other)
    }?.key
  }

  /// Returns a name for a new backend: the machine's name, or the next in sequence if the existing
  /// backends are numbered with another prefix (`cp1`, `cp2`).
  static func label(for name: String, besides labels: [String]) -> String {
    let stems = Set(labels.map { String($0.prefix($0.count - trailingDigits($0).count)) })
    guard let stem = stems.first, stems.count == 1, !stem.isEmpty, !name.hasPrefix(stem),
      labels.allSatisfy({ !trailingDigits($0).isEmpty })
    else { return labels.contains(name) ? unusedName(name + "-", labels, from: 2) : name }
    let own = trailingDigits(name)
    if !own.isEmpty, !labels.contains(stem + own) { return stem + own }
    return unusedName(stem, labels, from: labels.count + 1)
  }

  private static func unusedName(_ stem: String, _ labels: [String], from first: Int) -> String {
    let taken = Set(labels)
    var number = first
    while taken.contains("\(stem)\(number)") { number += 1 }
    return "\(stem)\(number)"
  }

  private static func trailingDigits(_ text: String) -> Substring {
    let start = text.utf8.lastIndex { !$0.isDigit }
    return text[(start.map { text.utf8.index(after: $0) } ?? text.startIndex)...]
  }
}

extension LoadBalancer {
  /// Returns the range of a backend's whole entry, or `nil` if the index is out of range.
  func entry(ofBackend index: Int) -> Range<Int>? {
    listedBackends.indices.contains(index) ? listedBackends[index].fact.entry.range : nil
  }
}
