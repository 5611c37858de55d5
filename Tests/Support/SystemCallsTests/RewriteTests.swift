import CLinuxCalls
import Foundation
import SystemCalls
import TestSupport
import Testing

/// Checks that a file is rewritten only if it has not changed since it was read.
struct RewriteTests {
  private let directory: TemporaryDirectory
  private let file: URL

  init() throws {
    directory = try TemporaryDirectory()
    file = try directory.write("file", "old")
  }

  @Test func `a file that changed since it was read is not rewritten`() throws {
    let failure = #expect(throws: System.Failure.self) {
      try System.rewriteFile(file.path, from: Array("older".utf8), to: Array("new".utf8))
    }
    #expect(failure?.message == "changed while haplan was running; try again")
    #expect(try Data(contentsOf: file) == Data("old".utf8))
  }

  @Test func `a file that already has the new text counts as rewritten`() throws {
    try System.rewriteFile(file.path, from: Array("older".utf8), to: Array("old".utf8))
    try System.rewriteFile(file.path, from: Array("old".utf8), to: Array("new".utf8))
    #expect(try Data(contentsOf: file) == Data("new".utf8))
  }

  /// Another writer appends a line at an arbitrary point during the rewrite.
  @Test(.requiresLinux(for: "detecting that a file is open for writing"))
  func `a concurrent write is never lost`() throws {
    for round in (0..<200).sampled {
      try Data("old\n".utf8).write(to: file)
      let file = file
      let other = Thread {
        usleep(UInt32(round * 20))
        guard let handle = try? FileHandle(forWritingTo: file) else { return }
        _ = try? handle.seekToEnd()
        try? handle.write(contentsOf: Data("mine\n".utf8))
        try? handle.close()
      }
      other.start()
      try? System.rewriteFile(file.path, from: Array("old\n".utf8), to: Array("new\n".utf8))
      while !other.isFinished { usleep(100) }
      #expect(try String(contentsOf: file, encoding: .utf8).hasSuffix("mine\n"))
    }
  }

  #if os(Linux)
    @Test func `file attributes are preserved`() throws {
      let value = Array("ours".utf8)
      // Some file systems do not support extended attributes.
      guard setxattr(file.path, "user.note", value, numericCast(value.count), 0) == 0 else {
        return
      }
      try System.rewriteFile(file.path, from: Array("old".utf8), to: Array("new".utf8))
      var kept = [UInt8](repeating: 0, count: 9)
      #expect(getxattr(file.path, "user.note", &kept, 9) == value.count)
      #expect(kept.prefix(4) == value[...])
    }
  #endif
}
