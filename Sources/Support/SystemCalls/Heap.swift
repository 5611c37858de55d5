#if canImport(Glibc)
  internal import CLinuxCalls
#endif

extension System {
  /// Makes glibc grow the heap by megabytes. By default, each thread's heap grows one page, and so
  /// one system call, at a time.
  package static func growHeapInLargeSteps() {
    #if canImport(Glibc)
      let topPad: Int32 = -2  // M_TOP_PAD
      _ = mallopt(topPad, 4 << 20)
    #endif
  }
}
