import ClusterModel
import FormatSupport
import FormatTestSupport
import TestSupport
import Testing

/// Tests unit file lines that systemd ignores or rejects. Each case is confirmed with systemd.
@Suite struct UnitFaultTests {
  private static let unit = """
    [Unit]
    Description=etcd

    [Service]
    Type=notify
    Environment=ETCD_HEARTBEAT_INTERVAL=100
    ExecStart=/bin/sh -c 'exec etcd --name=e1 \\
      --listen-client-urls=http://10.0.0.1:2379 --advertise-client-urls=http://10.0.0.1:2379'
    Restart=on-failure

    """

  static let refused: KeyValuePairs = [
    "2379'\n": "2379\n", "ExecStart=": "Execstart=", "ExecStart=/": "ExecStart: /",
    "=/bin/sh": "=./sh", "[Service]": "[service]", "[Service]\n": "",
    "Restart=on-failure": "ExecStart=/bin/true etcd", "INTERVAL=100": "INTERVAL = 100",
    "Restart=": "Restart: ", "Description=etcd": "Restart=always", "notify": "notify\nUser=a:b",
    "Environment=": "Environment ", "=ETCD": "=\"ETCD", "ETCD_HEART": "ETCD-HEART",
  ]

  private static func isReported(_ text: String) -> Bool {
    let result = Rendering(text, path: "etcd.service").result
    return !result.problems.isEmpty
      || result.parts.flatMap(\.stated.marks).contains { mark in
        if case .ignoredSetting = mark.kind { true } else { false }
      }
  }

  @Test(arguments: refused.map { [$0, $1] }) func `lines that systemd ignores are reported`(
    _ change: [String]
  ) throws {
    let text = Self.unit.replacing(change[0], with: change[1], maxReplacements: 1)
    try #require(text != Self.unit)
    #expect(Self.isReported(text))
  }

  @Test(
    .slow, .requires("systemd-analyze", ConfigValidator.systemd.isInstalled),
    arguments: refused.map { [$0, $1] })
  func `systemd reports the same mistakes`(_ change: [String]) throws {
    let text = Self.unit.replacing(change[0], with: change[1], maxReplacements: 1)
    let answer = try ConfigValidator.systemd.validate(text)
    #expect(!answer.accepts, "\(answer.output)")
  }

  @Test func `a valid unit has no problems`() throws {
    #expect(!Self.isReported(Self.unit))
  }

  @Test(.slow, .requires("systemd-analyze", ConfigValidator.systemd.isInstalled))
  func `systemd accepts the valid unit`() throws {
    let answer = try ConfigValidator.systemd.validate(Self.unit)
    #expect(answer.accepts, "\(answer.output)")
  }
}
