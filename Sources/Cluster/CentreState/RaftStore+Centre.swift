package import Consensus
package import Storage

extension RaftStore {
    /// - Parameters:
    ///   - path: folder of the log.
    ///   - founding: initial state for a new log; ignored if a log exists.
    ///   - store: open store of the same node.
    ///   - segmentBytes: size from which on a turn begins the next segment.
    package convenience init(
        path: String, owner: FileOwner, founding: StoredState, beside store: CentreStore,
        segmentBytes: Int = RaftSegment.bytes
    ) throws(StorageError) {
        try self.init(
            path: path, owner: owner, founding: founding, store: store.file, use: .voting, segmentBytes: segmentBytes)
    }

    /// Opens a log read-only beside a store that is read-only, too.
    package convenience init(readOnlyAt path: String, owner: FileOwner, beside store: CentreStore) throws(StorageError)
    {
        try self.init(folder: path, owner: owner, applied: try store.applied(), use: .readOnly)
    }

    /// - Parameter store: file of the same node's store. If the store is new, the log begins.
    convenience init(
        path: String, owner: FileOwner, founding: StoredState, store: DatabaseFile, use: Use,
        segmentBytes: Int = RaftSegment.bytes
    ) throws(StorageError) {
        try RaftLogBootstrap.begin(at: path, owner: owner, founding: founding, store: store)
        let applied = try store.read { try CentreStore.applied($0) }
        try self.init(folder: path, owner: owner, applied: applied, use: use, segmentBytes: segmentBytes)
    }
}
