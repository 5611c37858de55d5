internal import ClusterModel
internal import Syntax

/// Names the counts and placements of control-plane machines that haplan does not evaluate.
struct TerraformGaps {
  let module: TerraformModule
  /// The directory of the root module, in which Terraform runs.
  let root: String
  let loader: TerraformLoader

  /// The attributes that place a machine, besides those that `DomainType` knows.
  private static let placementKeys = ["subnet_id", "subnetwork", "node_name", "resource_pool_id"]

  /// Returns the parts with a missing fact for an unknown count, or for a placement that differs between the `machines`.
  func marking(_ parts: [ClusterFragment], machines: [HCLBody.Block]) -> [ClusterFragment] {
    guard parts.count == 1, var part = parts.first,
      !part.missingFacts.contains(where: { $0.evaluation != nil })
    else { return parts }
    if part.nodes.isEmpty {
      let count = machines.firstResult {
        $0.body.instanceCount == nil ? $0.body["count"] ?? $0.body["for_each"] : nil
      }
      part.missingFacts += missingFact(
        .nodeCount, at: count?.span ?? part.anchor
      ) {
        "the node count is not evaluated (\($0))"
      }
    } else if part.nodes.count > 1, part.nodes.allSatisfy(\.domains.isEmpty),
      let placement = placement(of: machines)
    {
      part.missingFacts += missingFact(.failureDomains, at: placement.name.span) {
        "the placement of the nodes, because `\(placement.name.value)` is not evaluated (\($0))"
      }
    }
    return [part]
  }

  /// Returns an attribute that depends on the instance or that the resources set differently, or else the
  /// subnet of AWS instances, which is in one zone.
  private func placement(of machines: [HCLBody.Block]) -> HCLBody.Attribute? {
    let written = module.body.blocks.filter { block in machines.contains { $0.span == block.span } }
    let attributes = written.flatMap {
      $0.body.attributes + $0.body.blocks.flatMap(\.body.attributes)
    }.filter {
      Self.placementKeys.contains($0.name.value)
        || !DomainType.stated(by: $0.name.value).isEmpty && $0.name.value != "host"
    }
    func text(_ attribute: HCLBody.Attribute) -> String {
      module.files.first { $0.id == attribute.name.span.file }.map { file in
        let rest = file.bytes[Int(attribute.name.span.end)...].prefix { $0 != 0x0A }
        return file.text(rest.indices)
      } ?? ""
    }
    let onAWS = written.filter { $0.labels.first?.value.hasPrefix("aws_") == true }
    let subnet = onAWS.flatMap(\.body.attributes).first { $0.name.value == "subnet_id" }
    return attributes.first { attribute in
      ["count.index", "each."].contains(where: text(attribute).hasSubstring)
        || attributes.contains {
          $0.name.value == attribute.name.value && text($0) != text(attribute)
        }
    } ?? subnet
  }

  private func missingFact(
    _ topic: MissingFact.Topic, at span: Span, _ message: (_ place: String) -> String
  )
    -> [MissingFact]
  {
    guard let file = module.files.first(where: { $0.id == span.file }) else { return [] }
    let line = LineMap(file.bytes).position(of: Int(span.start)).line
    return [
      MissingFact(
        unevaluated: topic, message("\(file.name):\(line)"), at: span,
        evaluation: .command(planCommand))
    ]
  }

  /// The command that checks a saved plan. Without one, `show` prints the applied state, which lacks every
  /// edit since the last apply. The plan's own output stays visible, because it may prompt for variables.
  private var planCommand: String {
    let option = root == "." ? "" : " " + ShellWord.quoted("-chdir=\(root)")
    let program = (loader.usesOpenTofu(in: root) ? "tofu" : "terraform") + option
    return
      "\(program) plan -out=haplan.tfplan >&2 && \(program) show -json haplan.tfplan | haplan check -"
  }
}
