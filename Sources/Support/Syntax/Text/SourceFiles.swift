extension [SourceFile] {
  /// Returns the file with the given ID, if any.
  public subscript(id: FileID) -> SourceFile? {
    let index = Int(id.rawValue)
    return indices.contains(index) ? self[index] : nil
  }
}
