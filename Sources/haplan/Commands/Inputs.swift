import ArgumentParser
import CheckPipeline
import OutputSupport
import Reports

struct Inputs: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "inputs",
    abstract: "Show how each file was detected, and which facts were found or missing.",
    discussion: """
      EXAMPLES
        haplan inputs .
        haplan inputs /etc/systemd/system/kube-apiserver.service
        haplan inputs -o json . | jq '.clusters[].missing[].hint'
      """)

  @Option(name: .output, help: "Output format.")
  var output = AnswerFormat.text

  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  func run() throws {
    let request = input.request(live)
    let reading = try request.read()
    let report = InputReporter.report(of: reading)
    let bytes =
      switch output {
      case .text: InputsText.render(report, theme: request.theme, isVerbose: request.isVerbose)
      case .json: InputsJSON.form(FileTexts(report.files)).render(report)
      }
    try Output.deliver(bytes, to: request.outputFile)
    if !reading.problems.isEmpty { throw ExitStatus.impossible }
  }
}
