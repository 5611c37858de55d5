/// The members of an etcd cluster, one letter each: `v` votes, `l` is a learner, `u` was added but never
/// started, and `w` is a learner that never started. Member N is named eN, and has the address 10.7.1.N.
struct Members: ExpressibleByStringLiteral, CustomStringConvertible, Sendable {
  let description: String

  init(stringLiteral letters: String) { description = letters }

  private var numbered: [(number: Int, kind: Character)] { zip(1..., description).map { ($0, $1) } }

  /// Returns the `etcd` key of a spec. `zones` has a letter for each member, or `-` for no zone.
  func spec(zones: String = "") -> String {
    let items = numbered.map { number, kind in
      var fields = ["name: e\(number)", "clientURL: 'https://10.7.1.\(number):2379'"]
      if "lw".contains(kind) { fields.append("learner: true") }
      if "uw".contains(kind) { fields.append("started: false") }
      if let zone = zones.dropFirst(number - 1).first, zone != "-" {
        fields.append("domains: {zone: \(zone)}")
      }
      return "{\(fields.joined(separator: ", "))}"
    }
    return "etcd: {topology: external, members: [\(items.joined(separator: ", "))]}"
  }

  /// The output of `etcdctl member list`.
  var memberList: String {
    numbered.map { number, kind in
      let isStarted = "vl".contains(kind)
      let fields = [
        String(repeating: "a\(number)", count: 8), isStarted ? "started" : "unstarted",
        isStarted ? "e\(number)" : "", "https://10.7.1.\(number):2380",
        isStarted ? "https://10.7.1.\(number):2379" : "", "\("lw".contains(kind))",
      ]
      return fields.joined(separator: ", ") + "\n"
    }.joined()
  }
}
