/// Scalar types as Kubernetes' loader, `sigs.k8s.io/yaml`, resolves them: plain scalars follow YAML
/// 1.1 as in its copy of go-yaml v2 (`goyaml.v2/resolve.go`). JSON scalars have JSON's types.
extension DataNode {
  /// Whether this is a plain scalar without a string tag, so that its text determines its type.
  var isTyped: Bool {
    let target = target
    return target.kind == .scalar && target.style == .plain && !target.flags.contains(.stringTag)
  }

  /// Whether this is a missing value, `~`, `null` or an unresolved alias.
  public var isNull: Bool {
    guard isTyped else { return false }
    let target = target
    if target.flags.contains(.alias) || target.textLength == 0 { return true }
    return target.textLength <= 4 && PlainScalar.isNull(text)
  }

  /// Returns the value of an unquoted `true`, `yes`, `on`, `y` or their opposites, in lower, upper
  /// or title case.
  public func bool() -> Bool? {
    guard isTyped, target.textLength <= 5, withText(PlainScalar.mayBeBool) else { return nil }
    return PlainScalar.bool(text)
  }

  /// Returns the value of an unquoted integer that fits in `Int`. Binary, octal, hexadecimal and
  /// `_` separators are accepted.
  public func int() -> Int? {
    guard isTyped, target.textLength <= 80, withText(PlainScalar.mayBeInt) else { return nil }
    return PlainScalar.int(text)
  }

  /// Whether the loader sees a string: quoted, a block, or plain and of no other type.
  public var isString: Bool {
    guard kind == .scalar else { return false }
    guard isTyped else { return true }
    let isNumber =
      withText(PlainScalar.mayBeInt) && PlainScalar.int(text) != nil
      || withText(PlainScalar.mayBeFloat) && PlainScalar.isFloat(text)
    return !isNull && bool() == nil && !isNumber
  }
}
