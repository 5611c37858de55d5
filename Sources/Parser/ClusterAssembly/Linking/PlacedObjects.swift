package import ClusterModel
package import Syntax

/// The clusters that the webhooks and other objects of a run belong to.
package struct PlacedObjects {
  /// The files whose objects joined a cluster.
  package private(set) var files: Set<FileID> = []
  /// The files whose objects exceed a limit.
  package private(set) var problems: [FileID: InputProblem] = [:]
  /// The model of the webhooks that belong to no cluster, because their findings need none.
  package private(set) var unplaced: [Cluster] = []
  package private(set) var notices: [Notice] = []
  /// The outcome for each placed file that has no documents.
  private(set) var dispositions: [FileID: Disposition] = [:]
  /// By the anchor of a cluster: its objects, and their files that have no documents.
  private var additions: [Span: (objects: ClusterObjects, files: [FileID])] = [:]

  private typealias Source = (attachment: Attachment, rule: AssemblyRule)

  init() {}

  /// Places the objects of `attachments`, which must all be relevant.
  init(
    _ attachments: [Attachment], by placement: ObjectPlacement,
    file: @escaping @Sendable (FileID) -> SourceFile?
  ) {
    var placed: [Span: [Source]] = [:]
    var others: [Attachment] = []
    for attachment in attachments {
      let path = attachment.file.path
      let (clusters, rule) = placement.candidates(for: attachment.file.id, path: path)
      if clusters.count == 1 || rule == .declared && !clusters.isEmpty {
        for cluster in clusters { placed[cluster.anchor, default: []].append((attachment, rule)) }
        continue
      }
      others.append(attachment)
      if clusters.count > 1, attachment.objects.areRelevant(among: ClusterObjects()) {
        // The webhooks are still checked, without a cluster.
        notices.append(Notices.line(forTie: path, among: clusters.count, rule: rule).asDetail())
      }
    }
    keepWebhooks(of: others, file: file)
    for (anchor, sources) in placed.sorted(by: { $0.key < $1.key }) { add(sources, to: anchor) }
  }

  /// Returns the documents with their objects, or `nil` if none of them has any.
  package func adding(to documents: [Document]) -> [Document]? {
    var (result, seen) = (documents, Set<Span>())
    for (index, document) in documents.enumerated() {
      let anchor = document.part.anchor
      guard let added = additions[anchor], seen.insert(anchor).inserted else { continue }
      result[index] = document.adding(added.objects, from: added.files)
    }
    return seen.isEmpty ? nil : result
  }

  private mutating func add(_ sources: [Source], to anchor: Span) {
    let objects = sources.map(\.attachment).objects
    if let problem = objects.webhookLimitProblem, let first = sources.first {
      return problems[first.attachment.file.id] = problem
    }
    var others: [FileID] = []
    for (attachment, rule) in sources where attachment.objects.areRelevant(among: objects) {
      let file = attachment.file
      files.insert(file.id)
      guard !attachment.hasDocuments else { continue }
      others.append(file.id)
      dispositions[file.id] = Disposition(.member, rule)
      if rule.isGuess, !attachment.isNamed, attachment.objects.areRelevant(among: ClusterObjects())
      {
        notices.append(
          Notice("assumed that the cluster includes \(file.path): \(rule.reason)", rules: [rule]))
      }
    }
    additions[anchor] = (objects, others)
  }

  private mutating func keepWebhooks(
    of attachments: [Attachment], file: @escaping @Sendable (FileID) -> SourceFile?
  ) {
    let objects = attachments.objects
    guard let span = objects.webhooks.first?.name.span, let path = file(span.file)?.path else {
      return
    }
    if let problem = objects.webhookLimitProblem {
      return notices.append(Notice("skipped the webhooks in \(path): \(problem.message)"))
    }
    let others = attachments.map(\.file.id).filter { $0 != span.file }
    let document = Document(forObjectsAt: span, path: path).adding(objects, from: others)
    let assembly = Assembly([document], options: Assembly.Options(), file: file)
    unplaced = (assembly.clusters + assembly.incompleteClusters).filter {
      !$0.stated.webhooks.isEmpty
    }
  }
}

extension Document {
  /// Creates a document that only carries objects, so that they can be checked without a control plane.
  package init(forObjectsAt span: Span, path: String) {
    self.init(ClusterFragment(format: .nodeDump, anchor: span, isWhole: false), path: path)
  }

  /// Returns the document with further objects. `files` are their sources that have no documents.
  fileprivate func adding(_ objects: ClusterObjects, from files: [FileID]) -> Document {
    changed { part in
      part.stated.objects.merge(objects)
      part.includedFiles += files
    }
  }
}
