internal import ClusterModel

/// An optional value for each service. Unlike a dictionary, it needs no hashing.
struct ServiceMap<Value> {
  private var values = [Value?](repeating: nil, count: Service.inReportOrder.count)

  subscript(service: Service) -> Value? {
    get { values[service.position] }
    set { values[service.position] = newValue }
  }
}

extension Service {
  fileprivate static let inReportOrder = allCases

  /// The index of the service's value in a `ServiceMap`. Every service has one.
  fileprivate var position: Int { Self.inReportOrder.firstIndex(of: self) ?? 0 }
}
