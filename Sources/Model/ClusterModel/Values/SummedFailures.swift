extension [Requirements.Failures] {
  /// The failures with equal types combined, so that `1 node + 1 node` becomes 2 nodes.
  package var summed: [Requirements.Failures] {
    var sums: [Requirements.Failures] = []
    for failure in self {
      if let index = sums.firstIndex(where: { $0.writtenName == failure.writtenName }) {
        let count = sums[index].count + failure.count
        sums[index] = Requirements.Failures(className: failure.writtenName, count: count)
      } else {
        sums.append(failure)
      }
    }
    return sums
  }
}
