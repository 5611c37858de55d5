package import Syntax

extension SourceFile {
  /// Returns whether the spec that would replace this file certainly has all of its comments, keys and
  /// values. A key may change its spelling only if it is in the vocabulary of descriptions.
  package func isPreserved(by spec: SourceFile) -> Bool {
    if bytes == spec.bytes { return true }
    let keepsComments = bytes.split(separator: UInt8(ascii: "\n")).allSatisfy { line in
      let comment = String(decoding: line.drop { $0 != UInt8(ascii: "#") }, as: UTF8.self)
      return comment.isEmpty || spec.bytes[...].rangeOfSubstring(comment) != nil
    }
    let available = spec.words
    return keepsComments && words.allSatisfy { word, count in count <= available[word] ?? 0 }
  }

  /// The number of times that each value occurs, and each key that is not in the vocabulary.
  private var words: [String: Int] {
    var counts: [String: Int] = [:]
    func count(_ node: DataNode) {
      if node.isAlias { return }
      if node.kind == .scalar { counts[node.text, default: 0] += 1 }
      for child in node.writtenChildren {
        if let key = child.key?.text, KeyTerms(key) == nil { counts[key + ":", default: 0] += 1 }
        count(child.value)
      }
    }
    for document in FormatInput(parsing: self).documents.documents { count(document.root) }
    return counts
  }
}
