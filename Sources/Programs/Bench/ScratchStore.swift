import Foundation
import Storage

/// SQLite file of a benchmark that belongs to no node. It syncs as the store of a node does.
enum ScratchStore {
    static func open(_ path: String, tables: [String] = []) throws(StorageError) -> DatabaseFile {
        let owner = FileOwner(cluster: [UInt8](repeating: 0, count: 16), node: "benchmark")
        return try DatabaseFile(
            path: path, schema: Schema(kind: "benchmark", steps: tables), owner: owner, durability: .durable)
    }

    static func remove(_ path: String) {
        for tail in ["", "-wal", "-shm"] { unlink(path + tail) }
    }
}
