/// Stores a large value on the heap until it is changed, so that copying its owner retains one
/// reference instead of every field. For a value that is usually absent, use `Boxed`.
@propertyWrapper public struct CopyOnWrite<Value: Sendable>: Sendable {
  /// The value is changed only through a unique reference, so sharing the storage is safe.
  @usableFromInline final class Storage: @unchecked Sendable {
    @usableFromInline var value: Value

    @inlinable init(_ value: Value) { self.value = value }
  }

  @usableFromInline var storage: Storage

  @inlinable public init(wrappedValue: Value) { storage = Storage(wrappedValue) }

  /// The value, which is accessed in place.
  @inlinable public var wrappedValue: Value {
    @inline(__always) _read { yield storage.value }
    @inline(__always) _modify {
      if !isKnownUniquelyReferenced(&storage) { storage = Storage(storage.value) }
      yield &storage.value
    }
  }
}
