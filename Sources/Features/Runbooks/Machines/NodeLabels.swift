internal import Syntax

/// The commands that carry a node's labels across its deletion, in a file in the current directory.
/// They read the cluster, because most inputs show few labels or none.
struct NodeLabels {
  let machine: MigrationElement
  var kubectl = "kubectl"

  private var node: String { machine.nodeWord(kubectl: kubectl) }
  private var file: String {
    ShellWord.quoted("./\(machine.machine.replacing("/", with: "-")).labels")
  }

  /// The commands that save the labels and delete the node. A second run keeps the saved labels.
  var deletion: [String] {
    [
      "\(kubectl) get node \(node) --ignore-not-found "
        + "-o go-template='{{ range $k, $v := .metadata.labels }}{{ $k }}={{ println $v }}{{ end }}' >>\(file)",
      "\(kubectl) delete node \(node) --ignore-not-found",
    ]
  }

  /// The command that gives the labels to the new node, except those that describe the old hardware.
  var restoration: String {
    "{ [ ! -s \(file) ] || again \(kubectl) label node \(node) --overwrite "
      + "$(grep -Ev 'kubernetes.io/(arch|os|instance-type)=' \(file) | sort -u); }"
  }
}
