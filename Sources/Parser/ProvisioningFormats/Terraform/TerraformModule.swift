internal import FormatSupport
internal import Syntax

/// The configuration files of one directory, merged as Terraform merges them.
struct TerraformModule {
  /// The role of a file in its directory, decided by its name.
  enum FileKind {
    case configuration
    /// `override.tf` or `*_override.tf`, which changes blocks of the other files.
    case override
    /// A variable file that Terraform loads by itself. Higher ranks take precedence.
    case variables(rank: Int)
    /// A variable file that must be passed with `-var-file`, usually one per environment.
    case environment

    init?(name: String) {
      let plain = name.hasSuffix(".json") ? String(name.dropLast(5)) : name
      if plain.hasSuffix(".tf") || plain.hasSuffix(".tofu") {
        let stem = Self.stem(of: name)
        self = stem == "override" || stem.hasSuffix("_override") ? .override : .configuration
      } else if plain == "terraform.tfvars" {
        self = .variables(rank: plain == name ? 0 : 1)
      } else if plain.hasSuffix(".auto.tfvars") {
        self = .variables(rank: 2)
      } else if plain.hasSuffix(".tfvars"),
        !["example", "sample"].contains(where: name.hasSubstring)
      {
        self = .environment
      } else {
        return nil
      }
    }

    static func stem(of name: String) -> Substring {
      let plain = name.hasSuffix(".json") ? name.dropLast(5) : name[...]
      return plain[..<(plain.lastIndex(of: ".") ?? plain.endIndex)]
    }
  }

  /// The directory, without a trailing slash.
  let directory: String
  let files: [SourceFile]
  let words: TerraformWords
  /// The blocks of all configuration files, with overrides applied.
  private(set) var body = HCLBody()
  /// The assignments of the automatically loaded variable files; later ones take precedence.
  private(set) var assignments: [HCLBody.Attribute] = []
  private(set) var environments: [(file: SourceFile, assignments: [HCLBody.Attribute])] = []
  private(set) var problems: [FileID: [InputProblem]] = [:]
  /// The files that were too large to read completely.
  private(set) var truncated: Set<FileID> = []

  /// Merges `files`, which are in name order. A file with an unknown name is read as configuration.
  init(directory: String, files: [SourceFile], words: TerraformWords) {
    (self.directory, self.words) = (directory, words)
    // OpenTofu ignores x.tf when x.tofu exists.
    let tofu = Set(
      files.filter { $0.name.hasSubstring(".tofu") }.map { FileKind.stem(of: $0.name) })
    self.files = files
    var blocks: [HCLBody.Block] = []
    var overrides: [HCLBody.Block] = []
    var ranked: [[HCLBody.Attribute]] = [[], [], []]
    for file in files {
      let kind = FileKind(name: file.name) ?? .configuration
      let isShadowed =
        !file.name.hasSubstring(".tofu") && !file.name.hasSubstring(".tfvars")
        && tofu.contains(FileKind.stem(of: file.name))
      guard !isShadowed else { continue }
      let body = parse(file)
      switch kind {
      case .configuration:
        blocks += body.blocks
        ranked[0] += body.attributes
      case .override: overrides += body.blocks
      case .variables(let rank): ranked[rank] += body.attributes
      case .environment: environments.append((file, body.attributes))
      }
    }
    body = HCLBody(blocks: Self.applying(overrides, to: blocks))
    assignments = ranked.flatMap(\.self)
  }

  private mutating func parse(_ file: SourceFile) -> HCLBody {
    guard !file.name.hasSuffix(".json") else {
      let parsed = JSONParser.parse(file)
      problems[file.id] = parsed.problems
      guard let root = parsed.documents.first?.root else { return HCLBody() }
      return file.name.hasSubstring(".tfvars")
        ? TerraformJSON.body(of: root) : TerraformJSON.configuration(root)
    }
    let parsed = HCLFile(file)
    problems[file.id] = parsed.problems
    if parsed.isTruncated { truncated.insert(file.id) }
    return parsed.body
  }

  /// Applies override blocks: each attribute, and each type of nested block, replaces the original.
  private static func applying(
    _ overrides: [HCLBody.Block], to blocks: [HCLBody.Block]
  ) -> [HCLBody.Block] {
    guard !overrides.isEmpty else { return blocks }
    func address(_ block: HCLBody.Block) -> [String] { ([block.type] + block.labels).map(\.value) }
    var blocks = blocks
    let indices = Dictionary(blocks.indices.map { (address(blocks[$0]), $0) }) { first, _ in first }
    for override in overrides {
      // Locals are looked up by name, and the last definition wins.
      guard override.type.value != "locals", let index = indices[address(override)] else {
        blocks.append(override)
        continue
      }
      let (old, new) = (blocks[index].body, override.body)
      let (names, types) = (
        Set(new.attributes.map(\.name.value)), Set(new.blocks.map(\.type.value))
      )
      blocks[index] = blocks[index].with(
        HCLBody(
          attributes: old.attributes.filter { !names.contains($0.name.value) } + new.attributes,
          blocks: old.blocks.filter { !types.contains($0.type.value) } + new.blocks))
    }
    return blocks
  }

  /// Returns the directory of the module that a `module` block calls, if it is a local one.
  func directory(calledBy call: HCLBody.Block) -> String? {
    guard let source = call.body["source"]?.text?.value,
      source.hasPrefix("./") || source.hasPrefix("../") || source == ".."
    else { return nil }
    return PathName.normalized("\(directory)/\(source)")
  }
}

extension HCLBody.Block {
  /// Returns this block with another body.
  func with(_ body: HCLBody) -> Self {
    Self(type.value, labels, body, typeSpan: type.span, at: span)
  }
}
