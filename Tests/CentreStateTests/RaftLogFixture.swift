@testable import Consensus
import Foundation
import Roles
import Simulation
import Storage

/// Raft log in its own folder, with an array of entries that states its expected content.
final class RaftLogFixture {
    static let owner = FileOwner(cluster: [UInt8](repeating: 7, count: 16), node: "centre")

    let folder: URL
    private(set) var log: RaftStore
    /// Expected content after each turn, beginning with the last synced one.
    private(set) var images: [SimulatedStore.Image]
    private let segmentBytes: Int
    private var token: UInt64 = 0

    var path: String { folder.appendingPathComponent("raft").path }

    init(segmentBytes: Int = RaftSegment.bytes) throws {
        self.segmentBytes = segmentBytes
        folder = FileManager.default.temporaryDirectory.appendingPathComponent("esep-raft-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        let path = folder.appendingPathComponent("raft").path
        try RaftStore.make(path, owner: Self.owner, stored: .founding(voters: [1]))
        log = try RaftStore(folder: path, owner: Self.owner, applied: 0, segmentBytes: segmentBytes)
        images = [SimulatedStore.Image(founding: [1])]
    }

    deinit {
        try? FileManager.default.removeItem(at: folder)
    }

    var image: SimulatedStore.Image { images[images.count - 1] }

    /// Writes one turn.
    func write(
        truncateFrom: LogIndex? = nil, _ payloads: [RaftEntry.Payload], term: Term = 1, compact: LogIndex? = nil,
        synced: Bool = true
    ) throws {
        token += 1
        var next = truncateFrom ?? image.last.next
        let entries = payloads.map { payload in
            defer { next = next.next }
            return RaftEntry(index: next, term: term, payload: payload)
        }
        var write = LogWrite(
            token: WriteToken(token), install: nil, truncateFrom: truncateFrom, entries: entries,
            hardState: HardState(term: term, vote: 1, last: next.previous), compact: nil)
        var image = image
        if let compact {
            var whole = image
            try whole.perform(.write(write, installed: nil))
            write.compact = whole.head(at: compact)
        }
        try image.perform(.write(write, installed: nil))
        try log.commit([write], seats: [], synced: synced)
        images = synced ? [image] : images + [image]
    }

    /// Reopens the log as a killed process left it.
    func reopen(applied: LogIndex? = nil) throws {
        log = try RaftStore(
            folder: path, owner: Self.owner, applied: applied ?? image.last, segmentBytes: segmentBytes)
    }

    /// Simulates a power loss. Of the unsynced part, `bytes` reached the disk. Older content of the file follows.
    func losePower(keeping bytes: Int, then rest: [UInt8]) throws {
        let written = log.written
        let file = try FileHandle(forWritingTo: URL(fileURLWithPath: written.file))
        let kept = min(written.synced + bytes, written.bytes)
        try file.truncate(atOffset: UInt64(kept))
        try file.seekToEnd()
        try file.write(contentsOf: rest)
        try file.close()
    }

    /// Returns true if the log equals its expected content after one of the turns since the last sync. The test
    /// continues from that turn.
    func isAsExpected() throws -> Bool {
        let stored = log.stored(applied: 0)
        guard let place = images.lastIndex(where: { $0.stored == stored }) else { return false }
        images = [images[place]]
        return try image.entries == log.entries(from: 1, through: image.last)
    }

    /// Inverts one bit of these bytes in their segment.
    func damage(_ bytes: [UInt8]) throws {
        for name in try FileManager.default.contentsOfDirectory(atPath: path) where name.hasSuffix(".log") {
            let url = URL(fileURLWithPath: path + "/" + name)
            var content = try Data(contentsOf: url)
            guard let range = content.range(of: Data(bytes)) else { continue }
            content[range.lowerBound] ^= 1
            try content.write(to: url)
            return
        }
        preconditionFailure("the bytes lie in no segment")
    }

    var segments: [String] {
        get throws {
            try FileManager.default.contentsOfDirectory(atPath: path).filter { $0.hasSuffix(".log") }.sorted()
        }
    }
}

extension SimulatedStore.Image {
    func head(at index: LogIndex) -> SnapshotHead {
        let stored = stored
        let membership = stored.memberships.last { $0.index <= index }?.membership ?? base.membership
        let term = entries.last { $0.index <= index }?.term ?? base.mark.term
        return SnapshotHead(mark: LogPosition(index: index, term: term), membership: membership)
    }
}
