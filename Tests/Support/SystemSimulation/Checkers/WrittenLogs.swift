import Records
import Roles
import Simulation
import Vault

/// Entries that any copy of a node ever committed, by the digest of the log after the entry. A log has branches if its
/// files were restored and then written to. A digest identifies a whole branch.
struct WrittenLogs {
    struct Line {
        var before: Digest
        var after: Digest
        var appended: AppendedEntry
    }

    private var lines: [Digest: Line] = [:]

    mutating func wrote(_ line: Line) { lines[line.after] = line }

    func hasEntries(of author: AuthorNumber) -> Bool { lines.values.contains { $0.appended.at.author == author } }

    subscript(digest: Digest) -> Line? { lines[digest] }

    /// Returns the entries after `last` up to the one with this digest, in order; nil if no node wrote this branch.
    func branch(to digest: Digest, of author: UInt32, after last: EntryIndex = 0) -> [Line]? {
        var found: [Line] = []
        var digest = digest
        while let line = lines[digest], line.appended.at.author.number == author, line.appended.at.index > last {
            found.append(line)
            digest = line.before
        }
        guard let first = found.last, first.appended.at.index == last + 1 else { return nil }
        return found.reversed()
    }

    /// Returns the entry at an earlier index of the branch that ends with `digest`.
    func line(at index: EntryIndex, before digest: Digest) -> Line? {
        var line = lines[digest]
        while let one = line, one.appended.at.index > index { line = lines[one.before] }
        guard let line, line.appended.at.index == index else { return nil }
        return line
    }
}

/// Archive of the centre, built from what the voters applied: a prefix of one branch of each log (I3).
struct Archive {
    /// Archived entries of each author, in order.
    private(set) var logs: [UInt32: [WrittenLogs.Line]] = [:]
    /// Archived entries of all authors, in the order in which they were applied.
    private(set) var order: [WrittenLogs.Line] = []
    /// Territories that opened a record, and so hold it.
    private(set) var openers: [RecordID: Set<String>] = [:]
    /// Successors that a body has or may get, from the closings that were requested.
    var heirs: [String: Set<String>] = [:]
    /// Territory of each author.
    var territories: [UInt32: String] = [:]

    mutating func advance(to index: EntryIndex, _ digest: Digest, of author: UInt32, _ written: WrittenLogs) throws {
        let held = logs[author] ?? []
        guard index > held.count else {
            guard index > 0, held[Int(index) - 1].after == digest else {
                throw Violation("I3", "two voters hold different logs of author \(author) at \(index)")
            }
            return
        }
        guard let more = written.branch(to: digest, of: author, after: EntryIndex(held.count)),
            more.last?.appended.at.index == index
        else { throw Violation("I3", "the archive of author \(author) is at \(index) what no node ever wrote") }
        if let last = held.last, more.first?.before != last.after {
            throw Violation("I3", "the archive of author \(author) is no longer what it was before \(held.count + 1)")
        }
        logs[author] = held + more
        order += more
        guard let territory = territories[author] else { return }
        for line in more {
            if case .document(let document) = line.appended.entry.body, document.act == .register {
                openers[document.record, default: []].insert(territory)
            }
        }
    }

    /// Returns true if a territory opened the record or succeeds one that did, directly or not. A card also
    /// reaches the holders of the cards that it names.
    func mayHold(_ record: RecordID, _ territory: String) -> Bool {
        var records: Set = [record]
        var fresh = records
        while !fresh.isEmpty {
            if fresh.contains(where: { holders(of: $0) { heirs[$0] ?? [] }.contains(territory) }) { return true }
            fresh = Set(fresh.flatMap { Papers.named[$0] ?? [] }).subtracting(records)
            records.formUnion(fresh)
        }
        return false
    }

    /// - Parameter next: returns the territories that hold records in place of another one.
    private func holders(of record: RecordID, _ next: (String) -> Set<String>) -> Set<String> {
        var holders = openers[record] ?? []
        var fresh = holders
        while !fresh.isEmpty {
            fresh = Set(fresh.flatMap(next)).subtracting(holders)
            holders.formUnion(fresh)
        }
        return holders
    }

    /// Returns the holders of a record: open bodies that opened it, and the successors of closed ones.
    ///
    /// - Parameter closed: closed bodies, each with its successor or an empty string.
    func holders(of record: RecordID, closed: [String: String]) -> Set<String> {
        holders(of: record) { closed[$0].map { [$0] } ?? [] }.filter { !$0.isEmpty && closed[$0] == nil }
    }

    /// Returns true if the archive has exactly this entry.
    func holds(_ at: LogAddress, _ digest: Digest) -> Bool {
        guard let log = logs[at.author.number], at.index > 0, at.index <= log.count else { return false }
        return log[Int(at.index) - 1].after == digest
    }

    func last(of author: UInt32) -> EntryIndex { EntryIndex(logs[author]?.count ?? 0) }
}
