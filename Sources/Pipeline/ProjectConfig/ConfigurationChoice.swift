/// The source of a run's settings.
package enum ConfigurationChoice: Hashable, Sendable {
  /// Each input uses the nearest `.haplan.yaml` in or above its directory.
  case nearest
  /// All inputs use this file. Its patterns are relative to the current directory.
  case file(String)
  case none
}
