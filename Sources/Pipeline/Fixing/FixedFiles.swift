package import CheckPipeline
package import InputLoading
internal import Syntax
internal import SystemCalls

/// Writes fixed files, and decides which files must not be written.
package enum FixedFiles {
  /// The static pod directories. The kubelet immediately runs whatever it finds there.
  private static let staticPodDirectory = "/etc/kubernetes/manifests/"
  private static let liveDirectoryName = "pod-manifests"

  /// Returns the reason why a file must not be changed, or `nil` if it may be.
  package static func refusal(of path: String, from source: InputList.Source) -> String? {
    if case .cluster = source {
      return "haplan never modifies a running cluster; edit the cluster's source files"
    }
    if let reason = collectionRefusal(of: source) { return reason }
    let real = System.realPath(path) ?? path
    if isStaticPodPath(real) {
      return "the kubelet watches this directory and would apply the change immediately; "
        + "use --diff instead"
    }
    return System.reasonNotToWrite(real).map { "the file \($0)" } ?? encodingRefusal(of: real)
  }

  /// Returns a function that gives the reason why a path must not be written, and caches its results.
  /// Standard input is always allowed, because its fixed text goes to standard output.
  package static func refusal(for list: InputList, standardInput: String?) -> (String) -> String? {
    let sources = list.sources
    var cache: [String: String?] = [:]
    return { path in
      if path == standardInput { return nil }
      let reason = cache[path] ?? refusal(of: path, from: sources[path])
      // `.some` caches a `nil` reason too, instead of removing the key.
      cache[path] = .some(reason)
      return reason
    }
  }

  /// Returns a reason if an input came from a command or a host, so that not even a patch applies.
  package static func collectionRefusal(of source: InputList.Source) -> String? {
    switch source {
    case .command, .host: "haplan never modifies collected input; edit its source"
    case .local, .cluster: nil
    }
  }

  /// Returns a reason if the file was converted when it was read, so that edits do not match its bytes.
  package static func encodingRefusal(of path: String) -> String? {
    guard System.kind(of: path) == .file,
      let bytes = try? System.read(path, limit: SyntaxLimits.fileBytes)
    else { return nil }

    return TextEncoding.hasByteOrderMark(bytes) ? "the file is not UTF-8; convert it first" : nil
  }

  /// Returns whether a file is in a static pod directory. The path must be absolute, with symlinks
  /// resolved.
  package static func isStaticPodPath(_ path: String) -> Bool {
    path.hasPrefix(staticPodDirectory)
      || path.split(separator: "/").dropLast().contains { $0 == liveDirectoryName }
  }

  /// Writes the changed files other than standard input, and removes leftover temporary files next
  /// to the inputs. Returns the files that could not be written, with the reason.
  package static func write(
    _ changes: [FixResult.Change], of list: InputList, except standardInputName: String?
  ) -> [(path: String, reason: String)] {
    for directory in Set(list.files.map { PathName.directory(of: $0.path) ?? "." }) {
      System.Temporary.removeLeftovers(in: directory)
    }
    var failures: [(path: String, reason: String)] = []
    for change in changes where change.path != standardInputName {
      do throws(System.Failure) {
        try System.rewriteFile(change.path, from: change.before, to: change.after)
      } catch {
        failures.append((change.path, error.message))
      }
    }
    return failures
  }

  /// Reads the inputs as they are after writing. The files in `failures` are read from disk again.
  package static func reading(
    _ list: InputList, options: Options, after result: FixResult,
    failures: [(path: String, reason: String)]
  ) -> Reading {
    var texts = result.texts
    for failure in failures {
      texts[failure.path] = try? System.read(failure.path, limit: SyntaxLimits.fileBytes)
    }
    return Reading.read(list.with(texts), options: options, texts: texts)
  }
}
