/// Sharded dictionary for values that are copied before each change, such as the law in force. Copy-on-write then
/// copies only one shard (*part*).
package struct ShardedDictionary<Key: Hashable & Sendable, Value: Hashable & Sendable>: Hashable, Sendable {
    /// With 100,000 elements, the size of a part is comparable to the number of parts.
    private static var partCount: Int { 512 }

    private var parts: [[Key: Value]] = Array(repeating: [:], count: Self.partCount)
    package private(set) var count = 0

    package var isEmpty: Bool { count == 0 }

    /// The values, in no order.
    package var values: [Value] { parts.flatMap(\.values) }

    package subscript(key: Key) -> Value? {
        get { parts[Self.part(of: key)][key] }
        set {
            let part = Self.part(of: key)
            let before = parts[part].count
            parts[part][key] = newValue
            count += parts[part].count - before
        }
    }

    package subscript(key: Key, default fallback: @autoclosure () -> Value) -> Value {
        get { self[key] ?? fallback() }
        set { self[key] = newValue }
    }

    private static func part(of key: Key) -> Int {
        Int(UInt(bitPattern: key.hashValue) % UInt(partCount))
    }
}
