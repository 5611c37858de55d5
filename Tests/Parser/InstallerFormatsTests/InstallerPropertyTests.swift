import FormatTestSupport
import TestSupport
import Testing

/// Properties that hold for every document in the tests of the installers.
@Suite struct InstallerPropertyTests {
  static let cases =
    KubeadmReadingTests.cases + KopsReadingTests.cases + ClusterAPIReadingTests.cases
    + ClusterAPIReadingTests.others + KindReadingTests.cases
    + K3sReadingTests.cases + TalosReadingTests.cases + OpenShiftReadingTests.cases

  @Test(arguments: cases.sampled)
  func `an edit is read back and changes no other flag`(_ example: ReadingCase) {
    DocumentProperties.checkEdits(of: example.input)
  }

  @Test(.slow, arguments: cases.sliced)
  func `a truncated file does not crash`(_ example: ReadingCase) {
    DocumentProperties.checkTruncations(of: example.input)
  }
}
