import CSQLite

/// Condition that makes the reads of a task fail, because their result is no longer needed. It never affects the
/// connection that writes.
package struct ReadInterruption: Sendable {
    @TaskLocal package static var current: ReadInterruption?

    private let isDue: @Sendable () -> Bool
    /// SQLite instructions between two tests of the condition.
    private static let instructions: Int32 = 10_000

    package init(isDue: @escaping @Sendable () -> Bool) { self.isDue = isDue }

    /// Runs `body` to its end. Use this for reads that fill a shared cache.
    package static func suspended<Result>(_ body: () throws -> Result) rethrows -> Result {
        try $current.withValue(nil, operation: body)
    }

    /// Runs queries under the task's condition. `body` must not commit: an interrupted commit keeps its snapshot.
    static func watching<Result>(_ connection: Connection, _ body: (Connection) throws -> Result) throws -> Result {
        guard let current else { return try body(connection) }
        if current.isDue() {
            throw StorageError(sqlite: SQLITE_INTERRUPT, message: "interrupted", file: connection.file)
        }
        sqlite3_progress_handler(
            connection.handle, instructions, { _ in ReadInterruption.current?.isDue() == true ? 1 : 0 }, nil)
        defer { sqlite3_progress_handler(connection.handle, 0, nil, nil) }
        return try body(connection)
    }
}
