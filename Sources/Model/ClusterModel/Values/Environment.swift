internal import Syntax

/// A deployment environment, as the name of a directory, a file or a cluster gives it.
public enum Environment: Hashable, Sendable {
  case production, preproduction, nonproduction, staging, development, test, qa, uat, sandbox, lab

  private static let words: [Substring: Environment] = [
    "staging": .staging, "stage": .staging, "stg": .staging, "dev": .development,
    "development": .development, "test": .test, "testing": .test, "qa": .qa, "uat": .uat,
    "sandbox": .sandbox, "lab": .lab,
  ]

  /// Returns the environments that a name or a path mentions, such as `production` for `envs/prod-eu`.
  public static func all(in text: String) -> Set<Environment> {
    let words = text.inLowercase.split { !$0.isLetter }
    let named = Set(zip([""] + words, words).compactMap { Environment($1, after: $0) })
    // Terragrunt keeps every environment below `live`, so that word counts only by itself.
    return named.isEmpty && words.contains { $0 == "live" || $0 == "pro" } ? [.production] : named
  }

  private init?(_ word: Substring, after previous: Substring) {
    let isProduction =
      word == "prd" || word.hasSuffix("production") || word.hasSuffix("prod")
      || word.hasPrefix("prod") && !word.hasPrefix("produc")
    if !isProduction {
      guard let other = Self.words[word] else { return nil }
      self = other
    } else if previous == "pre" || word.hasPrefix("pre") {
      self = .preproduction
    } else {
      self = previous == "non" || word.hasPrefix("non") ? .nonproduction : .production
    }
  }
}
