import ClusterModel
import TestSupport
import Testing

@Suite struct LawCorpusTests {
  @Test(.slow) func `the random specs are valid and cover every kind of element`() {
    for item in LawCorpus.unslicedRandom { #expect(item.cluster != nil, item.comment) }
    let clusters = LawCorpus.unslicedRandom.compactMap(\.cluster)
    #expect(clusters.count >= 150)
    #expect(clusters.count { $0.dependencies.contains { $0.kind == .external } } >= 30)
    #expect(clusters.count { !$0.stated.webhooks.isEmpty } >= 30)
    #expect(clusters.count { !$0.stated.workerNames.isEmpty } >= 30)
    #expect(clusters.count { $0.balancers.contains { $0.node != nil } } >= 30)
  }
}
