internal import ClusterAssembly
internal import ClusterModel
internal import FormatSupport
internal import InputLoading
internal import Syntax

/// Finds the scripts that only a Packer build runs, for an image that Terraform's machines do not use.
enum ImageScripts {
  static func exclusions(in read: ReadFiles) -> [Exclusion] {
    let machines = read.readings.first {
      $0.documents.contains { $0.part.format == .terraform && $0.part.isWhole }
    }
    guard let machines else { return [] }

    let scripts = read.readings.filter {
      $0.origin != .named && !$0.documents.isEmpty && $0.file.name.hasSuffix(".sh")
    }
    return scripts.filter { isOnlyForUnusedImages($0.file, in: read) }.map {
      Exclusion(
        file: $0.file.id, path: $0.file.path, documents: $0.documents, rule: .helperScript,
        replacement: machines.file.path)
    }
  }

  private static func isOnlyForUnusedImages(_ script: SourceFile, in read: ReadFiles) -> Bool {
    let directories = PathName.ancestorDirectories(from: PathName.directory(of: script.path) ?? ".")
    let builds = read.cache.withCompanions(of: nil) { companions in
      directories.prefix(3).flatMap { companions.files(inDirectory: $0, ending: ".pkr.hcl") }
    }.filter { $0.mentions(script.name) }
    guard !builds.isEmpty else { return false }

    let images = builds.flatMap(imageNames)
    return !read.readings.map(\.file).contains { file in
      guard file.id != script.id, !PathName.isPage(file.name), !file.name.hasSuffix(".pkr.hcl")
      else { return false }

      let isTerraform = file.name.hasSuffix(".tf") || file.name.hasSuffix(".tfvars")
      return file.mentions(script.name) || isTerraform && images.contains(where: file.mentions)
    }
  }

  /// Returns the names by which Terraform may refer to a build's image: those of its directory, its sources and its output.
  private static func imageNames(in build: SourceFile) -> [String] {
    let names = build.text(build.span).matches(
      of: /(?:"source\.[\w-]+\.|source "[\w-]+" "|_name *= *")([\w-]{3,})/)
    return [PathName.base(PathName.directory(of: build.path) ?? ".")].filter { $0.count > 2 }
      + names.map { String($0.1) }
  }
}

extension SourceFile {
  fileprivate func mentions(_ word: String) -> Bool {
    ByteSearch.firstIndex(of: word, in: bytes, from: 0) != nil
  }
}
