internal import ClusterModel
internal import Syntax

extension K3sLayers {
  /// Returns the server's snapshot settings; `nil` if it runs no etcd member.
  func backup(at anchor: Span) -> Backup? {
    guard isOn("disable-etcd") != true else { return nil }
    let (off, cron, remote) = ("etcd-disable-snapshots", "etcd-snapshot-schedule-cron", "etcd-s3")
    let setting = entry(off) ?? entry(cron) ?? entry(remote)
    var backup = Backup(at: setting?.key.span ?? anchor)
    backup.isDefault = setting == nil
    backup.isOff = isOn(off) == true
    backup.schedule = entry(cron)?.value.text ?? "0 */12 * * *"
    backup.interval = has(off) && isOn(off) == nil ? nil : CronSchedule.longestGap(backup.schedule)
    // `etcd-snapshot-dir` may be a network mount.
    let isLocal = !has("etcd-snapshot-dir") && (!has(remote) || isOn(remote) == false)
    if isOn(remote) == true {
      backup.storage = .elsewhere
    } else {
      backup.storage = isLocal ? .members : nil
    }
    return backup
  }
}
