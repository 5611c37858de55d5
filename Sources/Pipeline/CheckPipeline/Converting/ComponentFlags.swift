internal import ClusterAssembly
package import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import OutputSupport
internal import Syntax

/// The component flags for a spec, split into those that all machines share and per-machine
/// overrides. An unknown flag gets a placeholder if fault tolerance depends on it.
package struct ComponentFlags: Sendable {
  /// Flags in the order in which they are written.
  package typealias List = [(key: String, value: String)]

  /// The placeholder for an unknown value.
  package static let unknown = Flag.Value.unstatedText

  package var shared: [Component: List] = [:]
  /// The other flags, by machine name.
  package var own: [Component: [String: List]] = [:]

  package init() {}

  package init(_ cluster: Cluster) {
    for component in Component.allCases {
      let invocations = cluster.invocations(of: component)
      let flags = invocations.map { Self.flags(of: $0, cluster) }
      guard let first = flags.first else { continue }
      let isAlone = Set(invocations.map(\.machine)).count == 1
      let commonFlags = first.filter { flag in
        flags.allSatisfy { other in other.contains { $0 == flag } }
          && !(isAlone && invocations[0].machine != nil && Self.isOwnAddress(flag))
      }
      shared[component] = commonFlags
      for (invocation, flags) in zip(invocations, flags) {
        guard let machine = invocation.machine else { continue }
        own[component, default: [:]][machine] = flags.filter { flag in
          !commonFlags.contains { $0 == flag }
        }
      }
    }
  }

  /// Returns the flags with the timings that `managedBy` would otherwise replace by the installer's.
  func pinningDefaults(of cluster: Cluster) -> ComponentFlags {
    var result = self
    for (component, common) in shared {
      let lists = [common] + own[component, default: [:]].values
      let names = Set(lists.joined().map(\.key))
      if names.isEmpty { continue }
      result.shared[component] =
        common + cluster.defaultsUnlikeInstaller(of: component).filter { !names.contains($0.key) }
    }

    // A kubeadm config shows that a component has the default timings. A spec without nodes needs a flag for that.
    guard cluster.stated.kubeadmPatches == nil else { return result }
    for component in Component.electing where cluster.isKnownToHaveDefaultFlags(component) {
      result.shared[component] = [(LeaderElection.electFlag, "true")]
    }
    return result
  }

  /// Every flag of every component and machine, in a fixed order.
  package var all: List {
    Component.allCases.flatMap { component in
      shared[component, default: []]
        + own[component, default: [:]].sorted { $0.key < $1.key }.flatMap(\.value)
    }
  }

  /// Returns the flags that all machines share, or `nil` if there are none.
  func commonFlags(_ component: Component) -> JSONValue? { Self.map(shared[component] ?? []) }

  /// Returns the flags that are specific to one machine, or `nil` if there are none.
  func own(_ component: Component, on machine: String) -> JSONValue? {
    Self.map(own[component]?[machine] ?? [])
  }

  private static func map(_ flags: List) -> JSONValue? {
    flags.isEmpty ? nil : .object(flags.map { ($0.key, .text($0.value)) })
  }

  /// Returns whether a flag has the address of its own machine, which no other machine may inherit.
  package static func isOwnAddress(_ flag: List.Element) -> Bool {
    // `--master` is the server in a controller's kubeconfig, which kubeadm sets to the node's own address.
    let host = flag.key == "master" ? EndpointURL.parse(flag.value)?.host : flag.value
    return ["advertise-address", "bind-address", "master"].contains(flag.key)
      && host.flatMap(IPAddress.parse).map { !$0.isLoopback && !$0.isUnspecified } == true
  }

  /// Returns the text to write for a value. A mask would read back as the value itself.
  private static func written(_ text: String, ofFlag name: String) -> String {
    let text =
      name == "etcd-servers"
      ? text.fields(at: ",", keepsEmpty: true).map { String($0).withoutCredentials }.joined(
        separator: ",") : text
    return Redactor.value(text, ofFlag: name) == text ? text : Flag.Value.withheldText
  }

  private static func flags(
    of invocation: Invocation, _ cluster: Cluster
  ) -> List {
    let component = invocation.component
    let server = cluster.apiServers.first { $0.name == invocation.machine }
    // The installer's defaults may give the etcd endpoints that the command line does not show.
    let isResolved = component == .apiServer && server?.servers.members.isEmpty == false
    let wanted = isResolved ? [] : flagsAffectingTolerance(component)
    var flags: List = []
    for flag in invocation.flags where !identifiesMember(flag.name, component) {
      if invocation.hasConfigurationFile, flag.name == "config" || flag.name == "config-file" {
        continue
      }
      if flag.name == "etcd-servers", isResolved, case .flag = server?.servers.source,
        let urls = server?.servers.endpoints.map(\.text.value),
        urls != flag.list(in: nil)?.map(\.value)
      {
        // A proposed change has removed or replaced a member.
        flags.append((flag.name, written(urls.joined(separator: ","), ofFlag: flag.name)))
      } else if let text = flag.text {
        flags.append((flag.name, written(text, ofFlag: flag.name)))
      } else if flag.value == .withheld {
        flags.append((flag.name, Flag.Value.withheldText))
      } else if wanted.contains(flag.name) {
        flags.append((flag.name, unknown))
      }
    }
    if invocation.incompletenessReason != nil {
      for name in wanted where !flags.contains(where: { $0.key == name }) {
        flags.append((name, unknown))
      }
    }
    if component == .apiServer, server?.listsNewMember == true {
      return flags.filter { $0.key != "etcd-servers" }
    }
    if component == .apiServer, server?.servers.source == .list {
      let endpoints = server?.servers.endpoints.map(\.text.value) ?? []
      flags.append(
        ("etcd-servers", written(endpoints.joined(separator: ","), ofFlag: "etcd-servers")))
    }
    return flags
  }

  /// Returns the flags that affect the results of `table`.
  private static func flagsAffectingTolerance(_ component: Component) -> [String] {
    switch component {
    case .apiServer: ["etcd-servers"]
    case .controllerManager, .scheduler:
      [LeaderElection.electFlag] + LeaderElection.Timing.allCases.map(\.flag)
    case .etcd: ["heartbeat-interval", "election-timeout"]
    }
  }

  /// Returns whether a flag identifies an etcd member, and so belongs under `members`.
  private static func identifiesMember(_ name: String, _ component: Component) -> Bool {
    component == .etcd
      && (name == "name" || name.hasSuffix("-urls") || name.hasPrefix("initial-"))
  }
}
