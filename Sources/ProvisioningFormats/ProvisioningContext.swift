package import FormatSupport
package import Syntax

/// The facts about Terraform and Ansible that span files, and so are read first and only once.
package final class ProvisioningContext {
  let terraform: TerraformWorkspace?
  let playVariables: PlayVariableFiles

  package init(inputs: [SourceFile], companions: any Companions) {
    playVariables = PlayVariableFiles(inputs)
    terraform = TerraformWorkspace(inputs: inputs, companions: companions)
  }
}

extension FormatInput {
  private var provisioning: ProvisioningContext? { runContext as? ProvisioningContext }

  /// The Terraform modules of the run. Without them, each Terraform file is read by itself.
  var terraform: TerraformWorkspace? { provisioning?.terraform }

  /// Whether an Ansible play among the inputs loads the file as variables.
  package var isLoadedByPlay: Bool { provisioning?.playVariables.contains(file) == true }
}
