internal import ClusterModel
package import Syntax

/// Chooses the documents from which clusters are assembled, and records why the others are not used.
///
/// Backups and superseded documents yield only to files of the same cluster (see `Neighborhood`).
/// Examples, documentation and templates are a fallback for the whole scan: they are used only if
/// it finds no source of higher authority.
package struct SourceSelection {
  /// The documents to use, by file. A file that is ignored as a whole has no entry.
  package private(set) var documents: [FileID: [Document]] = [:]
  package private(set) var exclusions: [Exclusion] = []

  /// Selects among `files`. The files of each declared cluster are considered on their own.
  package init(_ files: [InputFile], declared: [DeclaredCluster] = []) {
    let paths = DeclaredPaths(declared)
    // The other files still yield to declared ones, or every example would become a cluster.
    select(files)
    guard !declared.isEmpty else { return }
    let provisioned = documents.values.joined().filter { !$0.provisioners.isEmpty }
    var scopes = [[InputFile]](repeating: [], count: declared.count)
    var owned: Set<FileID> = []
    for file in files {
      let owners = paths.clusters(containing: file.path)
      if owners.isEmpty { continue }
      owned.insert(file.id)
      documents[file.id] = nil
      if paths.lists(file.path) {
        documents[file.id] = file.documents + file.templateDocuments
      } else {
        for scope in owners { scopes[scope].append(file) }
      }
    }
    exclusions.removeAll { owned.contains($0.file) }
    for scope in scopes { select(scope) }
    for document in provisioned where documents[document.file]?.isEmpty == false {
      documents[document.file]?[0].provisioners = document.provisioners
    }
  }

  /// Selects among documents as a scan of `root` would, if it found no other files.
  init(scanning documents: [Document], in root: String) {
    let files = Dictionary(grouping: documents, by: \.file).sorted { $0.key < $1.key }.map {
      id, own in
      var file = InputFile(id: id, path: own[0].path, root: root)
      file.documents = own.map { $0.found(in: root) }
      return file
    }
    self.init(files)
  }

  /// The documents to use, in the order of their files.
  var kept: [Document] { documents.sorted { $0.key < $1.key }.flatMap(\.value) }

  private mutating func select(_ all: [InputFile]) {
    var files = Self.usingTemplatesIfAlone(all)
    for filter in [BackupFilter.exclusions, Self.documentation, Self.overriddenUnits] {
      let found = filter(files)
      if found.isEmpty { continue }
      let excluded = Set(found.map(\.file))
      files.removeAll { excluded.contains($0.id) }
      exclusions += found
    }
    var kept = Self.withoutPastState(files.flatMap(\.documents))
    for rule in SupersedingRules.all { kept = supersede(kept, by: rule) }
    let byFile = Dictionary(grouping: kept, by: \.file)
    // A finding about the placement is reported, and can be suppressed, in the Terraform file.
    let placing = Set(kept.flatMap(\.provisioners).filter(\.hasPlacement).map(\.document.file))
    for file in files
    where file.documents.isEmpty || byFile[file.id] != nil || placing.contains(file.id) {
      documents[file.id] = byFile[file.id] ?? []
    }
  }

  private mutating func supersede(
    _ documents: [Document], by rule: SupersedingRules.Rule
  ) -> [Document] {
    let found = rule(documents)
    guard !found.isEmpty else { return documents }
    let claims = Dictionary(found.flatMap(\.replacements).map { ($0, 1) }, uniquingKeysWith: +)
    var result = documents
    for item in found {
      let document = documents[item.document]
      let isProvisioner = item.rule == .terraformCount && document.part.provenance.limit != .sample
      var exclusion = Exclusion(
        document, item.rule, replacement: documents[item.replacements[0]].path)
      exclusion.keepsCount =
        isProvisioner && document.part.nodesStatedAt != nil
        && claims[item.replacements[0]] == 1
        && item.replacements.allSatisfy { documents[$0].namesNoNode }
      exclusions.append(exclusion)
      if item.rule == .marker {
        for index in item.replacements {
          result[index] = result[index].withEtcd(ofMarker: document)
        }
      }
      guard isProvisioner else { continue }

      let clusterCount = item.replacements.count { documents[$0].listsAllNodes }
      for index in item.replacements {
        result[index].provisioners.removeAll {
          $0.document.path == document.path && $0.document.file != document.file
        }
        result[index].provisioners.append(
          Provisioner(document: document, hasOneCluster: clusterCount < 2))
      }
    }
    let removed = Set(found.map(\.document))
    return result.indices.filter { !removed.contains($0) }.map { result[$0] }
  }

  /// Uses unrendered templates if no other file has any facts. Of several templates for the same
  /// component that name no machine, only the first is used.
  private static func usingTemplatesIfAlone(_ files: [InputFile]) -> [InputFile] {
    guard files.allSatisfy(\.documents.isEmpty) else { return files }
    let parts = files.flatMap(\.templateDocuments).map(\.part)
    var roles = Set(parts.filter { !$0.isWhole && $0.machineHint != nil }.flatMap(\.roles))
    return files.map { file in
      var file = file
      file.documents = file.templateDocuments.filter { document in
        let part = document.part
        defer { if !part.isWhole { roles.formUnion(part.roles) } }
        return part.isWhole || part.machineHint != nil || part.roles.isEmpty
          || !part.roles.isSubset(of: roles)
      }
      return file
    }
  }

  /// Ignores documentation if any other file describes a cluster.
  private static func documentation(in files: [InputFile]) -> [Exclusion] {
    let hasConfig = files.contains {
      $0.limit != .documentation && !$0.documents.allSatisfy(\.isMarker)
    }
    guard hasConfig else { return [] }
    return files.filter { $0.limit == .documentation }.map {
      Exclusion(file: $0.id, path: $0.path, documents: $0.documents, rule: .documentation)
    }
  }

  private static func overriddenUnits(in files: [InputFile]) -> [Exclusion] {
    files.filter { $0.overridingUnit != nil }.map {
      Exclusion(
        file: $0.id, path: $0.path, documents: $0.documents, rule: .unitOverride,
        replacement: $0.overridingUnit)
    }
  }

  /// Command output in a directory such as `incidents` does not show the cluster's current health,
  /// provided that other files describe the cluster.
  private static func withoutPastState(_ documents: [Document]) -> [Document] {
    func archive(of document: Document) -> String? {
      guard let root = document.root else { return nil }
      return PathName.ancestorDirectories(from: document.directory).prefix { $0 != root }
        .last { PathClassifier.isOutdatedDirectory(PathName.base($0)) }
    }
    lazy var current = Neighborhood(documents.filter { archive(of: $0) == nil })
    return documents.map { document in
      guard document.part.stated.outages != nil, let archive = archive(of: document),
        !current.related(to: [document], in: PathName.directory(of: archive) ?? ".").isEmpty
      else { return document }
      return document.changed { $0.stated.outages = nil }
    }
  }
}

extension Document {
  /// Gives a list of nodes in a shell variable the etcd topology of an install command that it replaces, such
  /// as `talosctl gen config`.
  fileprivate func withEtcd(ofMarker marker: Document) -> Document {
    guard isScriptList, !locatesEtcd, let management = marker.part.stated.management,
      marker.part.topology?.value == .stacked
    else { return self }

    return changed { part in
      part.topology = Located(.stacked, part.anchor)
      part.memberList = .onEachNode
      part.endpointPolicy = Located(.local, part.anchor)
      part.stated.management = management
    }
  }
}
