package import Reports

extension TableReporter {
  /// Returns one row per cluster, ranked with the profiles that `check` would apply.
  package static func summary(
    of report: TableReport, _ reading: Reading, options: Options
  ) -> FleetSummary {
    FleetSummary(report, profile: RuleSettings(options, reading).profile(of:))
  }
}
