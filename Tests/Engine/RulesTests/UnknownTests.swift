import ClusterModel
import Rules
import Syntax
import Testing

/// Checks that unknown values are not reported, and that defaults apply to absent flags.
struct UnknownTests {
  private static func names(
    of component: Component = .scheduler, absence: FlagSet.Absence = .isDefault,
    _ flags: KeyValuePairs<String, String>
  ) -> [String] {
    var maker = ClusterMaker(nodes: 3)
    maker.add(component, absence: absence, flags)
    return Verdicts(maker.view(.prod)).names
  }

  @Test func anAbsentFlagIsItsDefaultWhereTheSetIsComplete() {
    let flags: KeyValuePairs = ["leader-elect-lease-duration": "8s"]
    #expect(Self.names(flags) == ["leader-elect-lease-not-greater-than-renew"])
    #expect(Self.names(absence: .isUnknown("$OPTS"), flags) == [])
  }

  @Test func `absent scheduler flags are unknown with a config file`() {
    let flags: KeyValuePairs = [
      "config": "/etc/scheduler.yaml", "leader-elect-lease-duration": "8s",
    ]
    #expect(Self.names(flags) == [])
    let both: KeyValuePairs = [
      "config": "/etc/scheduler.yaml", "leader-elect": "true",
      "leader-elect-lease-duration": "8s", "leader-elect-renew-deadline": "10s",
    ]
    #expect(Self.names(both) == ["leader-elect-lease-not-greater-than-renew"])
  }

  @Test func `etcd ignores flags when it has a config file`() {
    #expect(Self.names(of: .etcd, ["election-timeout": "60000"]) == ["etcd-election-timeout-range"])
    let flags: KeyValuePairs = ["config-file": "/etc/etcd.yaml", "election-timeout": "60000"]
    #expect(Self.names(of: .etcd, flags) == [])
  }

  @Test func anUnreadableValueIsOneFinding() {
    let flags: KeyValuePairs = [
      "leader-elect-lease-duration": "15", "leader-elect-renew-deadline": "20s",
    ]
    #expect(Self.names(flags) == ["flag-value-invalid"])
  }

  @Test func `defaults have no findings`() {
    for component in Component.allCases where component != .apiServer {
      #expect(Self.names(of: component, ["v": "2"]) == [])
    }
  }

  /// Unusual values that the components accept.
  @Test(arguments: [
    (Component.scheduler, "leader-elect", "T"), (.scheduler, "leader-elect", "1"),
    (.controllerManager, "leader-elect-lease-duration", "+1h"),
    (.controllerManager, "leader-elect-lease-duration", ".5m"),
    (.etcd, "heartbeat-interval", "0x64"), (.apiServer, "advertise-address", "fd00::1"),
  ])
  func `unusual valid values are accepted`(component: Component, flag: String, value: String) {
    #expect(!Self.names(of: component, [flag: value]).contains("flag-value-invalid"))
  }

  @Test(arguments: [
    (Component.scheduler, "leader-elect", "yes", "true" as String?),
    (.scheduler, "leader-elect", "", nil), (.scheduler, "leader-elect", "maybe", nil),
    (.controllerManager, "leader-elect-lease-duration", "15", "15s"),
    (.controllerManager, "leader-elect-lease-duration", "15000", nil),
    (.controllerManager, "leader-elect-lease-duration", "15 s", "15s"),
    (.controllerManager, "leader-elect-lease-duration", "1d", nil),
    (.etcd, "election-timeout", "1s", "1000"), (.etcd, "election-timeout", "1.5ms", nil),
    (.etcd, "election-timeout", "-5", nil), (.apiServer, "apiserver-count", "0", nil),
    (.apiServer, "advertise-address", "master-1", nil),
  ])
  func `invalid values are reported and corrected`(
    component: Component, flag: String, value: String, repaired: String?
  ) {
    var maker = ClusterMaker(nodes: 3)
    maker.add(component, [flag: value])
    let verdicts = Verdicts(maker.view())
    #expect(verdicts.names.contains("flag-value-invalid"))
    let values = verdicts.fixes.flatMap(\.changes).map { change in
      if case .setFlag(_, flag, let value) = change { value } else { "?" }
    }
    #expect(values == (repaired.map { [$0] } ?? []))
  }
}
