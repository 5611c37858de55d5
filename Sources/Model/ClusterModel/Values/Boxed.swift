/// Stores an optional value on the heap. A large value that is usually `nil` would otherwise make
/// its owner large, and slow to copy.
@propertyWrapper public struct Boxed<Value: Sendable>: Sendable {
  /// An immutable box, which copies of the owner share.
  @usableFromInline final class Box: Sendable {
    @usableFromInline let value: Value

    @inlinable init(_ value: Value) { self.value = value }
  }

  @usableFromInline var box: Box?

  @inlinable public init(wrappedValue: Value?) { box = wrappedValue.map(Box.init) }

  @inlinable public var wrappedValue: Value? {
    get { box?.value }
    set { box = newValue.map(Box.init) }
  }
}
