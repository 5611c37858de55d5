package import ClusterModel
internal import SystemCalls

/// The options for querying a running cluster.
package struct LiveOptions: Sendable {
  /// The flags that are passed through to kubectl, such as `--kubeconfig=…`.
  package var flags: [String] = []
  /// The nodes to fetch even if they have no control-plane role.
  package var machines: [String] = []
  /// Whether to list the workers, whose versions and labels some rules need. It has no effect with `machines`.
  package var listsWorkers = true
  /// Whether `--ssh` reads the machines too, so that no error has to suggest it.
  var hasHosts = false
  /// The timeout of each request.
  package var seconds = 20
  /// The value of `System.milliseconds` at which requests and the lease watch are cut short.
  package var deadline: Int?
  /// The observations to make before the cluster is read.
  package var watch: LiveQuery.Plan?
  /// The value of `System.milliseconds` before which the lease watch does not end, unless `deadline` is near.
  package var earliestWatchEnd = 0
  /// Receives a status line during the lease watch, and `nil` when it ends.
  package var progress: (@Sendable (String?) -> Void)?
  /// The programs and the clock.
  package var host = LiveHost.system

  package init() {}

  /// Whether kubectl has a current context, or runs inside a pod.
  package var hasCluster: Bool {
    System.environment("KUBERNETES_SERVICE_HOST") != nil
      || !Kubectl(context: "", options: self).currentContext.isEmpty
  }
}

extension LiveOptions: Equatable {
  /// Returns whether both make the same requests, however long they may take.
  package static func == (left: LiveOptions, right: LiveOptions) -> Bool {
    left.flags == right.flags && left.machines == right.machines
      && left.listsWorkers == right.listsWorkers && left.watch == right.watch
  }
}
