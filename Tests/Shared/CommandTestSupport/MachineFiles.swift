/// Minimal systemd units for individual machines.
package enum MachineFiles {
  /// Returns a unit that runs kube-apiserver.
  package static func apiServer(_ address: String? = nil, etcd: String) -> String {
    let own = address.map { "--advertise-address=\($0) " } ?? ""
    return unit("kube-apiserver", "\(own)--etcd-servers=\(etcd)")
  }

  /// Returns a unit that runs etcd.
  package static func etcd(_ name: String, _ address: String, _ rest: String = "") -> String {
    unit(
      "etcd",
      "--name=\(name) --advertise-client-urls=https://\(address):2379 "
        + "--initial-advertise-peer-urls=https://\(address):2380 \(rest)")
  }

  /// Returns a unit that runs `program`.
  package static func unit(_ program: String, _ flags: String) -> String {
    """
    [Unit]
    Description=\(program)

    [Service]
    ExecStart=/usr/local/bin/\(program) \(flags)

    """
  }
}
