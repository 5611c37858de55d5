/// keepalived configs for rule examples.
enum ExampleKeepalived {
  /// Returns a peer's config by path, with `virtual_router_id 51` and these lines.
  static func other(
    _ lines: String..., name: String = "lb-1", script: String = "weight -20"
  ) -> [String: String] {
    let lines = lines.joined(separator: "\n  ")
    return ["\(name)/keepalived.conf": instance("virtual_router_id 51", lines, script: script)]
  }

  /// Returns one machine's config, with these lines added to its `vrrp_instance`.
  static func instance(
    _ lines: String..., vip: String = "10.0.0.4", script: String? = "weight -20"
  ) -> String {
    let scripts = script.map { weight in
      """
      vrrp_script chk_haproxy {
        script "/usr/bin/killall -0 haproxy"
        interval 2
        fall 3
        \(weight)
      }

      """
    }
    let track = script == nil ? "" : "\n  track_script {\n    chk_haproxy\n  }"
    return (scripts ?? "") + """
      vrrp_instance VI_1 {
        interface eth0
      \(lines.map { "  \($0)" }.joined(separator: "\n"))
        virtual_ipaddress {
          \(vip)
        }\(track)
      }

      """
  }
}
