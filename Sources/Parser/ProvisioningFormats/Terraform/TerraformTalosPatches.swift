internal import ClusterModel
internal import FormatSupport
internal import InstallerFormats
internal import Syntax

/// The `config_patches` that a module gives its control-plane nodes with `file`, `templatefile`, `yamlencode` or a heredoc.
struct TerraformTalosPatches {
  let module: TerraformModule
  let scope: TerraformScope
  let loader: TerraformLoader

  /// Returns the patches of the generated config, and then those that every control-plane node receives.
  var all: [TalosPatch] {
    let blocks = module.body.blocks.filter { $0.body["config_patches"] != nil && !isForWorkers($0) }
    let configs = blocks.filter { $0.labels.first?.value == "talos_machine_configuration" }
    let applications = blocks.filter {
      $0.labels.first?.value == "talos_machine_configuration_apply"
    }.map(patches)

    // Separate resources may give their nodes different settings.
    let areAlike = Set(applications.map { TalosPatch.effect(of: $0) }).count == 1
    let applied = areAlike ? applications[0] : applications.joined().map { $0.withUnknownEffect }
    return configs.prefix(1).flatMap(patches) + applied
  }

  private func isForWorkers(_ block: HCLBody.Block) -> Bool {
    let type = block.body["machine_type"] ?? block.body["machine_configuration_input"]
    return RoleWords.mentions(
      RoleWords.worker, in: (type?.text?.value ?? type?.reference ?? "").replacing(".", with: "_"))
  }

  private func patches(of block: HCLBody.Block) -> [TalosPatch] {
    let regions = block.body["config_patches"].map { self.regions(from: $0.span, depth: 3) } ?? []
    return regions.uniqued.flatMap { region -> [TalosPatch] in
      guard let file = module.files.first(where: { $0.id == region.file }) else { return [] }

      let calls = HCLCall.all(to: ["file", "templatefile", "yamlencode", "jsonencode"], in: file)
        .filter { region.overlaps($0.function.span) }.map {
          (span: $0.function.span, patch: patch(of: $0, in: file))
        }
      let heredocs = HCLFile(file).heredocs.filter(region.overlaps).map {
        (
          span: $0,
          patch: Optional(rendering(file, $0.range) { value(of: .reference(Located($0, region))) })
        )
      }
      return (calls + heredocs).sorted { $0.span < $1.span }.compactMap { span, patch in
        switch isAppliedToControlPlane(at: span, in: file) {
        case true?: patch
        case false?: nil
        case nil: patch?.withUnknownEffect
        }
      }
    }.filter(\.matters)
  }

  /// Returns an expression, and the locals that it refers to or that define the field of `each.value` that it uses.
  private func regions(from span: Span, depth: Int) -> [Span] {
    guard depth > 0 else { return [span] }

    let expression = text(span)
    let fields = expression.wholeMatch(of: /each\.value\.(\w+)/).map { [$0.1] } ?? []
    let names = Set(expression.matches(of: /local\.(\w+)/).map { String($0.1) })
    let locals = module.body.all("locals").flatMap(\.body.attributes).filter { local in
      !RoleWords.mentions(RoleWords.worker, in: local.name.value)
        && (names.contains(local.name.value)
          || fields.contains { text(local.value.span).hasSubstring("\($0) ") })
    }
    return locals.flatMap { regions(from: $0.value.span, depth: depth - 1) } + [span]
  }

  /// Evaluates a condition on the same line that compares a node's role. Returns `nil` for any other condition.
  private func isAppliedToControlPlane(at span: Span, in file: SourceFile) -> Bool? {
    let before = file.text(file.line(at: Int(span.start)).lowerBound..<Int(span.start))[...].trimmed
    guard before.contains("?") || before.hasPrefix(":") else { return true }
    guard let test = before.firstMatch(of: /([=!])= *"([\w-]+)" *\?(.*)$/),
      !before.contains(/&&|\|\|/)
    else { return nil }

    let isWorker = RoleWords.mentions(RoleWords.worker, in: String(test.2))
    guard isWorker || RoleWords.mentions(RoleWords.controlPlane, in: String(test.2)) else {
      return nil
    }
    let holds = (test.1 == "=") != isWorker
    return holds != test.3.hasSuffix(":")
  }

  private func patch(of call: HCLCall, in file: SourceFile) -> TalosPatch? {
    guard let first = call.arguments.first else { return nil }
    guard call.function.value.hasSuffix("file") else {
      return TalosPatch(file, text: flowText(scope.evaluate(first)), isWritable: false)
    }

    let path =
      value(of: first)
      ?? text(first.span).filter { $0 != "\"" }.replacing(/^\$\{path\.\w+\}\//, with: "")
    guard let source = loader.file(at: PathName.normalized("\(module.directory)/\(path)")) else {
      return nil
    }
    guard case .object(let variables, _)? = call.arguments.dropFirst().first else {
      return call.arguments.count == 1
        ? TalosPatch(source) : rendering(source, source.bytes.indices) { _ in nil }
    }
    return rendering(source, source.bytes.indices) { name in
      variables.last { $0.key.value == name }.flatMap { value(of: $0.value) }
    }
  }

  /// Fills in the known variables of a template. The lines within `%{ … }` are left out, unless they matter.
  private func rendering(_ file: SourceFile, _ range: Range<Int>, variable: (String) -> String?)
    -> TalosPatch
  {
    var rendered = MappedText(anchor: file.span(range))
    var skipped = ""
    var depth = 0
    for line in file.lines where range.contains(line.lowerBound) {
      let text = file.text(line)
      guard depth == 0, !text.hasSubstring("%{") else {
        depth +=
          text.matches(of: #/%\{~? *(if|for)\s/#).count - text.matches(of: #/%\{~? *end/#).count
        skipped += text + "\n"
        continue
      }

      var next = line.lowerBound
      for match in text.matches(of: /\$\{ *([\w.]+) *\}/) {
        guard let value = variable(String(match.1)) else { continue }
        let start = line.lowerBound + text[..<match.range.lowerBound].utf8.count
        rendered.append(MappedText(file, next..<start))
        next = start + match.0.utf8.count
        rendered.append(value.utf8, from: file.span(start..<next))
      }
      rendered.append(MappedText(file, next..<line.upperBound + 1))
    }

    let patch = TalosPatch(file, text: rendered, isWritable: false)
    let hidesSetting =
      TalosPatch.mentionsSetting(skipped)
      || DecidingSetting.allCases.contains { skipped.hasSubstring($0.rawValue) }
    return hidesSetting
      ? TalosPatch(file, text: MappedText(file, range), isWritable: false).withUnknownEffect : patch
  }

  /// Returns a value in YAML's flow style. A computed one becomes a placeholder.
  private func flowText(_ value: HCLValue) -> MappedText {
    func joined(_ items: [MappedText], _ open: String, _ close: String) -> MappedText {
      var text = MappedText(open.utf8, from: value.span)
      for item in items {
        text.append(item)
        text.append(", ".utf8, from: item.span)
      }
      text.append(close.utf8, from: value.span)
      return text
    }

    switch value {
    case .string(let text): return MappedText("\"\(text.value)\"".utf8, from: text.span)
    case .number(let text): return MappedText(text.value.utf8, from: text.span)
    case .bool(let flag): return MappedText("\(flag.value)".utf8, from: flag.span)
    case .reference, .unknown: return MappedText("\"${computed}\"".utf8, from: value.span)
    case .list(let items, _): return joined(items.map(flowText), "[", "]")
    case .object(let fields, _):
      return joined(
        fields.map { key, value in
          var entry = MappedText("\"\(key.value)\": ".utf8, from: key.span)
          entry.append(flowText(value))
          return entry
        }, "{", "}")
    }
  }

  private func value(of expression: HCLValue) -> String? { scope.evaluate(expression).text?.value }

  private func text(_ span: Span) -> String {
    module.files.first { $0.id == span.file }?.text(span) ?? ""
  }
}
