internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

extension ClusterAPIObject {
  /// Makes the template's timings unknown if a patch of this ClusterClass may replace the section that has them.
  func unsetPatchedTimings(in part: inout ClusterFragment) {
    let definitions = (spec?["patches"]?.children ?? []).flatMap {
      $0["definitions"]?.children ?? []
    }
    let paths = definitions.flatMap { $0["jsonPatches"]?.children ?? [] }.compactMap {
      $0.located("path")
    }

    for set in part.flagSets where set.component != .apiServer && set.style != .derived {
      let key = set.component == .etcd ? "etcd/local" : set.component.specKey
      let section = "/spec/template/spec/kubeadmConfigSpec/clusterConfiguration/\(key)/extraArgs/"
      guard set.flags.contains(where: { DecidingSetting(rawValue: $0.name) != nil }),
        let path = paths.first(where: { section.hasPrefix($0.value + "/") })
      else { continue }
      part.addUnresolvedFlags(of: set.component, at: path.span)
    }
  }
}
