/// Loads the cases of a test. A failure stops the run, because a test without its cases would pass.
public func fixture<Value>(_ load: () throws -> Value) -> Value {
  do {
    return try load()
  } catch {
    fatalError("cannot load test cases: \(error)")
  }
}
