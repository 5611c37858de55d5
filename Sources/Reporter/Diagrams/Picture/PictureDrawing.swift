internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Reports

/// Draws one cluster. A row is a failure domain, a column is a tier, and a card is a machine. A
/// rail between two columns connects every source to every target.
struct PictureDrawing {
  private let model: PictureModel
  private let frame: PictureFrame
  private var bands = PictureCanvas()
  private var connections = PictureCanvas()
  private var cards = PictureCanvas()
  private var y: Double
  /// The machines in each tier, with the vertical centers of their cards.
  private var cardPositions: [PictureModel.Tier: [(machine: Int, y: Double)]] = [:]

  private(set) var height = 0.0

  var elements: [String] { bands.elements + connections.elements + cards.elements }

  /// Lays out the diagram. `hasTitle` draws the summary above it; HTML pages show their own.
  init(_ model: PictureModel, width: Double, margin: Double? = nil, hasTitle: Bool = true) {
    self.model = model
    let racks = model.machines.indices.compactMap(model.rack).map(TextMeasure.bold.width)
    frame = PictureFrame(
      width: width, margin: margin, columns: model.tiers.count,
      rackLabel: model.innerLevel.map { max(TextMeasure.small.width($0), racks.max() ?? 0) },
      tabLabel: PictureTab.textWidth(in: model))
    y = frame.margin
    if hasTitle { drawTitle() }
    // If only etcd members are known, there is no client endpoint to draw.
    let isReached = model.tiers.contains { $0 != .member }
    let endpointAnchor = isReached ? drawEndpoint() : nil
    drawColumnHeadings()
    // All cards have one height.
    let cardHeight = model.bands.map { self.cardHeight(in: $0, self.racks(of: $0)) }.max() ?? 34
    for band in model.bands { draw(band, cardHeight: cardHeight) }
    drawConnections(from: endpointAnchor)
    drawUnplacedGuests()
    draw(notes: model.notes)
    bands.openDesignResult()
    draw(notes: legend)
    bands.close()
    height = y + ((model.notes + legend).isEmpty ? -8 : 0) + frame.margin
  }

  private mutating func draw(notes: [String]) {
    for line in notes.flatMap({ TextMeasure.small.wrapped($0, frame.right - frame.left) }) {
      y += 16
      bands.text(frame.left, y, line, .small, "hp-ink")
    }
  }

  /// A sentence for each symbol that the picture uses.
  private var legend: [String] {
    let hasGauge = model.bands.contains { $0.answer?.count != nil }
    let hasBadge = !model.singlePointMachines.isEmpty || model.guests.contains(where: \.isFatal)
    return
      (hasGauge
      ? [
        "A filled square stays up, and an empty one is lost. The squares before the bar must stay up."
      ] : [])
      + (hasBadge ? ["A box with a cross is or runs a single point of failure."] : [])
  }

  /// Draws the clients, and the dependencies whose failure domain is unknown, below the domains.
  private mutating func drawUnplacedGuests() {
    let guests = model.guests(in: nil)
    let count = frame.isWide ? 3 : 1
    let width = (frame.right - frame.left + 8) / Double(count) - 8
    for start in stride(from: 0, to: guests.count, by: count) {
      let row = guests[start...].prefix(count)
      for (index, guest) in row.enumerated() {
        guest.draw(&cards, frame.left + Double(index) * (width + 8), y, width)
      }
      y += (row.map { $0.height(width) }.max() ?? 0) + 8
    }
  }

  // MARK: Above the domains

  private mutating func drawTitle() {
    let (left, right) = (frame.left, frame.right)
    let (tone, mark, ink): (String, PictureCanvas.Mark, String) =
      switch model.summary.overallStanding {
      case .fatal: ("hp-bad", .cross, "hp-onmark")
      case .open: ("hp-soft", .question, "hp-papermark")
      case .sound: ("hp-up", .tick, "hp-papermark")
      }
    bands.box(left, y, 34, 34, tone, radius: 6)
    bands.mark(left + 17, y + 17, mark, ink, size: 7)
    let (x, room) = (left + 46, right - left - 46)
    let name = TextMeasure.bold.wrapped(model.name, room)
    y += bands.lines(x, y + 12, name, .bold, "hp-ink")
    let next = x + 6 + TextMeasure.bold.width(name.last ?? "")
    if next + TextMeasure.plain.width(model.about) < right {
      bands.text(next, y + 12, model.about, .plain, "hp-soft")
    }
    let measure = frame.isWide ? TextMeasure.large : .answer
    y += frame.isWide ? 35 : 31
    y += bands.lines(
      x, y, measure.wrapped(model.summary.sentence, room), measure,
      model.summary.standing == .fatal ? "hp-bad" : "hp-ink")
    let indent = (model.summary.lines.map { TextMeasure.bold.width($0.label) }.max() ?? 0) + 12
    for line in model.summary.lines.withoutRepeatedLabels {
      y += 21
      bands.text(x, y, line.label, .bold, "hp-soft")
      let text = TextMeasure.plain.wrapped(line.text, room - indent)
      y += bands.lines(x + indent, y, text, .plain, "hp-ink")
    }
    y += frame.isWide ? 28 : 20
  }

  /// Draws the client endpoint and returns where connections may start: below it or at its right.
  private mutating func drawEndpoint() -> (below: Double, end: Double, middle: Double) {
    let label = "clients and kubelets"
    var x = frame.left
    if !frame.isWide, model.address != nil {
      bands.text(x, y + 10, label, .plain, "hp-soft")
      y += 17
    }
    let isLabelled = frame.isWide || model.address == nil
    let own = isLabelled ? TextMeasure.plain.width(label) + 14 : 0
    let room = frame.right - frame.left - own - 28
    let address = TextMeasure.bold.wrapped(model.address ?? "", room)
    // The box must reach the rail that starts below it.
    let rail = (frame.columns.first ?? 0) - frame.gap / 2 - frame.left
    let text = own + (address.map(TextMeasure.bold.width).max().map { $0 + 24 } ?? 14)
    let width = max(text, rail + 16)
    bands.box(x, y, width, 28 + TextMeasure.bold.overflow(of: address), "hp-card", radius: 14)
    if isLabelled { bands.text(x + 14, y + 18.5, label, .plain, "hp-soft") }
    x += own
    y += bands.lines(x + 12, y + 18.5, address, .bold, "hp-ink")
    // Leave room for a connection that starts at the right edge.
    let end = frame.left + width
    let start = (bypassesLoadBalancers ? max(end, frame.columns[1]) : end) + 14
    if start + TextMeasure.plain.width(model.addressNote) < frame.right {
      bands.text(start, y + 18.5, model.addressNote, .plain, "hp-soft")
    }
    y += 46
    return (y - 18, end, y - 32)
  }

  /// Whether clients bypass the load balancers and connect to a single API server.
  private var bypassesLoadBalancers: Bool {
    model.endpointMachine != nil && model.tiers.first == .balancer && model.tiers.count > 1
  }

  private mutating func drawColumnHeadings() {
    guard !model.tiers.isEmpty else { return }
    let room = frame.cardWidth + frame.gap - 12
    for (tier, x) in zip(model.tiers, frame.columns) {
      guard let head = model.columnHeadings[tier] else { continue }
      bands.text(x, y + 10, TextMeasure.bold.first(of: head.title, room), .bold, "hp-ink")
      bands.text(x, y + 26, TextMeasure.small.first(of: head.rule, room), .small, "hp-soft")
    }
    // A narrow picture names the failure in each banner.
    if frame.isWide, let headings = model.bands.compactMap(\.answer).first?.headings {
      let shown = TextMeasure.bold.first(of: headings, frame.answer - 6)
      bands.openDesignResult()
      bands.text(frame.answerX, y + 10, shown, .bold, "hp-ink")
      bands.close()
    }
    y += 38
  }

  // MARK: Domains

  private mutating func draw(_ band: PictureModel.Band, cardHeight: Double) {
    let racks = racks(of: band)
    let rows = racks.reduce(0) { $0 + $1.rows }
    let (guests, guestWidth) = (model.guests(in: band), frame.fullCardWidth)
    let rowHeight = cardHeight + PictureFrame.rowGap
    let body = guests.reduce(Double(rows) * rowHeight - PictureFrame.rowGap) {
      $0 + $1.height(guestWidth) + PictureFrame.rowGap
    }
    var scratch = PictureCanvas()
    let said = frame.isWide ? band.draw(&scratch, 0, 0, frame.answer - 18) : 0
    let strip = frame.isWide ? 0 : band.bannerHeight(frame, model.level)
    let tab = PictureTab(band, model, frame)
    let height =
      frame.isWide
      ? max(body, said, tab.height) + 2 * frame.padding : strip + 10 + body + frame.padding
    let nonfatalStyle = band.name == nil ? "hp-open" : "hp-band"
    let style = band.isFatal ? "hp-fatal" : nonfatalStyle
    bands.box(frame.left, y, frame.right - frame.left, height, style, radius: 6)
    // The content of an unknown domain is top-aligned.
    let isCentred = frame.isWide && band.name != nil
    var top = frame.isWide ? y + frame.padding : y + strip + 10
    if frame.isWide {
      tab.draw(&bands, y, height)
      if isCentred { top = y + (height - body) / 2 }
      _ = band.draw(
        &bands, frame.answerX, isCentred ? y + (height - said) / 2 : top, frame.answer - 18)
    } else {
      band.drawBanner(&cards, frame, model.level, y)
    }
    for rack in racks {
      let size = Double(rack.rows) * rowHeight
      if frame.rack > 0, let name = rack.name { drawRack(name, top - 3, size - 2) }
      for (machine, row) in rack.cardPositions.sorted(by: { $0.key < $1.key }) {
        let place = top + Double(row) * rowHeight
        PictureCard(model: model, frame: frame, index: machine)
          .draw(&cards, place, height: cardHeight)
        for tier in model.machines[machine].tiers {
          cardPositions[tier, default: []].append((machine, place + cardHeight / 2))
        }
      }
      top += size
    }
    for guest in guests {
      guest.draw(&cards, frame.columns.first ?? frame.left, top, guestWidth)
      top += guest.height(guestWidth) + PictureFrame.rowGap
    }
    y += height + 8
  }

  /// Returns the height of every card in a domain: enough for each machine's and each rack's label.
  private func cardHeight(in band: PictureModel.Band, _ racks: [Rack]) -> Double {
    let cards = band.machines.map { PictureCard(model: model, frame: frame, index: $0).minHeight }
    let labels = racks.compactMap(\.name).filter { _ in frame.rack > 0 }.map { name -> Double in
      let label = rackLabel(name)
      return 34 + TextMeasure.small.overflow(of: label.level)
        + TextMeasure.bold.overflow(of: label.name)
    }
    return (cards + labels).max() ?? 34
  }

  private struct Rack {
    let name: String?
    let cardPositions: [Int: Int]
    var rows: Int { (cardPositions.values.max() ?? -1) + 1 }
  }

  /// Returns the inner domains sorted by name, followed by the machines that have none.
  private func racks(of band: PictureModel.Band) -> [Rack] {
    let names = Set(band.machines.compactMap(model.rack)).sorted { $0.precedes($1) }
    return (names.map(Optional.some) + [nil]).map { rack in
      Rack(
        name: rack,
        cardPositions: PictureFrame.packed(
          band.machines.filter { model.rack(of: $0) == rack }.compactMap { machine in
            model.columns(of: machine).map { (machine, $0) }
          }))
    }
  }

  private func rackLabel(_ name: String) -> (level: [String], name: [String]) {
    let room = frame.rack - 18
    return (
      TextMeasure.small.wrapped(model.innerLevel ?? "", room), TextMeasure.bold.wrapped(name, room)
    )
  }

  private mutating func drawRack(_ name: String, _ top: Double, _ height: Double) {
    let x = frame.left + frame.tab + 5
    let isFatal = model.fatalRacks.contains(name)
    let label = rackLabel(name)
    let level = model.innerLevel ?? ""
    bands.open("\(level) \(name)", showing: Element(.domain(level), name))
    defer { bands.close() }
    bands.box(x, top, frame.rack - 6, height, isFatal ? "hp-bad" : "hp-tab", radius: 4)
    let more = bands.lines(x + 6, top + 14, label.level, .small, isFatal ? "hp-onbad" : "hp-soft")
    bands.lines(x + 6, top + 29 + more, label.name, .bold, isFatal ? "hp-onbad" : "hp-ink")
  }

  // MARK: Connections

  private mutating func drawConnections(
    from endpointAnchor: (below: Double, end: Double, middle: Double)?
  ) {
    guard let first = model.tiers.first else { return }
    if let endpointAnchor, first != .member {
      if bypassesLoadBalancers {
        let x = frame.columns[1] - frame.gap / 2
        let target = (cardPositions[.server] ?? []).filter { $0.machine == model.endpointMachine }
          .map(\.y)
        if let end = target.first {
          connections.path(
            "hp-rail", .init("M", min(endpointAnchor.end, x), endpointAnchor.middle), .init("H", x),
            .init("V", end))
        }
        drawRail(x, [], target, [], from: endpointAnchor.middle)
      } else {
        let targets = (cardPositions[first] ?? []).filter {
          model.endpointMachine == nil || $0.machine == model.endpointMachine
        }
        drawRail(
          frame.columns[0] - frame.gap / 2, [], targets.map(\.y), [], from: endpointAnchor.below)
      }
    }
    for (index, tier) in model.tiers.enumerated().dropFirst() {
      guard let way = model.connections[tier], !way.isLocal,
        !(bypassesLoadBalancers && tier == .server)
      else {
        continue
      }
      let before = (cardPositions[model.tiers[index - 1]] ?? []).filter {
        way.sources.contains($0.machine)
      }
      let own = cardPositions[tier] ?? []
      drawRail(
        frame.columns[index] - frame.gap / 2, before.map(\.y),
        own.filter { way.reached.contains($0.machine) }.map(\.y),
        own.filter { way.missed.contains($0.machine) }.map(\.y))
    }
  }

  /// Draws a vertical line that joins all sources to all targets, with a cross at each unreached
  /// target.
  private mutating func drawRail(
    _ x: Double, _ left: [Double], _ right: [Double], _ missed: [Double], from start: Double? = nil
  ) {
    let all = left + right + missed + (start.map { [$0] } ?? [])
    guard !right.isEmpty, let top = all.min(), let bottom = all.max() else { return }
    let half = frame.gap / 2
    connections.path(
      all.count > 2 || start != nil ? "hp-rail" : "hp-way", .init("M", x, top), .init("V", bottom))
    for y in left { connections.path("hp-way", .init("M", x - half, y), .init("H", x)) }
    for y in missed {
      connections.path("hp-way", .init("M", x, y), .init("h", half - 8))
      connections.mark(x + half - 5, y, .cross, "hp-mark", size: 3)
    }
    for y in right {
      connections.path("hp-way", .init("M", x, y), .init("H", x + half - 5))
      connections.head(x + half - 0.5, y)
    }
  }
}
