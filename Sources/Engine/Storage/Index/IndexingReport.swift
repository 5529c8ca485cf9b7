package import Records

/// Count of the stored rows that the index still lacks. After a restore, adding them can take hours.
package struct IndexingReport {
    /// Receives the number of rows that are left.
    package typealias Note = (EntryIndex) -> Void

    private let index: NodeIndex
    private let note: Note
    private var left: EntryIndex
    /// Number in the last note.
    private var noted: EntryIndex

    /// - Parameter note: called after every `notedRows`. If the index lacks fewer rows, it is not called.
    package init(of rows: EntryIndex, in index: NodeIndex, _ note: @escaping Note) {
        self.index = index
        self.note = note
        left = rows
        noted = rows
        index.lacks = max(1, rows)
        if rows >= index.limits.notedRows { note(rows) }
    }

    /// Throws if the disk is full. The rows are in memory then, and more would fill it.
    package mutating func add(_ rows: EntryIndex) throws(StorageError) {
        if index.awaitsSpace { throw .full(file: index.file.path) }
        left -= min(rows, left)
        index.lacks = max(1, left)
        guard left > 0, left + index.limits.notedRows <= noted else { return }
        noted = left
        note(left)
    }

    /// Notes that the index has all rows, so that lookups are complete.
    package func end() { index.lacks = 0 }
}
