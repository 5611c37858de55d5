internal import Syntax
internal import SystemCalls

/// A Git repository from which a CI job builds haplan.
package struct GitSource: Sendable {
  /// The URL as the user gave it. It is never written or printed.
  private let privateURL: String
  private let url: String
  private var commit: String?

  private static let secondsToAnswer = 20

  /// Returns `nil` unless the text has the form of a Git URL, with an optional `#COMMIT`, and needs no quoting.
  package init?(_ text: String) {
    let parts = text.split(separator: "#", maxSplits: 1).map(String.init)
    guard let given = parts.first else { return nil }

    privateURL = given
    commit = parts.dropFirst().first
    // SSH needs its user. Over HTTP, the user may be a token.
    url = given.replacing(/^(https?:\/\/)[^\/]*@/) { $0.1 }.replacing(/^(\w+:\/\/[^\/:@]*):[^\/]*@/)
    { "\($0.1)@" }
    .replacing(/\/+$/, with: "")

    let isHosted = url.contains(
      /^https:\/\/(github\.com|gitlab\.com|codeberg\.org)\/[^\/]+\/[^\/]+$/)
    let hasGitForm =
      url.hasSuffix(".git") || url.contains(/^(\/|(ssh|git|file):\/\/|[\w.-]+@[\w.-]+:)/)
    let isPlain =
      (url + (commit ?? "")).wholeMatch(of: /[A-Za-z0-9\/][A-Za-z0-9._~\/:%+@-]*/) != nil
    guard isPlain, isHosted || hasGitForm || commit != nil, commit?.hasPrefix("-") != true else {
      return nil
    }
  }

  /// The value of the job's variable.
  var address: String { "\(url)#\(commit ?? "HEAD")" }

  /// The same repository at the commit that its default branch has now, unless one was given or Git gets no answer.
  package var pinned: GitSource {
    guard commit == nil else { return self }

    let command = ["env", "GIT_TERMINAL_PROMPT=0", "git", "ls-remote", "--", privateURL, "HEAD"]
    let output = (try? System.run([command], seconds: Self.secondsToAnswer)[0].get().output) ?? []
    var source = self
    source.commit = String(decoding: output, as: UTF8.self).prefixMatch(of: /[0-9a-f]{40,64}/).map {
      String($0.0)
    }
    return source
  }

  /// The things that the user has to do before the job works as intended.
  package var notices: [String] {
    var notices: [String] = []
    if commit == nil {
      notices.append(
        "could not read \(url), so the job is not pinned to a commit; in the job, replace #HEAD with #COMMIT"
      )
    }
    if privateURL.count(where: { $0 == "@" || $0 == ":" })
      > url.count(where: { $0 == "@" || $0 == ":" })
    {
      notices.append(
        "the URL's credentials were not written; give the runner's Git access to \(url)")
    }
    return notices
  }
}

/// The place from which a CI job gets haplan by default.
package enum JobSource: Sendable {
  case release(ReleaseAddress)
  case repository(GitSource)

  /// Returns `nil` for a text that is neither kind of URL.
  package init?(_ text: String) {
    guard
      let source = GitSource(text).map(Self.repository) ?? ReleaseAddress(text).map(Self.release)
    else { return nil }
    self = source
  }

  /// The value of the job's variable.
  package var address: String {
    switch self {
    case .release(let release): release.url
    case .repository(let repository): repository.address
    }
  }
}
