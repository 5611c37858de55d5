import CheckPipeline
import PipelineTestSupport
import Testing

/// A scan that passes without a verdict says why.
@Suite struct EmptyScanTests {
  private static let butane = """
    variant: fcos
    version: 1.4.0
    systemd:
      units:
        %{ for unit in units }
        - name: k3s-${unit}.service
        %{ endfor }

    """

  private func hasNotice(_ files: [(path: String, text: String)]) throws -> Bool {
    let repository = try TestRepository(files)
    return withExtendedLifetime(repository) {
      repository.read().notices(isVerbose: true).contains { $0.hasPrefix("found no cluster in ") }
    }
  }

  @Test func `a recognized file without facts is named only if there is no cluster`() throws {
    let inventory = ("hosts.ini", "[kube_control_plane]\nm1\n[etcd]\nm1\n")
    #expect(try hasNotice([("node.yaml", Self.butane)]))
    #expect(try !hasNotice([("node.yaml", Self.butane), inventory]))
  }
}
