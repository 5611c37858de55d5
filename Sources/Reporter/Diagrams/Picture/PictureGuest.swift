internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The box for something that is not a machine of the control plane: a replica of a dependency, or a
/// client with its own address for the API.
struct PictureGuest {
  let name: String
  /// The type, and the machine or address if it is known.
  let note: String
  /// The element whose failure removes what the box shows; `nil` for a client.
  let element: Element?
  /// The failure domain of the picture's main type; `nil` if it is unknown.
  let domain: String?
  let isFatal: Bool
  /// The failure domains that a replica without a machine is lost with.
  var places: [Element] = []

  /// More would hide the control plane, so they are counted in a note.
  static let maxCount = 16

  /// Returns the guests of a cluster, the single points of failure first.
  static func all(of assessment: Assessment) -> [PictureGuest] {
    let cluster = assessment.cluster
    let points = Set(assessment.singlePointsOfFailure(of: .controlPlane).certain)
    // A certificate or a quota is a property of a machine, and has a finding if it matters.
    let dependencies = cluster.dependencies.filter { [.webhook, .external].contains($0.kind) }
    let guests = dependencies.flatMap { dependency -> [PictureGuest] in
      let replicas = dependency.replicas.isEmpty ? [.init(machine: nil)] : dependency.replicas
      return replicas.map { replica in
        let node = cluster.nodes.firstIndex { $0.name == replica.machine }
        let host = replica.machine.map { Element(node == nil ? .machine : .node, $0) }
        let place = cluster.places(replica.domains, on: node).first {
          $0.level == cluster.mainLevel
        }
        // One of several replicas is lost with its machine.
        let element =
          replicas.count > 1 || node == nil ? host ?? dependency.element : dependency.element
        let isSingle = replicas.count == 1 && (host != nil || place?.names.count == 1)
        let whereabouts =
          replica.machine.map { " on \($0)" } ?? (place == nil ? ", location unknown" : "")
        return PictureGuest(
          name: dependency.name,
          note: dependency.kind.noun + (dependency.hasFailed ? ", down" : whereabouts),
          element: element, domain: place?.names.joined(separator: " + "),
          isFatal: points.contains(element) && (element != dependency.element || isSingle),
          places: host == nil
            ? place.map { place in place.names.map { Element(.domain(place.level), $0) } } ?? []
            : [])
      }
    }
    return guests.filter(\.isFatal) + guests.filter { !$0.isFatal } + clients(of: cluster)
  }

  private static func clients(of cluster: Cluster) -> [PictureGuest] {
    // The box of the endpoint stands for the clients that use it.
    let own = cluster.stated.clients.filter {
      $0.kind != .joiningServer && !cluster.usesEndpoint($0)
    }
    return own.uniqued(by: \.name).map { client in
      PictureGuest(
        name: client.name, note: "client of \(Words.few(client.servers.map(\.value)))",
        element: nil,
        domain: nil, isFatal: false)
    }
  }

  /// Returns the lines of the name, and those of the note if it does not fit beside the name.
  private func lines(_ width: Double) -> (name: [String], below: [String]) {
    let room = width - (isFatal ? 40 : 20)
    let name = TextMeasure.bold.wrapped(self.name, room)
    let fits = TextMeasure.bold.width(name.last ?? "") + 6 + TextMeasure.small.width(note) <= room
    return (name, fits ? [] : TextMeasure.small.wrapped(note, room))
  }

  /// Returns the height that the box needs at this width.
  func height(_ width: Double) -> Double {
    let (name, below) = lines(width)
    return 34 + TextMeasure.bold.overflow(of: name) + Double(below.count)
      * TextMeasure.small.leading
  }

  func draw(_ canvas: inout PictureCanvas, _ x: Double, _ top: Double, _ width: Double) {
    let ((name, below), height) = (lines(width), height(width))
    canvas.open("\(self.name), \(note)", showing: element, in: places)
    canvas.box(
      x, top, width, height, isFatal ? "hp-dead" : "hp-card", radius: element == nil ? 14 : 4)
    let y = top + 21.5 + canvas.lines(x + 10, top + 21.5, name, .bold, "hp-ink")
    let next = x + 16 + TextMeasure.bold.width(name.last ?? "")
    if below.isEmpty { canvas.text(next, y, note, .small, "hp-soft") }
    canvas.lines(x + 10, y + TextMeasure.small.leading, below, .small, "hp-soft")
    if isFatal { canvas.fatalBadge(x + width - 15, top + height / 2) }
    canvas.close()
  }
}

extension PictureCanvas {
  /// Draws the cross that marks a single point of failure, centered on the given point.
  mutating func fatalBadge(_ x: Double, _ y: Double) {
    openDesignResult()
    box(x - 9, y - 9, 18, 18, "hp-bad", radius: 3)
    mark(x, y, .cross, "hp-onmark", size: 4)
    close()
  }
}
