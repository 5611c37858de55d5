/// Builds systemd units. etcd member N is named eN, and has the address 10.7.1.N.
enum Unit {
  static func text(_ program: String, _ arguments: String) -> String {
    "[Service]\nExecStart=/usr/bin/\(program) \(arguments)\n"
  }

  /// Returns an `initial-cluster` flag that lists these members.
  static func list(_ numbers: Int...) -> String {
    "initial-cluster=" + numbers.map { "e\($0)=https://10.7.1.\($0):2380" }.joined(separator: ",")
  }

  /// Returns the flag that advertises a member's peer URL.
  static func peerURL(_ number: Int) -> String {
    "initial-advertise-peer-urls=https://10.7.1.\(number):2380"
  }

  /// Returns the units of three sound members, each in a directory that is named after its machine.
  /// `changes` has flags such as `name=other`, which replace a member's flags of the same name.
  static func etcdFiles(
    changing changes: [Int: String] = [:], machines: [String] = ["e1", "e2", "e3"]
  ) -> [String: String] {
    var files: [String: String] = [:]
    for (number, machine) in zip(1..., machines) {
      let own = changes[number, default: ""].split(separator: " ").map(String.init)
      let sound = [
        "name=e\(number)", list(1, 2, 3), "initial-cluster-state=new", peerURL(number),
        "advertise-client-urls=https://10.7.1.\(number):2379",
        "listen-client-urls=https://10.7.1.\(number):2379",
        "listen-peer-urls=https://10.7.1.\(number):2380",
      ]
      let kept = sound.filter { flag in
        !own.contains { $0.hasPrefix(flag.prefix { $0 != "=" } + "=") }
      }
      let arguments = (kept + own).map { "--\($0)" }.joined(separator: " ")
      files["\(machine)/etcd.service"] = text("etcd", arguments)
    }
    return files
  }
}
