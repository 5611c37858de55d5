internal import ClusterStateFormats
internal import Syntax
internal import SystemCalls

extension InputGatherer {
  /// Runs the commands and the `--ssh` script, and adds their output.
  mutating func collect(_ collectors: Collectors) {
    let left = live.deadline.map { max(1, ($0 - System.milliseconds + 999) / 1000) }
    let seconds = min(live.seconds, left ?? .max)
    var hosts: [ForeignHosts.Host] = []
    for output in CommandOutput.run(collectors.commands, seconds: seconds) {
      list.sources[output.path] = .command
      switch output.text {
      case .failure(let failure): list.unreadable.append((output.path, failure.message))
      case .success(let bytes) where bytes.allSatisfy { $0 <= 0x20 }:
        list.notices.append("\(output.path) printed nothing")
      case .success(let bytes):
        let reports = HostReport.all(in: bytes)
        if reports.isEmpty {
          addFile(output.path, .named, InputText(bytes: bytes), freshness: .queried)
        } else if reports.count > SSHHost.maxCount {
          list.unreadable.append((output.path, "has more than \(SSHHost.maxCount) hosts"))
        } else {
          hosts += reports.map { (SSHHost($0.inventoryName ?? $0.hostName)?.name ?? "unnamed", $0) }
        }
      }
    }
    let reports = SSHHost.read(
      collectors.hosts, seconds: seconds, on: live.host, progress: collectors.progress)
    for (host, result) in zip(collectors.hosts, reports) {
      list.sources[host.name + ":"] = .host(host.name)
      switch result {
      case .failure(let failure): list.unreadable.append((host.name + ":", failure.message))
      case .success(let report): hosts.append((host.name, report))
      }
    }
    add(withoutAliases(hosts))
  }

  /// Keeps one report of each machine, preferably that under its own host name.
  private mutating func withoutAliases(_ hosts: [ForeignHosts.Host]) -> [ForeignHosts.Host] {
    hosts.filter { host in
      let twins = hosts.filter {
        $0.report.fault == nil && $0.report.isFromSameMachine(as: host.report)
      }
      guard host.report.fault == nil,
        let kept = twins.first(where: { $0.name == $0.report.hostName }) ?? twins.first,
        kept.name != host.name
      else { return true }
      list.notices.append("\(host.name) is the same machine as \(kept.name), so it counts once")
      return false
    }
  }

  private mutating func add(_ hosts: [ForeignHosts.Host]) {
    lazy var words = Set(
      found.flatMap { $0.bytes.split { !($0.isLetter || $0.isDigit || "-_.".utf8.contains($0)) } })
    let foreign = ForeignHosts.find(among: hosts) { words.contains(Array($0.utf8)[...]) }
    for (name, report) in hosts { add(report, from: name, fault: report.fault ?? foreign[name]) }
  }

  /// Adds a host's files as if a copy of its file system had been scanned.
  private mutating func add(_ report: HostReport, from name: String, fault: String?) {
    let host = InputList.Host(name: name, hostName: report.hostName, state: report.state)
    list.sources[host.root] = .host(name)
    let isRepeated = list.hosts.contains { $0.name == name }
    if let fault = fault ?? (isRepeated ? "was collected twice" : nil) {
      return list.unreadable.append((host.root, fault))
    }
    list.hosts.append(host)
    if let url = report.silentEndpoint {
      list.notices.append(
        "could not query etcd at \(url) from \(name): the member is down, or no etcdctl or curl works there"
      )
    }
    for (directory, files) in Dictionary(
      grouping: report.files, by: { PathName.directory(of: $0.path) })
    {
      let names = files.map { PathName.base($0.path) }
      let backups = BackupDetector(
        directory: directory ?? "/", names: names, kinds: names.map { _ in .file })
      for (name, file) in zip(names, files) {
        let path = host.root + file.path
        list.sources[path] = .host(host.name)
        addFile(
          path, .scanned(directory: host.root), InputText(bytes: file.bytes),
          copy: backups.marker(for: name, at: path, isDirectory: false, inherited: nil),
          freshness: .queried)
      }
    }
  }
}
