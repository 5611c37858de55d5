/// A simple command in a shell script.
public struct ShellCommand: Sendable {
  /// `NAME=value` before the program.
  public internal(set) var assignments: [Assignment] = []
  /// The program and its arguments; empty where there are only assignments or redirections.
  public internal(set) var words: [Word] = []
  /// The redirections in source order. Their targets are not in `words`.
  public internal(set) var redirections: [Redirection] = []
  /// Indices into the script's heredocs.
  public internal(set) var heredocs: [Int] = []
  /// The span of the whole command, including assignments and redirections.
  public internal(set) var span: Span
  /// Whether the output is piped to the next command.
  public internal(set) var isPiped = false
  /// Whether the command is in an `if`, `case`, loop or function, so it may run any number of
  /// times.
  public internal(set) var isInBranch = false
  /// Whether only line breaks and comments separate it from the previous command. It is `false` inside
  /// parentheses, which may hold the items of an array.
  public internal(set) var followsLineBreak = false

  /// `NAME=value` before the command.
  public struct Assignment: Sendable {
    public let name: String
    public let value: Word
    public let span: Span

    /// Returns `nil` unless the word has the form `NAME=value`.
    public init?(_ word: Word) {
      guard let equals = word.equalsSign else { return nil }
      name = word.text.string(0..<equals)
      value = word.slice(equals + 1..<word.text.count)
      span = word.span
    }
  }

  /// A redirection such as `>file`.
  public struct Redirection: Sendable {
    /// The operator without its file descriptor, such as `>`, `>>`, `<`, `&>` or `<<<`.
    public let operation: String
    public let target: Word
  }

  /// The words after leading wrappers such as `sudo -E`, `exec`, `nohup` and `env A=b`.
  public var effectiveWords: ArraySlice<Word> { words[...].withoutWrappers }

  /// The base name of the program after any wrappers, or an empty string if there is none.
  public var program: String { effectiveWords.first?.program ?? "" }

  /// The arguments of the program after any wrappers.
  public var arguments: [Word] { Array(effectiveWords.dropFirst()) }

  /// Returns the command with more arguments.
  public func appending(_ arguments: [Word]) -> ShellCommand {
    var command = self
    command.words += arguments
    return command
  }

  /// The file that receives standard output through `>`, `>>` or the first operand of `tee`.
  public var outputFile: Word? {
    let last = redirections.last { item in
      [">", ">>", ">|", "&>"].contains(item.operation)
        && !item.target.text.bytes.starts(with: "/dev/".utf8)
    }
    if let last { return last.target }
    guard program == "tee" else { return nil }
    return arguments.first { $0.text.bytes.first != UInt8(ascii: "-") }
  }
}

extension ArraySlice<Word> {
  /// The words without leading wrappers that only launch another program.
  public var withoutWrappers: ArraySlice<Word> {
    var rest = self
    while let first = rest.first?.program {
      switch first {
      case "exec", "nohup", "command", "builtin", "time", "setsid", "stdbuf", "chroot", "tini",
        "dumb-init", "catatonit":
        rest = rest.dropFirst()
        rest = rest.drop { $0.text.bytes.first == UInt8(ascii: "-") }
      case "sudo", "env", "nice", "doas", "ionice":
        rest = rest.dropFirst().withoutOptions
      default:
        return rest
      }
    }
    return rest
  }

  private var withoutOptions: ArraySlice<Word> {
    var rest = self
    while let first = rest.first {
      let word = first.text.string
      if Self.optionTakesValue(word, before: rest.dropFirst().first?.text.string) {
        rest = rest.dropFirst(2)
      } else if word.hasPrefix("-") || first.equalsSign != nil {
        rest = rest.dropFirst()
      } else {
        return rest
      }
    }
    return rest
  }

  /// Returns whether an option of `sudo`, `nice` or `ionice` takes the next word as its value, as
  /// in `-u etcd`, `-Eu etcd` and `-n 5`, but not `sudo -n`.
  private static func optionTakesValue(_ word: String, before next: String?) -> Bool {
    guard let next, let last = word.last, word.hasPrefix("-") else { return false }
    if word.hasPrefix("--") { return ["--user", "--group", "--adjustment"].contains(word) }
    return last == "n" ? Int(next) != nil : "ugpcCh".contains(last)
  }
}
