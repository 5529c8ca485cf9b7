import Consensus
import Contract
import Foundation
package import NodeBase
import Storage
import Vault
import Wire

/// Writes one backup of a store and its search index, and reads it back.
package struct BackupWriter {
    /// File of which a part of the backup is made.
    private struct Source {
        let part: BackupPart
        let length: UInt64
        let read: (_ offset: UInt64, _ count: Int) throws(NodeError) -> [UInt8]

        /// - Parameter path: path of a file that nobody changes.
        init(_ part: BackupPart, reading path: String) throws(NodeError) {
            let file = try BackupFile(reading: path)
            self.part = part
            length = file.length
            read = { offset, count throws(NodeError) in try file.read(at: offset, count: count) }
        }

        /// Closes the held file as soon as all of it is read.
        init(_ part: BackupPart, holding file: PinnedDatabaseFile) {
            self.part = part
            length = file.length
            read = { offset, count throws(NodeError) in
                let piece = try NodeError.translated(file.read(at: offset, count: count))
                if offset + UInt64(count) == file.length { file.close() }
                return piece
            }
        }
    }

    /// Facts about the store.
    package struct Facts: Sendable {
        var owner: BackupOwner
        var configuration: NodeConfiguration
        /// Authors whose key trees the node has.
        var authors: [UInt32]
        /// Position of the store, and the moment that it shows in milliseconds since 1970.
        package var position: UInt64
        package var moment: UInt64
        /// Head of the Raft log at the position; nil at a territory.
        var log: SnapshotHead?
        var needs: BackupContent.Needs?
        /// Time of the last entry in a store that is behind its group.
        var behindSince: UInt64?
    }

    let folder: BackupFolder
    let sealing: PieceSealing
    let publicKey: [UInt8]
    /// Called between two pieces with the step, the done bytes and all bytes. An error that it throws ends the backup.
    let goesOn: (_ step: String, _ done: UInt64, _ total: UInt64) throws(NodeError) -> Void

    package init(
        folder: BackupFolder, sealing: PieceSealing, publicKey: [UInt8],
        goesOn: @escaping (_ step: String, _ done: UInt64, _ total: UInt64) throws(NodeError) -> Void = { _, _, _ in }
    ) {
        self.folder = folder
        self.sealing = sealing
        self.publicKey = publicKey
        self.goesOn = goesOn
    }

    /// Returns the head and the path of a backup that was read back. After an error nothing of it remains.
    ///
    /// - Parameters:
    ///   - path: path of the store, which nobody changes.
    ///   - index: path of the search index, if the backup should contain it.
    package func write(
        _ path: String, index: String? = nil, _ facts: Facts
    ) throws(NodeError) -> (head: BackupHead, path: String) {
        var sources = [try Source(.store, reading: path)]
        if let index { sources.append(try Source(.index, reading: index)) }
        return try write(sources, facts)
    }

    /// - Parameter index: search index, held before the store. So it has no entry that the store lacks.
    func write(
        _ store: PinnedDatabaseFile, index: PinnedDatabaseFile?, _ facts: Facts
    ) throws(NodeError) -> (head: BackupHead, path: String) {
        try write([Source(.store, holding: store)] + (index.map { [Source(.index, holding: $0)] } ?? []), facts)
    }

    private func write(_ sources: [Source], _ facts: Facts) throws(NodeError) -> (head: BackupHead, path: String) {
        let (number, partial) = try folder.begin(at: facts.moment)
        do throws(NodeError) {
            let key = SystemRandom.secret()
            var head = try head(number, facts, key: key)
            let pieces = try BackupFile(new: partial + "/pieces")
            var digest = RunningDigest()
            for source in sources { try write(source, partial, key, to: pieces, &digest, &head) }
            try pieces.sync()
            (head.newBytes, head.piecesDigest) = (pieces.length, digest.digest.hex)
            for source in sources { try readBack(source.part, partial, key, head) }
            try head.sign(sealing)
            try BackupFile.save(try BackupJSON.bytes(head), to: partial + "/head.json")
            return (head, try folder.finish(partial))
        } catch {
            // The next backup deletes remains that cannot be deleted now.
            try? FileManager.default.removeItem(atPath: partial)
            throw error
        }
    }

    private func head(_ number: UInt32, _ facts: Facts, key: Secret) throws(NodeError) -> BackupHead {
        let content = BackupContent(
            key: Hex.encode(key.bytes), configuration: facts.configuration, authors: facts.authors,
            log: facts.log.map { BackupContent.LogHead($0) }, needs: facts.needs, behindSince: facts.behindSince)
        let envelope = try BackupHead.seal(content, of: facts.owner, number: number, to: publicKey)
        return BackupHead(
            number: number, owner: facts.owner, position: facts.position, moment: facts.moment,
            program: Release.software, level: Release.level, bytes: 0, newBytes: 0, uses: [], tableDigest: "",
            piecesDigest: "", publicKey: Hex.encode(publicKey), envelopeKey: envelope.key, sealed: envelope.sealed)
    }

    /// Writes the table of a part, and the pieces that no earlier backup holds.
    private func write(
        _ source: Source, _ partial: String, _ key: Secret, to pieces: BackupFile, _ digest: inout RunningDigest,
        _ head: inout BackupHead
    ) throws(NodeError) {
        var earlier = try EarlierPieces(source.part, in: folder, publicKey: publicKey, sealing)
        let table = try BackupFile(new: source.part.table(in: partial))
        var tableDigest = RunningDigest()
        var uses = Set(head.uses)
        var held: [UInt8] = []
        for number in 0..<PieceRow.count(forBytes: source.length) {
            let start = number * UInt64(PieceRow.pieceBytes)
            try goesOn("writing", start, source.length)
            let piece = try source.read(start, PieceRow.rawLength(ofRow: number, storeBytes: source.length))
            let name = sealing.name(of: piece)
            var row = try earlier?.next(named: name)
            if row == nil {
                let stored = try PieceSealing.seal(piece, name, key: key, offset: pieces.length)
                row = PieceRow(
                    name: name, sum: PieceRow.sum(of: stored), source: head.number, length: UInt32(stored.count),
                    offset: pieces.length)
                digest.add(stored)
                try pieces.append(stored)
            }
            guard let row else { continue }
            if row.source != head.number { uses.insert(row.source) }
            held += row.encoded
            guard held.count >= 64 << 10 else { continue }
            tableDigest.add(held)
            try table.append(held)
            held = []
        }
        tableDigest.add(held)
        try table.append(held)
        try table.sync()
        head.uses = uses.sorted()
        head.note(source.part, bytes: source.length, tableDigest: tableDigest.digest.hex)
    }

    /// Reads the new files from the disk, decrypts every new piece, and compares it with its name. The pieces of
    /// earlier backups were compared when this one referred to them.
    private func readBack(
        _ part: BackupPart, _ partial: String, _ key: Secret, _ head: BackupHead
    ) throws(NodeError) {
        guard let (bytes, tableDigest) = head.content(of: part) else { return }
        var rows = try PieceRows(path: part.table(in: partial))
        let files = PieceFiles(folder, partial: (head.number, partial))
        var number: UInt64 = 0
        while let row = try rows.row() {
            let rawLength = PieceRow.rawLength(ofRow: number, storeBytes: bytes)
            number += 1
            guard row.source == head.number else { continue }
            try goesOn("reading back", row.offset, head.newBytes)
            guard sealing.open(try files.stored(row), row, key: key, rawLength: rawLength) != nil else {
                throw .notReadBack(partial)
            }
        }
        guard rows.digest.digest.hex == tableDigest, number == PieceRow.count(forBytes: bytes) else {
            throw .notReadBack(partial)
        }
    }
}

extension NodeError {
    static func notReadBack(_ path: String) -> NodeError {
        NodeError(
            .damaged, "\(path) returns other bytes than were written, so this backup does not count.",
            remedy: "Check the disk, or give a folder on another one.")
    }
}
