internal import Rules

/// Finds the pages of `explain` that mention a word.
extension Explanation {
  /// The command that prints each topic.
  package static var topicExamples: [CommandExample] { Topics.all.map(example) }

  /// Returns the commands for the topics and the rules that mention the most of these words, best first.
  package static func pages(mentioning words: SearchWords) -> (
    topics: [CommandExample], rules: [CommandExample]
  ) {
    let topics = Topics.all.map {
      Match(example(for: $0), words, title: "\($0.name) \($0.title)", text: $0.text)
    }
    let rules = Catalog.rules.map { rule in
      let about = rule.about
      return Match(
        CommandExample(command: "haplan explain \(about.name)", explanation: ""), words,
        title: about.name, text: "\(about.summary) \(about.rationale) \(about.remedy)")
    }
    return (best(topics), best(rules))
  }

  /// A page, and how well it matches.
  private struct Match {
    let example: CommandExample
    let wordsFound: Int
    let wordsInTitle: Int
    let occurrences: Int

    init(_ example: CommandExample, _ words: SearchWords, title: String, text: String) {
      self.example = example
      wordsFound = words.matches(in: "\(title) \(text)")
      wordsInTitle = words.matches(in: title)
      occurrences = words.occurrences(in: text)
    }
  }

  private static func best(_ matches: [Match]) -> [CommandExample] {
    let mostWords = max(1, matches.map(\.wordsFound).max() ?? 0)
    return matches.filter { $0.wordsFound == mostWords }
      .sorted { ($0.wordsInTitle, $0.occurrences) > ($1.wordsInTitle, $1.occurrences) }
      .map(\.example)
  }

  private static func example(for topic: Topics) -> CommandExample {
    CommandExample(command: "haplan explain \(topic.name)", explanation: topic.title)
  }
}
