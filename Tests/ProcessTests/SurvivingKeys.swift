import Foundation
import Records
import Storage
import TestSupport
import Vault
import Wire

@testable import Node
@testable import NodeBase

/// Secrets in the keyrings of stopped nodes. Each is tried on a sealed block in every way in which a
/// key can follow from it: as a leaf key, and as a node of a key tree at every depth.
struct SurvivingKeys {
    private var secrets: Set<Secret> = []

    init(of seats: [Seat]) throws {
        for seat in seats {
            let files = try OpenedFiles.open(OpenOptions(directory: seat.directory), isReadOnly: true)
            let copy = try files.keyring.copy { _ in true }
            secrets.formUnion(copy.nodes.map(\.key))
            secrets.formUnion(copy.secrets.compactMap { Secret($0.bytes) })
            try files.keyring.close()
        }
    }

    var count: Int { secrets.count }

    /// Returns the number of sealed blocks of the record in the centre's archive, and of those that a secret opens.
    func tried(onRecordWith confirmed: String, at centre: Seat) throws -> (blocks: Int, opened: Int) {
        let parts = confirmed.split(separator: "/").compactMap { Int64($0) }
        let database = try Storage.Connection(path: centre.directory + "/store.sqlite")
        defer { try? database.close() }
        try database.execute("BEGIN")
        let anchor = try database.row("SELECT at FROM record WHERE year = ? AND serial = ?", parts[0], parts[1]) {
            $0.integer(0)
        }
        let amendments = try database.rows("SELECT at FROM amendment WHERE record = ?", anchor) { $0.integer(0) }
        var (blocks, opened) = (0, 0)
        for at in [anchor].compactMap(\.self) + amendments {
            let address = LogAddress(packed: at)
            let first = LogAddress(author: address.author, index: 0).packed
            let salts = try database.rows("SELECT salt FROM salt WHERE at BETWEEN ? AND ?", first, at) {
                UInt64(bitPattern: $0.integer(0))
            }
            let bytes = try database.row("SELECT bytes FROM archive WHERE at = ?", at) { $0.bytes(0) }
            guard let bytes, case .document(let document) = try EntryCodec.decode(bytes).body else { continue }
            for block in document.blocks {
                blocks += 1
                if opens(block, of: document.bound, by: address.author, salts) { opened += 1 }
            }
        }
        return (blocks, opened)
    }

    /// Returns the number of looks of this kind in the centre's journal, and of those whose search terms a secret
    /// opens.
    func tried(onLooks action: String, at centre: Seat) throws -> (blocks: Int, opened: Int) {
        let database = try Storage.Connection(path: centre.directory + "/store.sqlite")
        defer { try? database.close() }
        try database.execute("BEGIN")
        let salts = try database.rows("SELECT salt FROM salt") { UInt64(bitPattern: $0.integer(0)) }
        let entries = try database.rows(
            "SELECT bytes FROM archive JOIN journal ON journal.at = archive.at WHERE action = ?", action
        ) { $0.bytes(0) }
        var (blocks, opened) = (0, 0)
        for bytes in entries {
            guard case .access(let look) = try EntryCodec.decode(bytes).body, let terms = look.terms else { continue }
            blocks += 1
            if opens(terms, of: .none, by: .centre, salts) { opened += 1 }
        }
        return (blocks, opened)
    }

    private func opens(
        _ block: SealedBlock, of record: RecordID, by author: AuthorNumber, _ salts: [UInt64]
    ) -> Bool {
        let place = SealingContext(
            recordHigh: record.high, recordLow: record.low, author: author.number, slot: block.slot)
        return secrets.contains { secret in
            (0...KeyTree.depth).contains { depth in
                let node = KeyNode(
                    depth: UInt8(depth), place: block.leaf >> UInt64(KeyTree.depth - depth), key: secret)
                guard var tree = KeyTree(nodes: [node]), let key = tree.leafKey(block.leaf) else { return false }
                return salts.contains {
                    (try? Sealing.open(block.sealed, key: key, leaf: block.leaf, salt: $0, at: place)) != nil
                }
            }
        }
    }
}
