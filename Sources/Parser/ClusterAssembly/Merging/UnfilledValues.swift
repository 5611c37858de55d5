internal import ClusterModel
internal import Syntax

extension Document {
  /// The document without the failure domains and node addresses that are placeholders, whatever its format.
  /// `TBD` would otherwise be one more zone, or an address that several machines share.
  var withoutUnfilledValues: Document {
    func isUnfilled(_ domain: FailureDomain) -> Bool {
      domain.names.contains(where: Placeholder.isUnfilled)
    }

    let domains = part.machineDomains.joined().filter(isUnfilled).map {
      Located($0.names[0], $0.span)
    }
    // A variable still tells the machines of a script apart.
    let addresses = part.nodes.compactMap(\.address).filter { Placeholder.isBlank($0.value) }
    guard !domains.isEmpty || !addresses.isEmpty else { return self }

    return changed { part in
      part.mapDomains { $0.filter { !isUnfilled($0) } }
      for index in part.nodes.indices
      where part.nodes[index].address.map(addresses.contains) == true {
        part.nodes[index].address = nil
      }
      part.stated.marks += (domains + addresses).uniqued(by: \.span).map {
        TextMark(kind: .placeholder, span: $0.span, text: $0.value, isInUnitOrManifest: false)
      }
    }
  }
}
