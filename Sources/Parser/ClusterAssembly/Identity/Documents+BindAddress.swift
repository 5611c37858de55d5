internal import ClusterModel
internal import Syntax

extension [Document] {
  /// The documents in which `--bind-address` identifies the machine of each API server that advertises a
  /// shared address: a VIP, or one that an API server with another bind address advertises too.
  var identifiedByBindAddress: [Document] {
    let servers = map(\.differingServerAddresses)
    guard servers.contains(where: { $0 != nil }) else { return self }

    let vips = HostTable(
      flatMap(\.part.balancers).flatMap {
        $0.vrrp.flatMap(\.addresses) + [$0.vip].compactMap(\.self)
      }
      .map(\.value))
    let bindAddresses = Dictionary(grouping: servers.compactMap(\.self), by: \.advertised)
      .mapValues { Set($0.map(\.bound.value)) }

    return zip(self, servers).map { document, server in
      guard let server,
        vips.contains(server.advertised) || bindAddresses[server.advertised, default: []].count > 1
      else { return document }

      return document.changed { $0.machineHint = server.bound }
    }
  }
}

extension Document {
  /// The advertised address by which an API server's machine is known, and the other one that it binds.
  fileprivate var differingServerAddresses: (advertised: String, bound: Located<String>)? {
    guard let hint = part.machineHint?.value, let bound = boundAddress, bound.value != hint else {
      return nil
    }

    let isAdvertised = part.flagSets.contains {
      $0.component == .apiServer && $0.flag("advertise-address")?.text == hint
    }
    return isAdvertised ? (hint, bound) : nil
  }

  /// The last `--bind-address` of the API server, unless that is a wildcard or a loopback address.
  private var boundAddress: Located<String>? {
    let flags = part.flagSets.filter { $0.component == .apiServer }.compactMap {
      $0.flag("bind-address")
    }
    guard let flag = flags.last, let text = flag.text, let address = IPAddress.parse(text),
      !address.isLoopback, !address.isUnspecified
    else { return nil }
    return Located(text, flag.valueSpan)
  }
}
