internal import Syntax

/// Detects source code and related files. A scan takes no facts from them, even if their string literals contain
/// config. Shell scripts are read, because they install control planes.
package enum SourceCodeDetector {
  /// The file extensions of source code, build artifacts and binary data.
  private static let fileExtensions = Set(
    """
    go swift py pyi pyx rb rs c h cc cpp cxx hpp hh m mm java kt kts scala groovy gradle cs fs vb js \
    jsx mjs cjs ts tsx vue svelte php pl pm t lua r jl ex exs erl hrl hs elm clj cljs ml mli nim zig \
    d dart pas tcl el lisp scm rkt sol asm s f90 ps1 psm1 psd1 bat cmd vbs awk sed vim jsonnet \
    libsonnet cue k nix dhall star bzl rego cmake mk proto thrift graphql sql css scss sass less html \
    htm xhtml xml xsd xsl svg drawio ipynb tex po pot csv tsv lock sum mod map snap diff patch log \
    png jpg jpeg gif ico webp bmp pdf woff woff2 ttf otf eot mp3 mp4 mov webm wasm so a o class jar \
    pp mts cts pyw fsx fsi bicep robot njk twig liquid ftl astro hcl coffee \
    feature txtar gleam raku rakumod cr fish nu v vala odin pony purs idr agda lean roc fnl hx \
    pyc exe dll dylib db sqlite pem crt cer key csr pub sig asc
    """.fields(at: " "))

  /// File names that identify a file without an extension.
  private static let extensionlessNames: Set<Substring> = [
    "Makefile", "GNUmakefile", "makefile", "Dockerfile", "Containerfile", "Jenkinsfile",
    "Vagrantfile",
    "Rakefile", "Gemfile", "Tiltfile", "Earthfile", "Justfile", "justfile", "BUILD", "WORKSPACE",
    "LICENSE", "NOTICE", "CODEOWNERS", "CMakeLists",
  ]

  /// Returns whether a file name identifies source code or a related file.
  package static func isName(_ name: String) -> Bool {
    let parts = name.fields(at: ".", keepsEmpty: true)
    return extensionlessNames.contains(parts[0])
      || parts.count > 1 && fileExtensions.contains(Substring(parts[parts.count - 1].inLowercase))
  }

  /// The extensions and names of the files of task runners and configuration languages.
  private static let deploymentLanguages = Set(
    "makefile gnumakefile justfile mk just nix pp jsonnet libsonnet cue dhall hcl bicep ps1".fields(
      at: " "))
  /// The extensions of the general-purpose languages in which Pulumi, CDK and Chef projects are written.
  private static let projectLanguages = Set("ts js mjs py go cs java rb".fields(at: " "))
  private static let projectFiles: Set = [
    "Pulumi.yaml", "Pulumi.yml", "cdk.json", "cdktf.json", "metadata.rb",
  ]
  private static let projectDirectories: Set = [
    "pulumi", "cdk", "cdktf", "chef", "cookbooks", "infra", "infrastructure", "deploy", "provision",
  ]

  /// Returns whether a directory is the top of such a project. Reading the code of every application would slow a scan down.
  static func isProject(_ directory: String, names: [String]) -> Bool {
    projectDirectories.contains(PathName.base(directory))
      || names.contains(where: projectFiles.contains)
  }

  /// Returns whether source code may set up machines. `isInProject` is set below a directory that `isProject`.
  static func mayDeploy(_ name: String, isInProject: Bool) -> Bool {
    let language = name.inLowercase.fields(at: ".").last ?? ""
    return deploymentLanguages.contains(language)
      || isInProject && projectLanguages.contains(language)
  }

  /// Returns whether a file that a scan has kept is a program, which no format can read.
  package static func isProgram(_ name: String) -> Bool {
    name == "Vagrantfile" || isName(name) && mayDeploy(name, isInProject: true)
  }

  /// The file extensions of config, documentation and shell scripts.
  private static let textExtensions: Set<String> = [
    "yaml", "yml", "json", "cfg", "conf", "ini", "env", "service", "tf", "sh", "bash", "txt",
    "text",
    "org", "log", "md", "markdown", "mdx", "rst", "adoc", "asciidoc", "wiki", "textile",
  ]
  /// The openings of multiline string literals.
  private static let multilineStringOpeners: [StaticString] = [
    "= '''\n", "(\"\"\"\n", "= \"\"\"\n", "= `\n", "(`\n",
  ]

  /// Returns whether a file is source code: it has the shebang of an interpreter other than a
  /// shell, a code generator's notice, or a multiline string literal.
  package static func isSourceCode(_ name: String, _ bytes: [UInt8]) -> Bool {
    if bytes.starts(with: "#!".utf8) { return isScript(bytes) }
    let fileExtension = name.fields(at: ".").dropFirst().last?.inLowercase
    guard let fileExtension, !textExtensions.contains(fileExtension) else { return false }
    return isGeneratedCode(bytes) && fileExtension != "tfvars"
      || multilineStringOpeners.contains { ByteSearch.contains($0, in: bytes) }
  }

  /// Returns whether the first 2 KiB have a code generator's notice. Config is often generated too, so
  /// the file must also start with a docstring or a comment in the syntax of a programming language.
  private static func isGeneratedCode(_ bytes: [UInt8]) -> Bool {
    let head = Array(bytes.prefix(2048))
    let notices: [StaticString] = ["DO NOT EDIT", "@generated", "auto-generated", "utogenerated"]
    return ["\"\"\"", "//", "/*", "-- ", "(*"].contains { head.starts(with: $0.utf8) }
      && notices.contains { ByteSearch.contains($0, in: head) }
  }

  private static func isScript(_ bytes: [UInt8]) -> Bool {
    let line = String(
      decoding: bytes.prefix(200).prefix { $0 != 0x0A && $0 != 0x0D }, as: UTF8.self)
    let words = line.dropFirst(2).fields(at: " ")
    let programs = words.lazy.map { PathName.base(String($0)) }
      .filter { $0 != "env" && !$0.hasPrefix("-") && !$0.hasSubstring("=") }
    return programs.first.map { !$0.hasSuffix("sh") && $0 != "busybox" } ?? false
  }
}
