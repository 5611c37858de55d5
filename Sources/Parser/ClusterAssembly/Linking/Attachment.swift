package import ClusterModel
package import Syntax

/// The objects and clients in one file. They join clusters after the documents have been grouped, so
/// that they never change which files form a cluster.
package struct Attachment: Sendable {
  package let file: SourceFile
  /// Whether the user passed the file by name.
  package let isNamed: Bool
  /// Whether the file has documents too.
  package let hasDocuments: Bool
  /// The webhooks, KMS providers and the objects that qualify them.
  package let objects: ClusterObjects
  package let clients: [APIClient]

  package init(
    file: SourceFile, isNamed: Bool, hasDocuments: Bool, objects: ClusterObjects,
    clients: [APIClient]
  ) {
    (self.file, self.isNamed, self.hasDocuments) = (file, isNamed, hasDocuments)
    (self.objects, self.clients) = (objects, clients)
  }
}

extension [Attachment] {
  /// The objects of all files.
  var objects: ClusterObjects { reduce(into: ClusterObjects()) { $0.merge($1.objects) } }

  /// The files whose objects can affect a cluster, alone or with those of the others.
  package var withRelevantObjects: [Attachment] {
    let usable = filter { !$0.objects.isEmpty }
    let all = usable.objects
    return usable.filter { $0.objects.areRelevant(among: all) }
  }
}
