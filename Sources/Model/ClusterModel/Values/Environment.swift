internal import Syntax

/// A deployment environment, as the name of a directory, a file or a cluster gives it.
public enum Environment: Hashable, Sendable {
  case production, preproduction, nonproduction, staging, development, test, qa, uat, sandbox, lab

  private static let byWord: [Substring: Environment] = [
    "staging": .staging, "stage": .staging, "stg": .staging, "dev": .development,
    "development": .development, "test": .test, "testing": .test, "qa": .qa, "uat": .uat,
    "sandbox": .sandbox, "playground": .sandbox, "poc": .sandbox, "lab": .lab, "homelab": .lab,
  ]

  /// Returns the environments that a name or a path mentions, such as `production` for `envs/prod-eu`.
  public static func all(in text: String) -> Set<Environment> {
    let named = unambiguous(in: text)
    // Terragrunt keeps every environment below `live`, so that word counts only by itself.
    let suggestsProduction = words(in: text).contains { $0 == "live" || $0 == "pro" }
    return named.isEmpty && suggestsProduction ? [.production] : named
  }

  /// Returns whether a name is that of production, or `nil` if it names no environment, or both kinds.
  public static func isProduction(_ name: String) -> Bool? {
    let answers = Set(unambiguous(in: name).map { $0 == .production })
    return answers.count == 1 ? answers.first : nil
  }

  private static func unambiguous(in text: String) -> Set<Environment> {
    let words = words(in: text)
    return Set(zip([""] + words, words).compactMap { Environment($1, after: $0) })
  }

  private static func words(in text: String) -> [Substring] {
    text.inLowercase.split { !$0.isLetter }
  }

  private init?(_ word: Substring, after previous: Substring) {
    let isProduction =
      word == "prd" || word.hasSuffix("production") || word.hasSuffix("prod")
      || word.hasPrefix("prod") && !word.hasPrefix("produc")
    if !isProduction {
      guard let other = Self.byWord[word] else { return nil }
      self = other
    } else if previous == "pre" || word.hasPrefix("pre") {
      self = .preproduction
    } else {
      self = previous == "non" || word.hasPrefix("non") ? .nonproduction : .production
    }
  }
}
