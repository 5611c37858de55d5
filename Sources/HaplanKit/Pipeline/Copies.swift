internal import ClusterFormats
internal import ClusterModel
internal import Folding
internal import Syntax

/// What a walk leaves out because its name says that it is a copy or a sample. A cluster of another name and of
/// other machines than what is in use is neither, whatever its file or folder is called.
struct Copies {
  private var names: Set<String> = []
  private var hosts: Set<String> = []
  /// What tells the machines that parts run on.
  private var machines: Set<String> = []

  /// Leaves them out, and says which of them describe a control plane. `tests` are folders that were not read.
  static func drop(from readings: inout [FileReading], besides tests: [String]) -> [String] {
    markVariants(in: &readings)
    func isInUse(_ reading: FileReading) -> Bool { reading.copy == nil && !reading.isSample }
    let isTold = readings.contains { isInUse($0) && !$0.isPage && tellsMachines($0) }
    var leftOut = tests
    guard readings.contains(where: { !isInUse($0) }) else { return remarks(leftOut) }
    let known = Copies(readings.lazy.filter { isInUse($0) && !$0.isPage }.flatMap(\.documents))
    // The files of one machine are what their folder is.
    let groups = Dictionary(grouping: readings.filter { !isInUse($0) }) { reading in
      let isWhole = reading.documents.contains(where: \.part.isWhole)
      return isWhole ? reading.file.path : reading.copy?.path ?? reading.file.path
    }
    let others = groups.values.filter { group in
      let documents = group.flatMap(\.documents)
      // A spec is written for nobody but haplan; a guide's machines may be somebody's.
      let folder = PathName.base(group[0].copy?.path ?? "")
      let isGuide = CopyName.isGuide(folder)
      let areMachines = documents.contains { !$0.part.nodes.isEmpty }
      let isSample =
        group[0].isSample || isGuide && !(areMachines && Copies(documents).hasAddress)
      // Nobody switches a machine's file off for another cluster.
      let isOff =
        group[0].copy?.isOff == true && !documents.contains(where: \.part.isWhole)
        && Copies(documents).machines.count < 2
      return !isOff
        && !(isTold && group[0].copy?.isStored == true && CopyName.isPutAway(folder))
        && (!isSample || documents.contains { $0.part.format == .haplan })
        && (known.isOther(documents) || group[0].copy?.isEarlier == true && known.lacks(documents))
    }
    let kept = Set(others.joined().map(\.file.id))
    readings.removeAll { reading in
      let isLink = reading.copy?.isLink ?? false
      guard !isInUse(reading), isTold || reading.copy.map({ !$0.isOff }) ?? false,
        isLink ? reading.documents.allSatisfy(\.part.isWhole) : !kept.contains(reading.file.id)
      else { return false }
      if !isLink, !reading.isPage, tellsMachines(reading) {
        leftOut.append(reading.copy?.path ?? reading.file.path)
      }
      return true
    }
    let samples = readings.lazy.filter(tellsMachines).filter { reading in
      guard let root = reading.origin.root else { return false }
      let steps = reading.file.path.dropFirst(root == "." ? 0 : root.count).split(separator: "/")
      return steps.dropLast().contains { CopyName.isGuide(String($0)) }
    }
    let remark = samples.first.map {
      "\($0.file.path) looks like an example, but is the only control-plane config found"
    }
    return remarks(leftOut) + (isTold ? [] : [remark].compactMap(\.self))
  }

  /// Marks what lists machines and is called after a file beside it that does, too: of the same machines it is an
  /// earlier or a planned state.
  private static func markVariants(in readings: inout [FileReading]) {
    let lists = readings.indices.filter { index in
      readings[index].origin.root != nil && readings[index].copy == nil
        && readings[index].documents.contains { document in
          let part = document.part
          // Objects that name each other are one cluster's, and machines that are only counted anybody's.
          return part.isWhole && part.identities.isEmpty && part.refersTo.isEmpty
            && (part.nodes.contains { !$0.isCounted } || part.name != nil && !part.nodes.isEmpty)
        }
    }
    let names = Dictionary(grouping: lists) { PathName.folder(of: readings[$0].file.path) }
      .mapValues { Set($0.map { readings[$0].file.name }) }
    for index in lists {
      let file = readings[index].file
      guard CopyName.isVariant(file.name, among: names[PathName.folder(of: file.path)] ?? [])
      else { continue }
      readings[index].copy = InputList.Copy(path: file.path)
    }
  }

  private static func remarks(_ paths: [String]) -> [String] {
    let paths = Set(paths).sorted(by: ByteSearch.isOrdered)
    guard !paths.isEmpty else { return [] }
    let more = paths.count > 3 ? " and \(paths.count - 3) more" : ""
    return [
      "ignored \(paths.prefix(3).joined(separator: ", "))\(more) as backups, examples or test data; "
        + "pass a path explicitly to check it"
    ]
  }

  /// Whether a file says more of a control plane than what stands in front of it or is set in it.
  static func tellsMachines(_ reading: FileReading) -> Bool {
    reading.documents.contains { document in
      let part = document.part
      return part.isWhole || !part.nodes.isEmpty
        || part.flagSets.contains { [.apiServer, .etcd].contains($0.component) }
    }
  }

  /// What clusters are called of which nobody said it.
  private static let common: Set<String> = ["kubernetes", "cluster.local"]

  private init(_ documents: some Sequence<Document>) {
    for document in documents {
      if let name = document.part.name?.value, !Self.common.contains(name) { names.insert(name) }
      hosts.formUnion(document.hosts)
      if let machine = document.part.machineHint { machines.insert(machine.value) }
    }
  }

  /// Whether documents describe a cluster of their own.
  private func isOther(_ documents: [Document]) -> Bool {
    let own = Copies(documents)
    guard !own.names.isEmpty || !own.hosts.isEmpty,
      names.isDisjoint(with: own.names)
    else { return false }
    // Machines that are only counted are called alike in all clusters.
    let mayCompareNames = addresses.isEmpty || own.addresses.isEmpty
    let areNamed = !names.isEmpty && !own.names.isEmpty
    return mayCompareNames
      ? areNamed || hosts.isDisjoint(with: own.hosts) : addresses.isDisjoint(with: own.addresses)
  }

  /// Whether documents run on machines of which nothing else is there.
  private func lacks(_ documents: [Document]) -> Bool {
    let own = Copies(documents).machines
    return !own.isEmpty && own.isDisjoint(with: machines)
  }

  private var addresses: Set<String> { hosts.filter { IPAddress.parse($0) != nil } }

  /// Whether one of them is not kept for documentation.
  private var hasAddress: Bool {
    hosts.contains { IPAddress.parse($0).map { !$0.isDocumentation } ?? false }
  }
}
