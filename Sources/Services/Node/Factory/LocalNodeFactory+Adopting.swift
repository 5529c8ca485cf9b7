import Contract
import Foundation
import Law
package import NodeBase
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import Uplink
import Vault
import Wire

extension LocalNodeFactory {
    /// Adopts the entries that only another copy of a stopped territory's directory has. The node appends them to its
    /// own log at its next start. Throws if the copy belongs to another territory or log.
    package func adopt(
        _ options: OpenOptions, from copy: String, isTrial: Bool
    ) async throws(NodeError) -> AdoptReport {
        let files = try OpenedFiles.open(options)
        let own = files.configuration
        let directory = NodeDirectory(copy)
        let other: NodeConfiguration
        do {
            other = try NodeConfiguration.load(directory)
        } catch {
            throw NodeError(
                .notFound, "\(copy) contains no node.", remedy: "Give the whole directory of the other copy.",
                field: "copy")
        }
        guard own.role == .territory, other.role == .territory, other.cluster == own.cluster else {
            throw NodeError(
                .refused, "\(copy) belongs to author \(other.author) of \(other.place), not to \(own.place).",
                remedy: "Give the directory of another node of \(own.place) in the same cluster.", field: "copy")
        }
        guard other.place == own.place else {
            throw NodeError(
                .refused,
                "\(copy) belongs to \(other.place), not to \(own.place). Nothing was changed.",
                remedy: """
                    Give the directory of another node of \(own.place). If \(other.place) was closed, its directory \
                    delivers its own entries from any machine: confirm the new place with `esep node moved --data \
                    \(copy)`, start that node, and run `esep bundle export` there. Import the bundle at the centre, \
                    which passes the records on to the successor. After a closure with --force-unsafe the centre \
                    refuses every bundle of that office: register its cards again here.
                    """, field: "copy")
        }
        let isLostSeat = !own.authors.contains(other.author)
        guard !isLostSeat || !other.authors.contains(own.author) else {
            throw NodeError(
                .refused,
                "\(copy) continues this node's log under a newer seat, so the centre accepts that one. "
                    + "Nothing was changed.",
                remedy: "Run `esep node adopt` for that node, and give it this directory.", field: "copy")
        }
        try own.checkLogs(of: other, in: copy)
        if isLostSeat {
            try own.checkSeat(differsFrom: other, in: copy)
            // The centre has lost the seat of that node, so nobody else has the keys of its entries.
            let keys = try Self.keys(of: other.authors, in: copy)
            if !isTrial {
                _ = try NodeError.translated(files.keyring.merge(keys))
            }
        }
        let dictionaries = BlockDictionaries(try Self.catalogue())
        var needsKeys = false
        let (report, lost, doubted) = try NodeError.translating { () throws(StorageError) in
            let lock = try DirectoryLock(directory: directory.root.path, isReadOnly: true)
            defer { withExtendedLifetime(lock) {} }
            let store = try TerritoryStore(path: files.directory.store, seat: own.territorySeat, formers: own.logs)
            let foreign = try AdoptedShard(path: directory.store, seat: other.territorySeat, formers: other.logs)
            if isLostSeat, !isTrial { try store.awaitDownlink() }
            let opener = BlockOpener(dictionaries: dictionaries, trees: try files.keyring.trees())
            let adoption = try store.adopt(foreign, isTrial: isTrial) { row in
                guard isTrial, !needsKeys, let entry = try? EntryCodec.decode(row.bytes) else { return }
                needsKeys = !opener.undecrypted(in: entry, by: row.at.author, salt: row.salt).isEmpty
            }
            let end = LogAddress(author: AuthorNumber(other.author), index: foreign.last)
            if !isTrial { try files.keyring.keep(adoption.notes(end: other.author == own.author ? nil : end)) }
            let lost = try store.aside.blocksWithoutKey(in: files.keyring)
            let doubted = try Self.undecrypted(in: store, by: files.keyring, dictionaries)
            try foreign.close()
            try store.close()
            return (AdoptReport(adoption, author: other.author, last: foreign.last), lost, doubted)
        }
        guard needsKeys || !lost.isEmpty || !doubted.isEmpty else { return report }
        if isTrial {
            let keys = try Self.openKeys(in: copy)
            try NodeError.translated(keys.close())
        } else {
            try Self.regain(lost, doubted, files.keyring, from: copy, dictionaries)
        }
        return report
    }

    /// Entry that waits to be moved, with the blocks that this node's keys do not decrypt.
    private typealias Doubted = (entry: Entry, author: AuthorNumber, salt: UInt64, blocks: [SealedBlock])

    /// Returns the waiting entries for which this node has wrong keys or none. A centre that was restored from before a
    /// replacement of the authority hands out the keys of that time.
    private static func undecrypted(
        in store: TerritoryStore, by keyring: Keyring, _ dictionaries: BlockDictionaries
    ) throws(StorageError) -> [Doubted] {
        let opener = BlockOpener(dictionaries: dictionaries, trees: try keyring.trees())
        let deleted = try keyring.deleted()
        var doubted: [Doubted] = []
        var skipped = 0
        while true {
            let rows = try store.aside.next(limit: 1_000, skipping: skipped)
            guard !rows.isEmpty else { return doubted }
            skipped += rows.count
            for row in rows {
                // The move names an entry that cannot be decoded.
                guard let entry = try? EntryCodec.decode(row.bytes) else { continue }
                let author = row.at.author
                let wrong = opener.undecrypted(in: entry, by: author, salt: row.salt).filter {
                    deleted[author.number]?.contains($0.leaf) != true
                }
                if !wrong.isEmpty { doubted.append((entry, author, row.salt, wrong)) }
            }
        }
    }

    /// Takes the keys of adopted blocks from the other directory. A restored machine can have used the key number of a
    /// destroyed block for another person's document, which would otherwise be moved without that person's data.
    private static func regain(
        _ blocks: [Keyring.Block], _ doubted: [Doubted], _ keyring: Keyring, from copy: String,
        _ dictionaries: BlockDictionaries
    ) throws(NodeError) {
        let keys: Keyring
        do throws(NodeError) {
            keys = try openKeys(in: copy)
        } catch {
            throw NodeError(
                error.code, "The entries were adopted, but some of them need keys of the other node. \(error.sentence)",
                remedy: "\(error.remedy) Start this node only after that.", field: "copy")
        }
        try NodeError.translating { () throws(StorageError) in
            defer { try? keys.close() }
            let other = BlockOpener(dictionaries: dictionaries, trees: try keys.trees())
            let proven = doubted.flatMap { entry, author, salt, wrong in
                let failed = other.undecrypted(in: entry, by: author, salt: salt)
                return wrong.filter { !failed.contains($0) }.map { (author: author.number, leaf: $0.leaf) }
            }
            try keyring.regain(blocks + proven, from: keys)
        }
    }
}

extension LocalNodeFactory {
    /// Opens the keyring of another directory, which stays unchanged.
    private static func openKeys(in directory: String) throws(NodeError) -> Keyring {
        do throws(NodeError) {
            return try OpenedFiles.open(OpenOptions(directory: directory), isReadOnly: true).keyring
        } catch {
            guard error.field == "secret-file" else { throw error }
            throw NodeError(
                .notFound, "The keys in \(directory) cannot be opened. \(error.sentence)",
                remedy: "Copy the operator's secret of that node to this file, then repeat the command.", field: "copy")
        }
    }

    /// Returns the key trees of these authors from another directory, and those that it has adopted itself.
    private static func keys(of authors: Set<UInt32>, in directory: String) throws(NodeError) -> KeyringCopy {
        let keyring = try openKeys(in: directory)
        return try NodeError.translating { () throws(StorageError) in
            defer { try? keyring.close() }
            let authors = authors.union(try keyring.plantedAuthors())
            var keys = try keyring.copy { _ in false }
            keys.nodes.removeAll { !authors.contains($0.author) }
            keys.punctured.removeAll { !authors.contains($0.author) }
            return keys
        }
    }
}

extension AdoptReport {
    fileprivate init(_ adoption: Adoption, author: UInt32, last: UInt64) {
        self.init(author: author, last: last, entries: adoption.count)
        lost = adoption.lost.map {
            "entries \($0.range.lowerBound) to \($0.range.upperBound) of author \($0.author.number)"
        }
        if adoption.lacksQuarantined { lost.append("any entries that waited to be moved into that log") }
        if adoption.lacksDecisions { lost.append("its copy of the centre's decisions, which the centre sends again") }
        lostCards = adoption.lostCards
        hasLostEntries = !adoption.lost.isEmpty || adoption.lacksQuarantined
    }
}

extension NodeConfiguration {
    /// Throws if a lost node had the seat number of this node. Both would give the same provisional numbers.
    fileprivate func checkSeat(differsFrom lost: NodeConfiguration, in copy: String) throws(NodeError) {
        guard ([lost.seat] + lost.logs.map(\.seat)).contains(seat) else { return }
        throw NodeError(
            .conflict,
            "This node has seat \(seat), and so had \(copy) before the centre was restored. Both would give the same "
                + "provisional numbers. Nothing was changed.",
            remedy: "Join a new node in an empty directory with `esep node join --rebuild`: it gets the next seat. "
                + "Run `esep node adopt` for that node, before its first start.", field: "copy")
    }
}
