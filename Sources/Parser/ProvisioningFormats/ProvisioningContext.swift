package import FormatSupport
package import Syntax

/// The facts about Terraform and Ansible that span files, and so are read first and only once.
package final class ProvisioningContext {
  let terraform: TerraformWorkspace?
  let playVariables: PlayVariableFiles
  let repository: (any InventorySurroundings)?

  package init(
    inputs: [SourceFile], companions: any Companions, repository: (any InventorySurroundings)? = nil
  ) {
    self.repository = repository
    playVariables = PlayVariableFiles(inputs)
    terraform = TerraformWorkspace(inputs: inputs, companions: companions)
  }
}

/// The other inputs of a run that concern an inventory.
package protocol InventorySurroundings {
  /// Returns the playbooks that may be run with an inventory, because no other inventory is closer to them.
  func playbooks(near inventory: SourceFile) -> [SourceFile]

  /// Returns whether the config of kubeadm or of another installer is in the inventory's directory.
  func hasInstallerConfig(beside inventory: SourceFile) -> Bool
}

extension FormatInput {
  private var provisioning: ProvisioningContext? { runContext as? ProvisioningContext }

  /// The Terraform modules of the run. Without them, each Terraform file is read by itself.
  var terraform: TerraformWorkspace? { provisioning?.terraform }

  var repository: (any InventorySurroundings)? { provisioning?.repository }

  /// Whether an Ansible play among the inputs loads the file as variables.
  package var isLoadedByPlay: Bool { provisioning?.playVariables.contains(file) == true }
}
