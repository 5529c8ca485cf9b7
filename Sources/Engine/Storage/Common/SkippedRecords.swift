import Synchronization

/// Records that a list has omitted because they are damaged. The response names them.
///
/// Only the task of a list has a collector. In any other task damage stays an error, so that no decision rests on a
/// partial read.
package final class SkippedRecords: Sendable {
    @TaskLocal package static var current: SkippedRecords?

    /// Number of names that a response has. `...` stands for all others.
    private static let limit = 20
    private let collected = Mutex<[String]>([])

    package init() {}

    package var names: [String] { collected.withLock { $0 } }

    /// - Parameter name: is not evaluated beyond the limit, because finding a name can need a scan.
    package func add(_ name: @autoclosure () -> String) {
        guard names.count <= Self.limit else { return }
        let name = name()
        collected.withLock { if !$0.contains(name) { $0.append($0.count < Self.limit ? name : "...") } }
    }

    /// Reads one record. Returns nil if it is damaged and a list has noted it.
    package static func skipping<Value, Failure: Error>(
        _ name: @autoclosure () -> String, _ read: () throws(Failure) -> Value?
    ) throws(Failure) -> Value? {
        do throws(Failure) {
            return try read()
        } catch {
            guard let current, (error as? any DamageError)?.isDamage == true else { throw error }
            current.add(name())
            return nil
        }
    }
}

/// Error that can mean that stored bytes are not those that were written.
package protocol DamageError: Error {
    var isDamage: Bool { get }
}

extension StorageError: DamageError {
    package var isDamage: Bool { if case .damaged = self { true } else { false } }

    /// True if only the content of one row is damaged. Code that continues without such a row must not do so after a
    /// damaged page, which can hide any number of rows.
    package var isRowDamage: Bool { isDamage && !isPageDamage }
}
