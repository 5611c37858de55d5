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

  fileprivate var position: Int { Self.inReportOrder.firstIndex(of: self) ?? 0 }
}
