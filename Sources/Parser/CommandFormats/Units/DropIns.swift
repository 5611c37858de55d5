internal import FormatSupport
internal import Syntax

extension FormatInput {
  /// The `NAME.service.d/*.conf` files in systemd's search path, sorted by name. If two have the
  /// same name, the first takes precedence.
  var dropIns: [SourceFile] {
    UnitPath(file.path).places.flatMap { companionsInDirectory("\($0).d", ".conf") }
      .uniqued(by: \.name).sorted { ByteSearch.isOrdered($0.name, $1.name) }
  }
}
