internal import ClusterModel
internal import CommandFormats
package import FormatSupport
package import Syntax

/// Reads the scripts and cloud-init configs that Terraform passes to machines in heredocs and
/// provisioners. Each is read as a file named after its resource.
package enum TerraformScripts {
  package static let signature: Signature = .all(
    CommandLineFormat.scripts, .test { $0.fileExtension == "tf" }, .any("provisioner", .mark("<<")))

  /// Returns the fragments from the embedded scripts, or `nil` if there are none.
  package static func read(_ input: FormatInput) -> ReadResult? {
    guard input.matches(signature) else { return nil }
    let parsed = HCLFile(input.file)
    var parts: [ClusterFragment] = []
    var files = EmbeddedFiles(of: maskingInterpolations(input.file), formats: input.formats)
    let directory = PathName.directory(of: input.file.path).map { "\($0)/" } ?? ""
    for resource in parsed.body.blocks where ["resource", "data"].contains(resource.type.value) {
      guard let name = resource.labels.last else { continue }
      let runs = resource.body.all("provisioner")
      let commands = runs.compactMap { $0.body["inline"]?.items }
        .map { $0.compactMap { spanInsideQuotes($0, in: input.file) } }
      // Heredocs with neither a `#` header nor a provisioner are plain files, not scripts.
      let texts = parsed.heredocs.filter { text in
        resource.span.range.contains(text.range.lowerBound)
          && (input.file.bytes[text.range].first { $0 > 0x20 } == UInt8(ascii: "#")
            || runs.contains { $0.span.range.contains(text.range.lowerBound) })
      }
      for places in texts.map({ [$0] }) + commands {
        guard
          let text = files.file(
            of: WrittenFile(path: "\(directory)\(name.value)-1", places: places))
        else { continue }
        var plain = text.withoutIndentation ?? text
        if !plain.bytes.contains("#cloud-config") {
          // Put a shebang in the leading padding so that the text is read as a script.
          let bytes = Array("#!\n".utf8) + plain.bytes.dropFirst(3)
          plain = SourceFile(id: plain.id, path: plain.path, bytes: bytes)
        }
        let found = input.formats.read(input.with(plain))
        parts += found.parts.flatMap { machines($0, of: resource.body, called: name) }
      }
    }
    return parts.isEmpty ? nil : ReadResult(parts: parts)
  }

  /// Returns a copy of the fragment for each instance of a resource with a literal `count`. If the
  /// script picks the bootstrap node at run time, the other instances join the first.
  private static func machines(
    _ part: ClusterFragment, of body: HCLBody, called name: Located<String>
  ) -> [ClusterFragment] {
    guard !part.isWhole else { return [part] }
    let count = body["count"].map { $0.int?.value } ?? (body["for_each"] == nil ? 1 : nil)
    return (1...max(1, min(count ?? 1, MachineLimit.most))).map { number in
      var own = part
      own.machineHint = count ?? 1 == 1 ? name : name.map { "\($0)-\(number)" }
      own.stated.isPartialView = count == nil
      if number > 1, part.stated.isPartialView {
        own.stated.start = Located(.joins(port: nil), part.anchor)
      }
      return own
    }
  }

  /// Returns the span between a string's quotes, even if it contains interpolations.
  private static func spanInsideQuotes(_ value: HCLValue, in file: SourceFile) -> Span? {
    let range = value.span.range
    guard value.text == nil, range.count > 1 else { return value.text?.span }
    return file.bytes[range.lowerBound] == 0x22 ? file.span(range.dropFirst().dropLast()) : nil
  }

  /// Masks the expressions in a shell script that is a Terraform template, detected by calls like
  /// `${join(",", names)}`. Returns `nil` for other files.
  package static func maskingTemplateExpressions(_ input: FormatInput) -> SourceFile? {
    input.fileExtension == "sh" && input.contains(oneOf: "${join(", "${jsonencode(")
      ? maskingInterpolations(input.file) : nil
  }

  /// Turns each interpolation, such as `${count.index == 0 ? "a" : "b"}`, into a single word.
  private static func maskingInterpolations(_ file: SourceFile) -> SourceFile {
    var bytes = file.bytes
    var isInExpression = false
    for place in bytes.indices.dropFirst(2) {
      isInExpression = isInExpression && ![0x0A, UInt8(ascii: "}")].contains(bytes[place])
      if isInExpression, !bytes[place].isNamePart { bytes[place] = 0x5F }
      isInExpression = isInExpression || file.bytes[(place - 1)...place].elementsEqual("${".utf8)
    }
    return SourceFile(id: file.id, path: file.path, bytes: bytes)
  }
}
