package import FormatSupport
internal import InstallerFormats
internal import ProvisioningFormats
internal import Syntax

/// Recognizes the files that configure a control plane in a way that haplan cannot evaluate, so that a
/// scan can name them.
package enum UnsupportedConfig {
  /// The commands that install a control plane.
  private static let installers: [StaticString] = [
    "get.k3s.io", "get.rke2.io", "kubeadm init", "k0s install", "install microk8s",
  ]
  /// The kubespray variables that change how clients reach the API.
  private static let endpointVariables = [
    "loadbalancer_apiserver", "loadbalancer_apiserver_localhost", "kube_apiserver_endpoint",
    "kube_vip_enabled", "kube_vip_address",
  ]

  /// Returns whether a file is a Vagrantfile with an inline script that installs Kubernetes.
  private static func isInstallingVagrantfile(named name: String, _ bytes: [UInt8]) -> Bool {
    name == "Vagrantfile" && installers.contains { ByteSearch.contains($0, in: bytes) }
  }

  /// Returns the name of the program of a Pulumi project, if it mentions a way to install a control plane.
  private static func pulumiProgram(beside input: FormatInput) -> String? {
    guard PathName.stem(input.file.name) == "Pulumi", input.outline.has(key: "runtime") else {
      return nil
    }

    let tools: [StaticString] = [
      "talos", "Talos", "k3s", "rke2", "kubeadm", "k0s", "control-plane", "6443",
    ]
    let endings = [".ts", ".js", ".py", ".go", ".cs"]
    let directory = PathName.directory(of: input.file.path) ?? "."
    return input.companionNames(inDirectory: directory).files.sorted(by: ByteSearch.isOrdered).first
    { name in
      guard endings.contains(where: name.hasSuffix),
        let file = input.peek(PathName.normalized("\(directory)/\(name)"))
      else { return false }
      return tools.contains { ByteSearch.contains($0, in: file.bytes) }
    }
  }

  /// Returns why a file that no format recognized is worth naming, and what to do; `nil` if it is not.
  package static func reason(for input: FormatInput) -> String? {
    if isInstallingVagrantfile(named: input.file.name, input.file.bytes) {
      return
        "installs Kubernetes in an inline script, which is not evaluated; describe the cluster "
        + "in a spec"
    }
    guard input.isData else { return nil }
    if AnsibleInventoryFormat.isDynamicInventory(input) {
      let command = AnsibleInventoryFormat.listingCommand(for: input.file.path)
      return
        "is an Ansible inventory plugin, which haplan does not run; to check its hosts, run `\(command)`"
    }
    if let program = pulumiProgram(beside: input) {
      return
        "runs the Pulumi program \(program), which haplan does not evaluate; describe the cluster in a spec "
        + "from `haplan init`, or check the output of `kubectl get nodes -o yaml`"
    }
    let steps = input.file.path.fields(at: "/")
    if let name = endpointVariables.first(where: input.outline.has(key:)),
      !steps.contains(where: { $0 == "roles" || $0.hasSuffix("_vars") })
    {
      return
        "sets \(name), but no inventory loads it; if you pass it with `-e`, move it to group_vars"
    }
    let mayBePatch =
      ["machine", "cluster"].contains(where: input.outline.has(key:)) && !input.hasObjects
      || input.contains(oneOf: "path: /machine/", "path: /cluster/")
      || input.outline.contains { TalosPatch.kinds.contains($0.kind) }
    guard mayBePatch,
      input.documents.documents.map(\.root).contains(where: {
        TalosPatch.matters($0) && $0["machine"]?["type"] == nil
      })
    else { return nil }
    return
      "is a Talos patch for no known node; check the output of `talosctl machineconfig patch`"
  }
}
