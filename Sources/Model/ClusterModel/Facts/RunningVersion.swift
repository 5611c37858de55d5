public import Syntax

/// The version of a component that runs on a machine.
public struct RunningVersion: Sendable {
  /// The component whose version is known.
  public enum Program: Sendable {
    case apiServer, kubelet, kubeProxy, etcd
  }

  public let program: Program
  /// The name of the machine, or of a group whose machines all run this version.
  public let machine: String
  public let version: Located<String>

  public init(_ program: Program, of machine: String, _ version: Located<String>) {
    self.program = program
    self.machine = machine
    self.version = version
  }
}
