internal import ClusterModel
internal import FaultTolerance
package import OutputSupport
internal import Syntax

/// Renders plain `improve`, which previews `improve --write`.
package enum ImproveText {
  /// Returns the report as UTF-8. `goals` are the values of `--survive`, which a suggested command repeats.
  package static func render(_ report: ImproveReport, goals: [String] = [], on terminal: Terminal)
    -> [UInt8]
  {
    let preview = report.preview
    let (outlooks, otherEdits) = ImproveOutlook.all(in: report)

    var screen = Screen(on: terminal)
    for (entry, outlook) in zip(report.clusters, outlooks) {
      screen.add(outlook.summary.heading(name: entry.name, on: terminal))
      screen.add(blocks: FixText.changes(outlook.edits, isPreview: true, on: terminal))
      screen.add(manualSteps(of: outlook.after, in: preview.files, on: terminal))
      if let sentence = outlook.sentence { screen.add(terminal.paragraph(sentence)) }
      screen.add(labeled: outlook.lines)
      if let commands = runbookCommands(for: entry, goals: goals) {
        screen.add(
          commands: commands,
          after: "For the steps, save the new spec, fill in its addresses, and pass it to migrate:")
      }
    }

    screen.add(blocks: FixText.changes(otherEdits, isPreview: true, on: terminal))
    screen.add(blocks: FixText.remainder(preview.tasks, on: terminal))
    if let command = preview.command {
      screen.add(commands: [command.text], after: invitation(to: command, preview))
    }
    return screen.bytes
  }

  private static func invitation(to command: SuggestedCommand, _ preview: ImproveReport.Preview)
    -> String
  {
    guard command.arguments.contains("--write") else {
      return "--write cannot edit these files. For a patch, run:"
    }
    if preview.after.contains(where: { $0.change != nil }) {
      return "To make all but the manual changes, run:"
    }
    return "To make \(preview.edits.count == 1 ? "this change" : "these changes"), run:"
  }

  /// Returns the changes that haplan cannot write, in order.
  private static func manualSteps(
    of entry: ImproveReport.Entry, in files: FileTexts, on terminal: Terminal
  ) -> [String] {
    guard let (improvement, option) = entry.change else { return [] }

    let wording = ImprovementWording(improvement, option)
    let located = wording.steps.map { step in
      step.text + (step.change.machine?.span.map { " (\(files.placeOfLine($0)))" } ?? "")
    }
    let lines = (located + wording.impliedSteps).enumerated().flatMap { index, step in
      let number = "  \(index + 1). "
      return terminal.fitted(step, first: number, rest: Terminal.padded("", number.count))
    }
    let movesNode = option.changes.contains { $0.action == "move" }
    let caution = movesNode ? improvement.original.reasonToReplaceMovedNodes : nil
    return [terminal.theme.paint("Change by hand:", .strong)] + lines
      + (caution.map { terminal.fitted($0, first: "  ", rest: "  ") } ?? [])
  }

  /// Returns the way to the runbook for a new kubeadm endpoint, which takes more than an edit.
  private static func runbookCommands(for entry: ImproveReport.Entry, goals: [String]) -> [String]?
  {
    guard let changed = entry.change?.option.cluster, changed.stated.isEndpointShared,
      changed.managingTool == .kubeadm
    else { return nil }

    var input = entry.assessment.cluster.commandInput
    // The new specs must not become part of the input.
    let directory = input.paths.contains(".") ? "../" : ""
    let target = directory + "new.yaml"
    let flags = goals.flatMap { ["--survive", $0] }
    var commands = [
      SuggestedCommand(["improve"] + flags, input: input, trailing: ["-o", "yaml"]).text
        + " >\(target)"
    ]
    // migrate takes one path for each side.
    if input.paths.count != 1 {
      let source = directory + "old.yaml"
      commands.append(SuggestedCommand(["convert"], input: input).text + " >\(source)")
      input = CommandInput(paths: [source])
    }
    input.merges = false
    commands.append(SuggestedCommand(["migrate"], input: input, trailing: [target]).text)
    return commands
  }
}

extension ImproveReport.Entry {
  /// Returns a command for this cluster, in backticks.
  package func command(_ name: String) -> String {
    "`\(SuggestedCommand([name], input: assessment.cluster.commandInput).text)`"
  }
}
