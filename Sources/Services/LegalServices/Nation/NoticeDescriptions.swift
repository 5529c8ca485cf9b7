import Accounts
import Contract
import Law
import Synchronization
import Transport

/// Description of the notices of one watched person. It does not depend on the question.
struct DescribedNotices: Sendable {
    /// An entry with its place in `WatchedPerson.notices`.
    var entries: [(place: Int, entry: SubjectAnswer.Account)] = []
    var isLinkedByAct = false
    /// True if the store has ended or renumbered a notice that the watch list still had.
    var isOutdated = false

    var isArmed: Bool { entries.contains { $0.entry.search?.isArmed == true } }
}

/// Descriptions of the notices on the watch list, so that a hit opens no card. They exist only in memory.
final class NoticeDescriptions: Sendable {
    /// An entry as compressed JSON, which needs a fraction of the memory of the value.
    private struct Packed {
        var number: AccountNumber
        var version: UInt64
        var length: Int32
        /// Empty if the entry is no open search on that day.
        var bytes: [UInt8]
    }

    private struct Stored {
        var notices: [Packed]
        var day: Day
        var isArmed: Bool
        var isLinkedByAct: Bool
    }

    /// The member names and the frequent values of an entry. It has no personal data.
    private static let dictionary: LZ4Dictionary = {
        var search = SearchAnswer(since: "2026-01-01")
        (search.measure, search.ground, search.articles) = (WantedMeasure.detain, "INQ", ["CC-188"])
        (search.caseNumber, search.searchCaseNumber, search.initiator, search.phone) = ("0", "0", "0", "0")
        (search.restraint, search.restraintCourt, search.restraintDate) = ("CUSTODY", "0", "2026-01-01")
        (search.name, search.birth, search.iin) = ("0", "1980-01-01", "0")
        var entry = SubjectAnswer.Account(type: "3", number: "3/2026/00000000", state: "WANTED")
        entry.search = search
        return LZ4Dictionary(entry.json.bytes())
    }()

    /// It has at most one element for each person on the watch list.
    private let stored = Mutex<[WatchedPerson.Key: Stored]>([:])

    var count: Int { stored.withLock(\.count) }

    /// Returns nil unless the present versions of the person's notices were described on this day.
    func notices(of person: WatchedPerson, on day: Day) -> DescribedNotices? {
        guard let known = current(person, on: day) else { return nil }
        var described = DescribedNotices(isLinkedByAct: known.isLinkedByAct)
        for (place, packed) in known.notices.enumerated() where !packed.bytes.isEmpty {
            let length = Int(packed.length)
            // After a failure, the caller describes the notice from its cards again.
            guard
                let bytes = try? LZ4Block.expand(
                    packed.bytes, rawLength: length, limit: length, dictionary: Self.dictionary),
                let entry = try? SubjectAnswer.Account(json: JSONReader.read(bytes))
            else { return nil }
            described.entries.append((place, entry))
        }
        return described
    }

    /// Returns whether a notice says "armed", without unpacking it; nil as for `notices`.
    func isArmed(_ person: WatchedPerson, on day: Day) -> Bool? { current(person, on: day)?.isArmed }

    func store(_ described: DescribedNotices, of person: WatchedPerson, on day: Day) {
        let entries = Dictionary(described.entries.map { ($0.place, $0.entry) }) { first, _ in first }
        let notices = person.notices.enumerated().map { place, notice in
            let plain = entries[place]?.json.bytes() ?? []
            let packed = LZ4Block.compress(plain, dictionary: Self.dictionary)
            // The copy drops the unused capacity.
            return Packed(
                number: notice.number, version: notice.version, length: Int32(plain.count),
                bytes: packed.withUnsafeBufferPointer { Array($0) })
        }
        let one = Stored(notices: notices, day: day, isArmed: described.isArmed, isLinkedByAct: described.isLinkedByAct)
        stored.withLock { $0[person.key] = one }
    }

    /// - Parameter keys: nil for all.
    func remove(_ keys: Set<WatchedPerson.Key>?) {
        stored.withLock { stored in
            guard let keys else { return stored = [:] }
            for key in keys { stored[key] = nil }
        }
    }

    private func current(_ person: WatchedPerson, on day: Day) -> Stored? {
        guard let known = stored.withLock({ $0[person.key] }), known.day == day,
            known.notices.elementsEqual(person.notices, by: { $0.version == $1.version && $0.number == $1.number })
        else { return nil }
        return known
    }
}
