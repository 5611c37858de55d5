internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension FactReader {
  /// Marks the schedulers and forwarding methods of a `virtual_server` that keepalived does not
  /// recognize (keepalived/check/check_parser.c).
  func markUnknownSchedulers(in block: BlockConfig.Directive) {
    for line in block.children ?? [] {
      let choices: String
      switch line.name {
      case "lb_algo", "lvs_sched": choices = "rr wrr lc wlc lblc lblcr sh mh dh fo ovf sed nq twos"
      case "lb_kind", "lvs_method": choices = "NAT DR TUN"
      default: continue
      }
      guard let word = line.words.first, let value = line.argument,
        let problem = ValueConstraint.fixedChoice(choices).problem(
          of: "keepalived", word, value, ", and ignores the line")
      else { continue }
      mark(value.located, .ignoredSetting(problem.message, losesFlags: false))
    }
  }
}
