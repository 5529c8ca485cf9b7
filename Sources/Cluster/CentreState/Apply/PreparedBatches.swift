package import Consensus

/// Prepared proposals that are not applied yet, each with the bytes of its Raft entry.
///
/// A turn that fails for lack of disk space can leave a prepared proposal that never entered the log. Later another
/// entry can get the same index in the same term. A prepared proposal is therefore valid only for the same bytes. The
/// role limits the number of proposals under way, and so the size of this collection.
package struct PreparedBatches: Sendable {
    package typealias Held = (payload: [UInt8], batch: PreparedBatch)

    private var held: [LogPosition: Held] = [:]

    package init() {}

    /// Returns the prepared proposal, or nil if none was prepared from these bytes at this position. The comparison is
    /// cheap, because both arrays mostly share their storage.
    package func batch(_ mark: LogPosition, of payload: [UInt8]) -> PreparedBatch? {
        guard let held = held[mark], held.payload == payload else { return nil }
        return held.batch
    }

    package mutating func keep(_ batch: PreparedBatch, of payload: [UInt8], at mark: LogPosition) {
        held[mark] = (payload, batch)
    }

    /// Size of the stored payloads.
    package var bytes: Int { held.values.reduce(0) { $0 + $1.payload.count } }

    /// Removes and returns all proposals up to an index. They consist of thousands of small objects, so the caller
    /// frees them where that delays no turn.
    package mutating func release(through index: LogIndex) -> [LogPosition: Held] {
        let past = held.filter { $0.key.index <= index }
        for mark in past.keys { held[mark] = nil }
        return past
    }
}
