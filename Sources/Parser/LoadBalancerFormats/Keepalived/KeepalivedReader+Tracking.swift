internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the scripts and the processes that an instance tracks.
extension KeepalivedReader {
  mutating func readTracking(_ directive: BlockConfig.Directive, into instance: inout VRRPInstance)
  {
    let blocks = directive.name == "track_process" ? processes : scripts
    // keepalived ignores a check that no file defines.
    for entry in directive.children ?? []
    where mayIncludeScripts || entry.name.hasPrefix("include") || blocks[entry.name] != nil {
      instance.scripts.append(check(entry, definedBy: blocks[entry.name], of: instance))
    }
  }

  /// Resolves an entry such as `chk_haproxy weight -20` against its definition.
  private mutating func check(
    _ entry: BlockConfig.Directive, definedBy block: BlockConfig.Directive?,
    of instance: VRRPInstance
  ) -> VRRPScript {
    var script = VRRPScript(name: Located(entry.name, entry.nameSpan))
    guard let block else {
      script.weight = .unknown("the vrrp_script is not defined in this file")
      script.interval = .unknown("the vrrp_script is not defined in this file")
      return script
    }

    if let word = (block.last("interval") ?? block.last("delay"))?.argument {
      script.interval = value(word, Self.milliseconds)
    }
    if let word = block.last("fall")?.argument { script.fall = value(word) { Int($0) } }
    // No result depends on `rise`, but a placeholder in it is reported.
    if let word = block.last("rise")?.argument { _ = known(word) }
    if let weight = block.last("weight") { script.weight = self.weight(weight.words) }
    if entry.words.count > 2, entry.words[1].text == "weight" {
      script.weight = weight(Array(entry.words.dropFirst()))
    }

    let scenario = scenario(of: script, definedBy: block, in: instance)
    if let process = block.last("process")?.argument {
      let outcome = scenario.outcome(
        of: MappedText("pidof \(process.text)".utf8, from: process.span))
      script.onProxyFailure = outcome.reaction
      script.checksOnlyProxy = outcome.subjects == [.proxy]
      script.probesOnlyAPIServer = outcome.subjects == [.apiServer]
      script.watchesBackends = false
    }
    if let command = block.last("script") { read(command, in: scenario, into: &script) }
    return script
  }

  private func read(
    _ command: BlockConfig.Directive, in scenario: CheckScenario, into script: inout VRRPScript
  ) {
    let text = KeepalivedScript(command, besides: facts.input, in: scenario)
    script.onProxyFailure = text.reaction
    script.check = Self.request(of: command)
    script.probesOnlyAPIServer = text.probesOnlyAPIServer
    script.checksOnlyProxy = text.checksOnlyProxy
    script.localPorts = text.localPorts
    script.watchesBackends = text.watchesBackends

    guard let word = command.arguments.first(where: { $0.text.hasSubstring("://") }),
      let url = word.text.split(separator: " ").first(where: { $0.hasSubstring("://") })
    else { return }
    script.asked = EndpointURL.parse(String(url)).map { Located($0.host, word.located.span) }
  }

  private func scenario(
    of script: VRRPScript, definedBy block: BlockConfig.Directive, in instance: VRRPInstance
  ) -> CheckScenario {
    let user = block.last("user") ?? globalDirectives.last { $0.name == "script_user" }
    // The timeout defaults to the interval.
    let timeout =
      block.last("timeout")?.argument.map { Self.milliseconds($0.text) } ?? script.interval.value
    let addresses = instance.addresses + [instance.unicastSource].compactMap(\.self)
    let input = facts.input
    return CheckScenario(
      addresses: Set(addresses.map(\.value)),
      timeout: timeout.flatMap { $0 > 0 ? Double($0) / 1000 : nil },
      isRoot: (user?.argument?.text ?? "root") == "root",
      script: { input.peek(input.directory + $0) })
  }

  /// Parses `weight -20`. The weight is unknown with `reverse`, which swaps success and failure.
  private mutating func weight(_ words: [ConfigWord]) -> Fact<Int> {
    if words.contains(where: { $0.text == "reverse" }) {
      return .unknown("the script is tracked with `reverse`")
    }
    return value(words.dropFirst().first) { Self.number($0, in: -253...253) }
  }
}
