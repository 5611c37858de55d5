internal import ClusterModel
internal import Syntax

/// One `resource "type" "name"` of a Terraform file.
struct TerraformResource {
  let type: String
  let name: Located<String>
  let body: HCLBody
  let span: Span

  /// The address that references use, such as `aws_lb.api`.
  var address: String { "\(type).\(name.value)" }

  func text(_ attribute: String) -> Located<String>? { body[attribute]?.text }
  func int(_ attribute: String) -> Located<Int>? { body[attribute]?.int }

  /// Returns the address that an attribute refers to, such as `aws_lb.api` for `aws_lb.api.arn`.
  func target(_ attribute: String) -> String? {
    body[attribute]?.reference.flatMap(TerraformResources.address)
  }

  /// Returns a listener's protocol if it is one of `words`, which do not pass TLS through.
  func endsTLS(_ attribute: String, _ words: String...) -> Located<String>? {
    text(attribute).flatMap { words.contains($0.value.uppercased()) ? $0 : nil }
  }

  /// Returns a mismatch if `attribute`, which enables the PROXY protocol, is `true`.
  func announces(_ attribute: String) -> Located<ConnectionFault>? {
    guard case .bool(let value) = body[attribute], value.value else { return nil }
    return Located(.announces, value.span)
  }

  /// Whether the resource uses `count` or `for_each`.
  var isCounted: Bool { body["count"] != nil || body["for_each"] != nil }
}

/// The resources of one module.
struct TerraformResources {
  /// The resources with a duplicate address. Terraform rejects them, so lookups skip them.
  let duplicateResources: [TerraformResource]
  private let byType: [String: [TerraformResource]]
  private let byAddress: [String: TerraformResource]

  init(_ body: HCLBody) {
    let all = body.all("resource").compactMap { block -> TerraformResource? in
      guard block.labels.count == 2 else { return nil }
      return TerraformResource(
        type: block.labels[0].value, name: block.labels[1], body: block.body, span: block.span)
    }
    var addresses: Set<String> = []
    let parts = Dictionary(grouping: all) { addresses.insert($0.address).inserted }
    duplicateResources = parts[false] ?? []
    byType = Dictionary(grouping: parts[true] ?? [], by: \.type)
    byAddress = Dictionary((parts[true] ?? []).map { ($0.address, $0) }) { first, _ in first }
  }

  /// Returns the resources of these types, grouped by the address that `attribute` refers to.
  func all(_ types: String..., by attribute: String) -> [String: [TerraformResource]] {
    Dictionary(grouping: types.flatMap { byType[$0] ?? [] }) { $0.target(attribute) ?? "" }
  }

  /// Returns the resources of these types, in the order of the types.
  func all(_ types: String...) -> [TerraformResource] { types.flatMap { byType[$0] ?? [] } }

  subscript(address: String) -> TerraformResource? { byAddress[address] }

  /// Returns `aws_lb.api` for `aws_lb.api[0].arn`, or `nil` if the reference is not to a resource.
  static func address(of reference: String) -> String? {
    let parts = reference.split(separator: ".")
    guard parts.count >= 2, !["var", "local", "data", "module", "each", "count"].contains(parts[0])
    else { return nil }
    return "\(parts[0]).\(parts[1].prefix { $0 != "[" })"
  }

  /// Returns the machine that a reference names, if its resource has a literal IP address.
  func machine(_ reference: String) -> TerraformMachine? {
    guard let address = Self.address(of: reference), let machine = self[address],
      !machine.isCounted
    else { return nil }
    return TerraformMachine(machine)
  }
}

/// A machine with a literal IP address.
struct TerraformMachine {
  let address: Located<String>
  /// The name of the machine's resource, or `nil` for a bare address.
  var name: Located<String>?
  var zone: Located<String>?

  init(address: Located<String>) { self.address = address }

  /// Returns the IP address that the attributes of a machine resource give.
  static func address(in body: HCLBody) -> Located<String>? {
    ["private_ip", "private_ip_address", "ipv4_address", "access_ip_v4", "ip"]
      .compactMap { body[$0]?.text }.first { IPAddress.parse($0.value) != nil }
  }

  /// Reads a resource such as `aws_instance`. Returns `nil` if it has no literal IP address.
  init?(_ resource: TerraformResource) {
    guard let address = Self.address(in: resource.body) else { return nil }
    self.address = address
    name = resource.name
    // Hetzner calls its zones locations.
    zone =
      resource.text("availability_zone") ?? resource.text("zone")
      ?? (resource.type == "hcloud_server" ? resource.text("location") : nil)
  }
}
