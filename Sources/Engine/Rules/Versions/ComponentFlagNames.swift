internal import ClusterModel

/// The flags of the control-plane components, for modules that need only their names.
package enum ComponentFlagNames {
  /// The name of every flag in any release, without dashes in front.
  package static var all: [Substring] {
    Component.allCases.flatMap { FlagTable.of($0).entries.keys }
  }
}
