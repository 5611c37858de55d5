internal import ClusterModel
internal import Syntax

/// The shell functions of a runbook, and the chaining that makes its blocks safe to paste. They
/// work in bash, zsh and dash, and never exit the shell.
enum Shell {
  /// An interactive zsh would otherwise run a comment as a command.
  static let allowComments = "[ -z \"${ZSH_VERSION:-}\" ] || setopt interactivecomments"

  static func isComment(_ line: String) -> Bool { line.hasPrefix("#") }

  /// Returns an instruction, and a command that waits until the operator has followed it.
  static func manual(_ instruction: String, until result: String) -> [String] {
    ["# \(Visible.text(instruction))", "confirm \(ShellWord.quoted(Visible.text(result)))"]
  }

  /// Joins commands with `&&`, which goes before a `# replace:` comment or a here-document's body.
  static func chained(_ commands: [String]) -> [String] {
    let last = commands.lastIndex { !isComment($0) }
    return commands.enumerated().map { index, command in
      if index == last || isComment(command) { return command }
      let mark = command.ranges(of: "  # replace: ").last?.lowerBound
      let hasComment = mark.map { !command[$0...].hasSubstring("'") } ?? false
      let end = command.firstIndex(of: "\n") ?? (hasComment ? mark : nil) ?? command.endIndex
      return command[..<end] + " &&" + command[end...]
    }
  }

  /// Returns the definitions of the functions that a tool's steps use, each after those it calls.
  static func functions(for tool: Installer.Runbook) -> [String] {
    switch tool {
    case .kops: stepFunctions
    case .clusterAPI: stepFunctions + [requireReplicas]
    case .kubespray: stepFunctions + lookupFunctions + [requireEtcd, requireNotFirst]
    case .kubeadm, .etcdctl: stepFunctions + lookupFunctions + [requireEtcd, requireFollower]
    }
  }

  /// `STEP` holds the number of the step that has begun and not ended. `again` retries because etcd
  /// rejects a change within five seconds of the last one (server/etcdserver, HealthInterval) and
  /// the promotion of a lagging learner.
  private static let stepFunctions = [
    "STEP=", stop,
    "begin_step() { STEP=${STEP:-$1}; [ \"$STEP\" = \"$1\" ]; }",
    "end_step() { STEP=; }",
    "step_failed() { stop \"step $STEP is unfinished;\" "
      + "'run it again, or finish it by hand and run end_step'; }",
    "confirm() { printf 'Type yes when %s: ' \"$1\"; read -r answer && [ \"$answer\" = yes ]; }",
    again,
  ]

  static let stop = "stop() { echo \"STOP: $*\" >&2; return 1; }"

  static let again =
    "again() { for try in $(seq 60); do \"$@\" && return; sleep 2; done; return 1; }"

  /// Functions that look up a member's ID by name or peer URL, and find the leader. They retry
  /// because a member list can lag. The columns before `IS LEADER` vary by version, so it is found
  /// as the first that is `true` or `false`. zsh would expand the `!` of a negated glob.
  private static let lookupFunctions = [
    "member_id() { for try in 1 2 3 4 5; do id=$(etcdctl member list -w simple | awk -F', ' "
      + "-v key=\"$1\" '{ n = split($4, urls, \",\"); hit = $3 == key; "
      + "for (i = 1; i <= n; i++) if (urls[i] == key) hit = 1; if (hit) print $1 }'); "
      + "[ -n \"$id\" ] && echo \"$id\" && return; sleep 1; done; "
      + "echo \"no member $1\" >&2; return 1; }",
    "leader_id() { for try in 1 2 3 4 5; do id=$(etcdctl endpoint status --cluster -w simple | "
      + "awk -F', ' '{ for (i = 3; i <= NF; i++) if ($i == \"true\" || $i == \"false\") "
      + "{ if ($i == \"true\") print $2; next } }' | sort -u); "
      + "echo $id | tr '\\n' ' ' | grep -Eq '^[0-9a-f]+ $' && echo \"$id\" && return; sleep 1; done; "
      + "echo 'no leader found' >&2; return 1; }",
    "leads() { leader=$(leader_id) && member=$(member_id \"$1\") || return; "
      + "[ \"$leader\" = \"$member\" ] && echo yes || echo no; }",
  ]

  /// `require_etcd VOTERS HEALTHY`. `endpoint health` may fail only if a learner or a dead member is
  /// expected.
  private static let requireEtcd =
    "require_etcd() { for try in 1 2 3 4 5; do list=$(etcdctl member list -w simple) && "
    + "[ \"$(echo \"$list\" | grep -c ', false$')\" = \"$1\" ] && "
    + "{ health=$(etcdctl endpoint health --cluster 2>&1) || "
    + "[ \"$(echo \"$list\" | grep -c .)\" -gt \"$2\" ]; } && "
    + "[ \"$(echo \"$health\" | grep -c 'is healthy')\" -ge \"$2\" ] && return; sleep 1; done; "
    + "[ -n \"$list\" ] || stop 'etcdctl cannot list the members' || return; "
    + "stop \"etcd must have $1 voting members, $2 of them healthy\"; }"

  private static let requireFollower =
    "require_follower() { [ \"$(leads \"$1\")\" = no ] || "
    + "stop \"$1 may still be the etcd leader\"; }"

  /// `require_not_first HOST...`. Line 1 of `--list-hosts` is a heading.
  static let requireNotFirst =
    "require_not_first() { for group in etcd kube_control_plane; do "
    + "first=$(ansible -i \"$INVENTORY\" \"$group\" --list-hosts | awk 'NR == 2 { print $1 }'); "
    + "[ -n \"$first\" ] || stop \"ansible lists no host in $group\" || return; "
    + "for host; do [ \"$first\" != \"$host\" ] || stop \"$host must not be the first host of $group\" || return; "
    + "done; done; }"

  /// Prints the desired, current and ready replicas. kubectl's table columns vary by version, but
  /// the fields do not.
  static let replicaCounts =
    "kubectl get kubeadmcontrolplane \"$KCP\" "
    + "-o jsonpath='{.spec.replicas} {.status.replicas} {.status.readyReplicas}'"

  private static let requireReplicas =
    "require_replicas() { counts=$(\(replicaCounts)) || return; [ \"$counts\" = \"$1 $1 $1\" ] || "
    + "stop \"$KCP must have $1 replicas, all ready\"; }"
}
