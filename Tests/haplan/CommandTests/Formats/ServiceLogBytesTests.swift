import CommandTestSupport
import Foundation
import Testing

@Suite struct ServiceLogBytesTests {
  @Test(arguments: ["initial cluster = a", "msg=\"Running kube-apiserver"])
  func `invalid UTF-8 in a log line does not crash`(_ marker: String) throws {
    let line = Data("x ".utf8) + Data(repeating: 0xFF, count: 8) + Data(" \(marker)\n".utf8)
    let result = try Haplan.run(["check", "-"], stdin: line)
    #expect(result.status <= 2, "\(result)")
  }
}
