internal import ClusterModel
internal import Syntax

/// Reads the data sources of the Talos provider.
extension TerraformMachines {
  /// Returns a marker for a Talos control plane of unknown size.
  func marker(in body: HCLBody) -> ClusterFragment? {
    let marker = body.all("data").first {
      $0.labels.first?.value == "talos_machine_configuration"
        && $0.body["machine_type"]?.text?.value != "worker"
    }
    guard let marker else { return nil }
    var part = self.marker(at: marker.type.span)
    part.name = marker.body["cluster_name"]?.text
    return part
  }

  /// Gives the only cluster of a module the endpoint that the Talos provider configures.
  func addingTalosEndpoint(of blocks: [HCLBody.Block], to parts: [ClusterFragment])
    -> [ClusterFragment]
  {
    let urls = blocks.filter { $0.labels.first?.value == "talos_machine_configuration" }
      .map { $0.body["cluster_endpoint"]?.text }.uniqued { $0?.value }
    guard parts.count == 1, urls.count == 1, let url = urls[0], !Placeholder.isUnknown(url.value),
      url.value.hasPrefix("https://"), EndpointURL.parse(url.value) != nil
    else { return parts }
    var part = parts[0]
    part.endpoint = url.map { String($0.trimmingPrefix("https://").prefix { $0 != "/" }) }
    part.stated.management = Management(.talos, evidence: .config)
    return [part]
  }
}
