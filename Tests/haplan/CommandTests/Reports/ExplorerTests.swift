import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Drives the report's script in a real browser, and compares what it shows with `what-if`.
@Suite(.slow, .requires("chromium", Browser.isInstalled)) struct ExplorerTests {
  /// The state of the page after one selection.
  struct Shown: Decodable {
    let services: [String: String]
    let verdict, quorum, cause, clients, command, fragment: String
    let critical, drawn, timeline: [String]
    let boxes: [Box]
  }

  struct Box: Decodable {
    let element: String
    let places: [String]
    let isLost: Bool
  }

  struct Seen: Decodable {
    struct Row: Decodable {
      let cells: [String]
      let shown: Shown
    }

    let initial: Shown
    let results, combinations: [Shown]
    let rows: [Row]
    let requests, injected: Int
  }

  struct Page: Encodable {
    let file: String
    let scenarios: [[String]]
  }

  private static let dependent = Specs.spec(
    named: "sites", "controlPlane:", "  nodes:",
    "    - {name: cp1, address: 10.0.0.11, domains: {site: ams}}",
    "    - {name: cp2, domains: {site: fra}}", "    - {name: cp3, domains: {site: par}}",
    "etcd: stacked", "loadBalancers:", "  - {name: lb1, kind: haproxy, vip: 10.0.0.4, node: cp1}",
    "  - {name: lb2, kind: haproxy, vip: 10.0.0.4}",
    "dependencies: [{name: vault, kind: kms, nodes: [cp2, {name: v2, domains: {site: lon}}]}]",
    "requirements: {survive: [1 site + 1 node]}")

  private func explore(_ pages: [Page], in directory: TemporaryDirectory) throws -> [Seen] {
    let driver = try String(
      contentsOf: Haplan.root.appendingPathComponent(
        "Tests/haplan/CommandTests/Fixtures/explore.html"),
      encoding: .utf8)
    let list = String(decoding: try JSONEncoder().encode(pages), as: UTF8.self)
      .replacing("<", with: "\\u003c")
    let run: (result: [Seen], console: [Substring]) = try Browser.run(
      directory.write("explore.html", driver.replacing("@PAGES@", with: list)), in: directory)
    #expect(run.console.isEmpty)
    #expect(run.result.count == pages.count)
    #expect(run.result.allSatisfy { $0.requests == 0 && $0.injected == 0 })
    return run.result
  }

  /// Writes a report, and returns it with the labels of its elements; `nil` unless it has one model.
  private func report(_ path: String, as name: String, in directory: TemporaryDirectory) throws
    -> [String]?
  {
    let page = try Haplan.run(["report", path]).stdout
    let models = page.matches(of: /class="model">([^<]*)</)
    guard models.count == 1 else { return nil }
    try directory.write(name, page)
    let model = try JSONSerialization.jsonObject(with: Data(models[0].1.utf8)) as? [String: Any]
    return (model?["parts"] as? [[String: Any]])?.compactMap { $0["label"] as? String }
  }

  private func whatIf(_ path: String, _ labels: [String], _ more: String...) throws -> [String: Any]
  {
    let words = ["what-if", "-o", "json", path] + labels.flatMap { ["--fail", $0] } + more
    let clusters = try Haplan.run(words).json()["clusters"] as? [[String: Any]]
    return try #require(clusters?.first, "\(words)")
  }

  private func statuses(_ answer: [String: Any]) -> [String: String] {
    let pairs = (answer["services"] as? [[String: Any]] ?? []).map { service in
      ("\(service["name"] ?? "")", "\(service["status"] ?? "")".replacing("works", with: "up"))
    }
    return Dictionary(uniqueKeysWithValues: pairs)
  }

  @Test func `the page answers as what-if does`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("sites/cluster.yaml", Self.dependent)
    try directory.write(
      "sites/cilium-values.yaml", "k8sServiceHost: 10.0.0.11\nk8sServicePort: 6443\n")
    let own = directory.file("sites").path
    let external = try directory.write(
      "external.yaml",
      Specs.spec(
        named: "external", "controlPlane: {zones: {a: 1, b: 1, c: 1}}",
        "loadBalancers: [{name: api, kind: cloud}]",
        "etcd:", "  topology: external", "  members:", "    - {name: e1, domains: {zone: a}}",
        "    - {name: e2, domains: {zone: b}}", "    - {name: e3, domains: {zone: c}}",
        "dependencies: [{name: vault, kind: kms, domains: {zone: [a, b, c]}}]")
    ).path
    // Every third example, and those with dependencies, unknowns, outages or a VIP that can stick.
    let special = [
      "key-service", "kms-plugin", "etcd-files", "webhook", "stale-member", "live-dump",
      "keepalived", "kube-vip",
    ]
    let examples = Example.all.enumerated().filter { $0 % 3 == 0 || special.contains($1.name) }
    var inputs: [(path: String, page: Page)] = []
    let paths = [own, external] + examples.map(\.element.path)
    for (index, path) in paths.enumerated().sliced {
      guard let labels = try report(path, as: "\(index).html", in: directory) else { continue }
      var random = SeededRandom(UInt64(48 + index))
      let combinations = (0..<8).map { number in
        Set(
          (0..<2 + number % 3).map { _ in random.pick(labels) }
        ).sorted()
      }
      inputs.append(
        (path, Page(file: "\(index).html", scenarios: labels.map { [$0] } + combinations)))
    }
    var counts: [String: Int] = [:]
    for ((path, page), seen) in zip(inputs, try explore(inputs.map(\.page), in: directory)) {
      for (labels, shown) in zip(page.scenarios, seen.results) {
        let answer = try whatIf(path, labels)
        let comment: Comment = "\(path) --fail \(labels.joined(separator: ","))"
        #expect(shown.services == statuses(answer), comment)
        let down = Set(answer["down"] as? [String] ?? [])
        for box in shown.boxes {
          let isPlaceLost = !box.places.isEmpty && down.isSuperset(of: box.places)
          #expect(box.isLost == (down.contains(box.element) || isPlaceLost), "\(box): \(comment)")
        }
        // A machine that runs only etcd is lost with the zone that its member names.
        if path == external, labels == ["zone:a"] {
          let lost = Set(shown.boxes.filter(\.isLost).map(\.element))
          #expect(
            lost.contains("node:e1") && lost.isDisjoint(with: ["node:e2", "dependency:vault"]))
          counts["external", default: 0] += 1
        }
        let timeline = (answer["timeline"] as? [[String: Any]] ?? []).compactMap {
          $0["setting"] as? String
        }
        #expect(shown.timeline == timeline || shown.services["control-plane"] == "unknown", comment)
        #expect(shown.cause.isEmpty == (shown.services["control-plane"] != "down"), comment)
        let why = "\((answer["services"] as? [[String: Any]])?.first?["why"] ?? "")"
        if let count = why.prefixMatch(of: /\d+ of \d+\s/) {
          #expect(shown.quorum.contains(count.0), comment)
        }
        let cutOff = (answer["cutOff"] as? [String] ?? []).joined(separator: "; ")
        #expect(
          shown.clients == (cutOff.isEmpty ? "" : "Cut off from the API: \(cutOff)."), comment)
        if !cutOff.isEmpty { counts["client", default: 0] += 1 }
        counts[shown.services["control-plane"] ?? "", default: 0] += 1
        if shown.cause.contains("vault") || shown.cause.contains("webhook") {
          counts["dependency", default: 0] += 1
        }
      }
      try expectSinglePoints(of: path, page, seen)
      for shown in seen.combinations {
        #expect(shown.services["control-plane"] == "down", "\(path)")
      }
      for row in seen.rows
      where row.cells.contains(where: { $0.contains(/down|stuck|in some cases/) }) {
        #expect(row.shown.services["control-plane"] == "down", "\(path): \(row.shown.verdict)")
      }
      counts["combination", default: 0] += seen.combinations.count
    }

    if Sample.isPartial { return }
    #expect(inputs.count >= 20 && inputs.map(\.page.scenarios.count).reduce(0, +) >= 500)
    #expect(counts["client"] ?? 0 >= 2 && counts["external"] == 1)
    for kind in ["up", "down", "unknown", "dependency", "combination"] {
      #expect(counts[kind] ?? 0 >= 8, "\(counts)")
    }
  }

  /// Compares the boxes that are marked after the first failure with a sweep.
  private func expectSinglePoints(of path: String, _ page: Page, _ seen: Seen) throws {
    guard let shown = seen.results.first, shown.services["control-plane"] == "up" else { return }
    let sweep = try whatIf(path, page.scenarios[0], "--all-single")["scenarios"] as? [[String: Any]]
    let fatal = (sweep ?? []).filter { statuses($0)["control-plane"] == "down" }
      .flatMap { $0["failed"] as? [String] ?? [] }
    // A dependency is needed by definition, so only the machines and domains behind it are marked.
    let drawn = shown.drawn.filter { !$0.hasPrefix("dependency:") && !$0.hasPrefix("webhook:") }
    #expect(Set(shown.critical) == Set(fatal).intersection(drawn), "\(path)")
  }

  @Test func `a link restores a scenario, and hostile names stay text`() throws {
    let directory = try TemporaryDirectory()
    let names = ["</script><img src=x onerror=alert(1)>", "a'b&c#d %zz", "<!--<marquee>"]
    let nodes = names.map { "{name: \"\($0)\", domains: {zone: \"z\($0)\"}}" }
    let spec = Specs.spec(
      named: "c", "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}", "etcd: stacked")
    let path = try directory.write("c.yaml", spec).path
    _ = try #require(try report(path, as: "c.html", in: directory))
    let labels = names.prefix(2).map { "node:\($0)" }
    let first = try #require(
      explore([Page(file: "c.html", scenarios: [labels])], in: directory).first)
    let shown = first.results[0]
    #expect(shown.verdict == "Without \(names[0]) and \(names[1]), the control plane is down.")
    let pages = [shown.fragment, "#fail=%zz,constructor,node:gone"].map {
      Page(file: "c.html\($0)", scenarios: [])
    }
    let linked = try explore(pages, in: directory).map(\.initial.verdict)
    #expect(linked == [shown.verdict, "With no failure, the control plane is up."])
    // The command can be pasted.
    let run = try Haplan.shell(
      "haplan() { \"$0\" \"$@\"; }; \(shown.command)", [Haplan.binary.path], cwd: directory.url)
    #expect(run.status == 0 && run.stdout.contains("1 of 3 etcd members up"), "\(run.stderr)")
  }
}

/// The report's text, which needs no browser.
@Suite struct ReportPageTests {
  private static let spec = Specs.spec(
    named: "prod", "controlPlane: {zones: {amsterdam: 2, frankfurt: 2, paris: 1}}", "etcd: stacked",
    "loadBalancers: [{name: api, kind: cloud}]",
    "dependencies: [{name: vault, kind: kms, domains: {zone: paris}}]",
    "assumptions: {node: {unavailability: 0.01}, zone: {unavailability: 0.0002}}")

  @Test(.slow) func `a report is small, has no local path, and is static on request`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("repo/c.yaml", Self.spec)
    try directory.write(
      "repo/.haplan.yaml", "requirements: {survive: [1 zone], availability: 99.95%}\n")
    let page = try Haplan.run(["report", directory.file("repo").path]).stdout
    #expect(page.utf8.count < 100_000 && page.contains("<script>"))
    #expect(!page.contains(directory.url.lastPathComponent))
    let plain = try Haplan.run(["report", "--static", "repo"], cwd: directory.url).stdout
    #expect(!plain.contains("<script") && !plain.contains("`") && plain.contains("99.95%"))
    #expect(
      Set(plain.matches(of: /down ([\d.]+) minutes/).map(\.1)).count == 1)
    #expect(plain.ranges(of: "run vault on 3 machines").count == 1)
  }

  @Test(arguments: ["svg", "mermaid", "dot"])
  func `a diagram has whole names and a box for a dependency`(_ format: String) throws {
    let text = try Haplan.run(["diagram", "-o", format, "-"], text: Self.spec).stdout
    let box = ["svg": ">vault</text>", "mermaid": "[[\"vault<br>", "dot": ">vault<BR/>"][format]
    #expect(
      text.contains(box ?? "?") && text.contains("amsterdam") && text.contains("api"), "\(text)")
  }

  @Test(arguments: ["text", "markdown"]) func `what-if gives each cause once`(_ format: String)
    throws
  {
    let spec = Specs.spec(
      named: "c", "controlPlane: {zones: {a: 2, b: 1}}", "etcd: stacked",
      "loadBalancers: {zones: {a: 2}, kind: haproxy, vip: 10.0.0.4}")
    let text = try Haplan.run(["what-if", "-o", format, "--fail", "a", "-"], text: spec).stdout
    #expect(text.ranges(of: "1 of 3 etcd members").count == 1, "\(text)")
    #expect(text.ranges(of: "no load balancer is up").count == 1 && text.contains("ode heartbeats"))
    #expect(text.contains("| API writes | **down** |") == (format == "markdown"))
  }
}
