/// The reason why kubeadm rejects a value in its config.
public enum RefusedValue: Sendable, Hashable {
  /// The value is not `host:port`, possibly because it starts with `https://`.
  case endpoint(hasScheme: Bool)
  /// A host name in a field that requires an IP address.
  case noAddress
  /// An etcd endpoint that is not a URL.
  case noScheme
  /// An etcd endpoint without a port. kubeadm accepts it, but the API server cannot connect.
  case noPort
  /// An external etcd without endpoints.
  case noEndpoints
  /// The value does not have the required form.
  case form(Form)

  /// The form that a value must have.
  public enum Form: Sendable, Hashable {
    case version, absolutePath, network, serviceNetwork, subjectName, port, number, domain
    case algorithm, argumentMap, argumentList, reachable, token, key, taint, duration
    case list, mapping, truth, text, pullPolicy, trust, oneDiscovery, shorterPeriod
    case repository, podNetwork, usage, tokenGroup, oneURL
  }
}

extension RefusedValue {
  /// The values that kubeadm accepts for `encryptionAlgorithm`.
  public static let algorithms = ["RSA-2048", "RSA-3072", "RSA-4096", "ECDSA-P256", "ECDSA-P384"]
}
