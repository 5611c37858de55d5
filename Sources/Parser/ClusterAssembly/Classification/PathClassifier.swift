internal import ClusterModel
internal import Syntax

/// Interprets file and directory names. Every word list that cluster assembly applies to a path
/// belongs to this type; those for backups and examples are in `PathClassifier+Backups.swift`.
package enum PathClassifier {
  // MARK: Kinds of files

  /// Returns the kind of a file, by its extension.
  static func medium(of path: String) -> Provenance.Medium {
    switch fileExtension(of: path) {
    case nil: .extensionless
    case "sh", "bash", "zsh", "ksh": .script
    case "yaml", "yml", "json": .data
    case "tf": .terraform
    default: PathName.isPage(path) ? .page : .other
    }
  }

  /// Whether a file or its directory is named like an Ansible inventory.
  package static func isInventory(_ path: String) -> Bool {
    fileExtension(of: path) == "ini"
      || path.fields(at: "/").suffix(2).contains {
        $0.hasPrefix("inventor") || $0.hasPrefix("hosts")
      }
  }

  /// Whether a file holds shell variables.
  static func isShellSource(_ path: String) -> Bool {
    medium(of: path) == .script || fileExtension(of: path) == "env"
  }

  /// Returns a file's name without extensions: `k0sctl` for both `k0sctl.yaml` and `k0sctl.yaml.tpl`.
  static func clusterName(ofFile path: String) -> String {
    let stem = PathName.stem(path)
    let hasSecondExtension = medium(of: stem) == .data || fileExtension(of: stem) == "ini"
    return hasSecondExtension ? PathName.stem(stem) : stem
  }

  /// Returns the nearest directory above a file that is named after neither a tool nor a kind of
  /// file, such as `prod` for `prod/ansible/inventory/hosts.ini`.
  static func environmentDirectory(ofFile path: String) -> String? {
    path.fields(at: "/").dropLast().suffix(4).map(String.init).last { name in
      !words(in: name).isEmpty && !isLayoutDirectory(name) && !isMachineCollection(name)
    }
  }

  /// Whether a name says only that a file or directory holds machines, as `hosts` and `nodes` do.
  static func isMachineCollection(_ name: String) -> Bool {
    let words = words(in: name).filter { !$0.allSatisfy(\.isNumber) }
    return !words.isEmpty && words.allSatisfy(collectionWords.contains)
  }

  /// Whether a directory has a subdirectory for each cluster.
  package static func isClusterCollection(_ name: String) -> Bool {
    ["clusters", "environments", "envs", "inventories", "inventory"].contains(name.inLowercase)
  }

  private static let collectionWords: Set<Substring> = [
    "host", "hosts", "inventory", "inventories", "modules", "nodes", "machines", "servers",
  ]

  private static func fileExtension(of path: String) -> String? {
    let name = PathName.base(path)
    return name.offset(ofLast: ".").map { name.slice(from: $0 + 1) }
  }

  // MARK: Documentation

  private static let markupExtensions: Set<String> = [
    "org", "mediawiki", "wiki", "textile", "typ", "texi", "texinfo",
  ]
  private static let noteWords: Set<Substring> = [
    "note", "notes", "readme", "howto", "todo", "cheatsheet", "steps", "commands", "guide",
  ]
  private static let noteDirectoryWords: Set<Substring> = [
    "notes", "howto", "runbooks", "postmortems", "transcripts", "wiki",
  ]
  private static let pipelineNames: Set<String> = [
    "Procfile", "Taskfile", "taskfile", ".gitlab-ci", ".travis", ".drone", ".woodpecker", ".github",
    ".circleci", ".gitea", ".forgejo", ".buildkite", ".tekton", "azure-pipelines", "cloudbuild",
    "bitbucket-pipelines", "buildspec", "appveyor", ".appveyor",
  ]

  /// Whether a file is named like personal notes.
  package static func isNote(_ name: String) -> Bool {
    if fileExtension(of: name).map(markupExtensions.contains) == true { return true }
    guard name.inLowercase.hasSubstring("txt") else { return false }
    let words = name.inLowercase.split { !$0.isLetter }
    return words.count > 1 && words.last == "txt"
      && (isDated(name) || words.contains(where: noteWords.contains))
  }

  /// Whether a file is in a directory of notes below the scanned directory.
  package static func isAmongNotes(_ path: String, below root: String) -> Bool {
    path.dropFirst(root == "." ? 0 : root.count).fields(at: "/").dropLast()
      .contains { words(in: String($0)).contains(where: noteDirectoryWords.contains) }
  }

  /// Whether a file has an extension that no program loads as config.
  package static func isPlainText(_ path: String) -> Bool {
    ["txt", "log", "out"].contains(fileExtension(of: path))
  }

  /// Whether a file belongs to a CI system or a task runner.
  package static func isPipeline(_ path: String) -> Bool {
    path.words(separatedBy: "/").contains { step in
      pipelineNames.contains(step) || pipelineNames.contains(PathName.stem(step))
    }
  }

  /// Whether a file is in a directory of templates.
  package static func isInTemplateDirectory(_ path: String) -> Bool {
    path.hasSubstring("template")
      && path.fields(at: "/").contains { $0 == "templates" || $0 == "template" }
  }

  /// Whether each subdirectory of this directory is a separate example.
  static func isExampleCollection(_ name: String) -> Bool {
    name == "examples" || name == "samples"
  }

  // MARK: Repository layout

  /// Directories that are named after a tool or a kind of file, and so do not separate clusters.
  private static let layoutWords: Set<Substring> = [
    "terraform", "tf", "tofu", "opentofu", "terragrunt", "pulumi", "packer", "vagrant", "ansible",
    "inventory", "inventories", "playbooks", "roles", "tasks", "modules", "kubespray", "kubeadm",
    "talos", "k0s", "k0sctl", "k3s", "rke", "rke2", "kops", "kubernetes", "k8s", "kube", "cluster",
    "infra", "infrastructure", "iac", "provision", "provisioning", "bootstrap", "deploy", "install",
    "setup", "metal", "gitops", "flux", "argocd", "apps", "manifests", "scripts", "script", "bin",
    "hack", "tools", "lib", "ops", "ci", "files", "templates", "config", "configs", "conf", "etc",
    "lb", "loadbalancer", "balancer", "haproxy", "nginx", "keepalived", "vip", "etcd", "systemd",
  ]
  /// Whether a directory sorts files by tool or by kind, as `terraform` and `01-ansible` do.
  static func isLayoutDirectory(_ name: String) -> Bool {
    let words = words(in: name).filter { !$0.allSatisfy(\.isNumber) }
    return !words.isEmpty && words.allSatisfy(layoutWords.contains)
  }

  /// Returns the words of a path or a host that may name a cluster, such as `ams` in `nodes/ams-cp1/etcd.yaml`.
  static func clusterWords(in text: String) -> Set<Substring> {
    let ordinary = words(in: text).filter {
      layoutWords.contains($0) || collectionWords.contains($0)
    }
    return Set(words(in: text).filter { $0.allSatisfy(\.isLetter) }).subtracting(
      ordinary + fileWords)
  }

  /// Returns the words of a path below a directory, whose own name may mention several clusters.
  static func clusterWords(in path: String, below directory: String) -> Set<Substring> {
    clusterWords(in: String(path.trimmingPrefix(directory + "/")))
  }

  private static let fileWords: [Substring] = [
    "yaml", "yml", "json", "ini", "cfg", "service", "env", "units",
  ]

  /// Returns whether two paths name different environments below their common directory.
  package static func areInOtherEnvironments(_ one: String, _ other: String) -> Bool {
    let shared = PathName.common([one, other])
    let own = Environment.all(in: String(one.trimmingPrefix(shared)))
    let others = Environment.all(in: String(other.trimmingPrefix(shared)))
    return !own.isEmpty && !others.isEmpty && own.isDisjoint(with: others)
  }

  /// Returns the directory that contains the Ansible roles or playbooks that `directory` is part of.
  static func ansibleProject(of directory: String) -> String? {
    PathName.ancestorDirectories(from: directory)
      .last { ["roles", "playbooks", "tasks"].contains(PathName.base($0)) }
      .map { PathName.directory(of: $0) ?? "." }
  }

  /// Whether a file has the variables of Ansible, Helm or Terraform, where haplan's keys do not belong.
  package static func holdsAnotherToolsVariables(_ path: String) -> Bool {
    let directories = path.fields(at: "/").dropLast().suffix(2)
    return directories.contains { $0 == "group_vars" || $0 == "host_vars" }
      || ["vars", "defaults"].contains(directories.last)
      || words(in: PathName.base(path)).contains { ["vars", "values", "tfvars"].contains($0) }
  }

  /// Whether a name has a machine's number, as `master-2` does. `08-install-k3s` has only a step's.
  static func hasMachineNumber(_ name: String) -> Bool {
    let rest = String(name.inLowercase.drop(while: \.isNumber))
    return ["k0s", "k3s", "k8s", "rke2"].reduce(rest) { $0.replacing($1, with: "") }.contains(
      where: \.isNumber)
  }

  /// Whether a directory, given relative to the scanned one, is part of an Ansible role.
  static func isInRole(_ directory: String) -> Bool { directory.fields(at: "/").contains("roles") }

  /// Whether a directory, given relative to the scanned one, is part of a Terraform module.
  static func isInModule(_ directory: String) -> Bool {
    directory.fields(at: "/").contains("modules")
  }

  private static func words(in text: String) -> [Substring] {
    text.inLowercase.split { !$0.isLetter && !$0.isNumber }
  }

  // MARK: Machines

  private static let nodeSubdirectories: Set<String> = [
    "manifests", "pod-manifests", "systemd", "system", "kubernetes", "etcd", "kube-apiserver",
    "kube-controller-manager", "kube-scheduler", "rke2", "k3s", "haproxy", "nginx", "keepalived",
    "service", "services", "units", "unitfiles", "unit-files", "env", "args", "files", "conf",
    "config", "configs", "cfg", "scripts", "script", "bin", "hack", "static-pods", "rootfs",
  ]
  private static let commonNames: Set<Substring> = [
    "common", "shared", "all", "base", "default", "defaults", "global",
  ]

  /// The first two levels of a machine's file system, as in `master-1/etc/kubernetes`.
  static let fileSystemRoots: Set<String> = [
    "etc/kubernetes", "etc/systemd", "etc/etcd", "etc/haproxy", "etc/nginx", "etc/keepalived",
    "etc/default", "etc/sysconfig", "etc/rancher", "etc/k0s", "etc/cni", "etc/containerd",
    "lib/systemd", "usr/lib", "usr/local", "var/lib", "var/snap", "var/kubernetes", "etc/", "root/",
    "server/manifests",
  ]
  /// The top directories of must-gather, support bundles and `kubectl cluster-info dump`.
  static let bundleDirectories: Set<Substring> = [
    "cluster-scoped-resources", "cluster-resources", "namespaces", "kube-system",
  ]
  /// Component names in file names such as `m1-etcd.yaml`. A name precedes those that it contains.
  static let componentNames = [
    "kube-controller-manager", "controller-manager", "kube-apiserver", "apiserver",
    "kube-scheduler", "scheduler", "keepalived", "haproxy", "kube-vip", "config", "nginx", "etcd",
    "rke2", "k3s",
  ]

  /// Returns whether a directory has a name such as `master1` or `k8s-control-plane-2`.
  static func isNumberedNode(_ name: String) -> Bool {
    let words = name.inLowercase.split { !$0.isLetter }
    let nouns = RoleWords.controlPlane + ["plane", "node", "server"]
    return name.last?.isNumber == true && nouns.contains(String(words.last ?? ""))
  }

  /// Whether a directory is named after a part of a machine or a step (`04-etcd`), not a machine.
  static func isNodeSubdirectory(_ name: String) -> Bool {
    nodeSubdirectories.contains(name) || name.hasSuffix(".d")
      || name.hasPrefix("0") && name.hasSubstring("-")
  }

  /// Whether a directory sorts files by component or by kind, as `etcd`, `control-plane` and `manifests` do.
  static func isComponentDirectory(_ name: String) -> Bool {
    nodeSubdirectories.contains(name) || componentNames.contains(name)
      || ["control-plane", "controlplane", "lb"].contains(name)
  }

  /// Whether a directory holds files for all machines, as `_common` and `00-base` do.
  static func isCommonDirectory(_ name: String) -> Bool {
    let words = name.inLowercase.split { !$0.isLetter }
    return words.count == 1 && commonNames.contains(words[0])
  }

  /// Returns the numbered directory and file names in a path with the numbers removed, so that
  /// `cp-1/config.yaml` and `cp-2/install.sh` share `cp-`.
  static func numberedNames(in path: String) -> [String] {
    [PathName.base(PathName.directory(of: path) ?? ""), PathName.stem(path)].compactMap { name in
      let masked = ["k3s", "rke2", "k0s", "k8s"].reduce(name) { $0.replacing($1, with: "_") }
      let letters = masked.filter { !$0.isNumber }
      return letters.isEmpty || letters == masked ? nil : letters
    }
  }
}
