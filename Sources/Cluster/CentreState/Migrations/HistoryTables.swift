import Records
import Storage

extension PastRows {
    /// Creates the history tables. The history begins at the applied index.
    func begin() throws {
        try connection.execute(Self.tables)
        try restart()
        try notePosition(of: .centre, hasNewAuthors: true, milliseconds: apply.latestMilliseconds)
    }
}
