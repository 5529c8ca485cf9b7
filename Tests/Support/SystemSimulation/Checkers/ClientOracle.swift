import Law
import Records
import Roles
import Simulation
import StoreBase
import TerritoryShard
import Uplink
import Vault

/// Documents that clients submitted, and the answers. An acknowledged document must exist for ever and everywhere. A
/// refused one must not exist. Without an answer, or after an indefinite one, both are right.
struct ClientOracle {
    /// Document as its writer meant it.
    struct Meant {
        var act: DocumentAct
        var writes: [Write]
        /// Entries of the record that a partner saw in its territory's logs, with the digest of the log after each.
        var seen: [LogAddress: Digest] = [:]
        /// Key of the record in the model, if another card has the same id.
        var record: RecordID?
        /// Changes that the sender of a correction has stated.
        var changes: [Change] = []
    }

    struct Acknowledgement {
        var at: LogAddress
        var number: Serial
        /// Digest of the log after the entry. It identifies the branch of the log that has the entry.
        var digest: Digest
        /// Number of this answer, counted over all nodes.
        var answer: UInt64
        /// True if the machine that answered was restored to an earlier state.
        var isGone = false
        /// True if perhaps no disk has the entry any more.
        var mayBeLost = false
    }

    /// Last number that a machine gave for a document, and the entry that has the number.
    private struct LastAnswer {
        var at: LogAddress
        var number: Serial
        var bytes: [UInt8]
        var answer: UInt64
    }

    /// Answer of the centre about a document.
    struct CentreAnswer {
        var at: LogAddress
        var number: Serial
    }

    /// Submitted documents, by identity. A document that two territories submit means the same at both.
    private var meant: [RecordID: Meant] = [:]
    /// Different documents with one identity, by their unencrypted writes.
    private var variants: [RecordID: [[Write]: Meant]] = [:]
    /// Second copies of corrections, by their sealed blocks. Each node drafts its copy against its own values.
    private var retries: [[SealedBlock]: Meant] = [:]
    /// Identity of the retried correction, by record.
    private(set) var retried: [RecordID: RecordID] = [:]
    /// Acknowledgements, by machine and document.
    private(set) var latest: [Int: [RecordID: Acknowledgement]] = [:]
    /// Earlier acknowledgements of documents that a machine acknowledged again, under another seat.
    private var earlier: [Int: [(identity: RecordID, acknowledgement: Acknowledgement)]] = [:]
    /// Last answer, by machine and document, for new and repeated documents.
    private var lastAnswers: [Int: [RecordID: LastAnswer]] = [:]
    private(set) var answers: UInt64 = 0
    /// Acknowledged documents of the centre, by identity.
    private(set) var centre: [RecordID: CentreAnswer] = [:]
    private(set) var refused: Set<RecordID> = []
    private var waiting: [UInt64: [Draft]] = [:]
    private var nextTicket: UInt64 = 1

    var acknowledged: Int { latest.values.reduce(0) { $0 + $1.count } }

    /// Notes documents that a client submits. Returns the ticket for the answer.
    mutating func submits(_ drafts: [Draft], meaning meant: [Meant]) -> Ticket {
        for (draft, meant) in zip(drafts, meant) { self.meant[draft.identity] = meant }
        defer { nextTicket += 1 }
        waiting[nextTicket] = drafts
        return Ticket(nextTicket)
    }

    /// Notes a document whose id another document can have, too. Returns the ticket for the answer.
    mutating func submitsReusingID(_ draft: Draft, meaning meant: Meant) -> Ticket {
        variants[draft.identity, default: [:]][draft.writes] = meant
        return submits([draft], meaning: [])
    }

    /// Notes a correction that was submitted at another node before. Returns the ticket for the answer.
    mutating func submitsAgain(_ draft: Draft, meaning meant: Meant) -> Ticket {
        retries[draft.blocks] = meant
        retried[draft.record] = draft.identity
        return submits([draft], meaning: [])
    }

    /// - Parameter entry: first version of an entry, before any move.
    func retry(in entry: Entry) -> Meant? {
        guard case .document(let document) = entry.body else { return nil }
        return retries[document.blocks]
    }

    func isReused(_ identity: RecordID) -> Bool { variants[identity] != nil }

    func meaning(of document: DocumentEntry) -> Meant? {
        let identity = SimulatedKeys.identity(document)
        return variants[identity]?[document.writes] ?? meant[identity]
    }

    /// Returns the key of a document's record in the model.
    func record(of document: DocumentEntry) -> RecordID { meaning(of: document)?.record ?? document.record }

    /// Checks I2: an acknowledged entry is in the log at the time of the answer, and a repeat gets the same number.
    mutating func answered(
        _ ticket: Ticket, _ outcomes: [SubmitOutcome], by host: TerritoryHost, centres: [CentreHost]
    ) throws {
        guard let drafts = waiting.removeValue(forKey: ticket.number) else { return }
        guard drafts.count == outcomes.count else {
            throw Violation("intake", "\(host.label) answers \(outcomes.count) of \(drafts.count) documents")
        }
        for (draft, outcome) in zip(drafts, outcomes) {
            answers += 1
            let known = latest[host.number]?[draft.identity]
            switch outcome {
            case .registered(let at, let number):
                guard at.author == host.seat.author, at.index <= host.last,
                    case .document(let entry) = host.shard.appended[Int(at.index) - 1].entry.body,
                    SimulatedKeys.identity(entry) == draft.identity
                else { throw Violation("I2", "\(host.label) acknowledges entry \(at.index), which it has not stored") }
                // A node with a new seat gets its former logs back step by step. A machine that was restored as a whole
                // does not know its earlier answers, and registers without the centre if it has no line.
                if let known, known.at.author == at.author, !(known.isGone && host.isExcused) {
                    throw Violation("I4", "\(host.label) registers \(draft.document) twice")
                }
                if let known, !known.mayBeLost { earlier[host.number, default: []].append((draft.identity, known)) }
                latest[host.number, default: [:]][draft.identity] = Acknowledgement(
                    at: at, number: number, digest: host.shard.chain[Int(at.index)], answer: answers)
                try note(draft, at, number, by: host)
            case .repeated(let at, let number): try repeated(draft, at, number, by: host)
            // A document cannot be compared with one whose text was destroyed.
            case .unreadable(let cause): throw Violation("intake", "\(draft.document) does not decode: \(cause)")
            case .otherContent where host.isDestroyed(draft.record, centres): break
            case .otherContent where isReused(draft.identity): break
            case .otherContent: throw Violation("intake", "\(host.label) holds other content of \(draft.document)")
            case .refused(let code, let field):
                throw Violation("intake", "\(host.label) refuses \(draft.document): \(code) \(field)")
            case .unavailable(.diskFull), .unavailable(.starting): break
            case .unavailable(.readOnly) where host.mayRefuseForPartner: break
            case .unavailable(.indefinite)
            where host.mayRefuseForPartner || host.isSuspect && host.partnerSettings != nil:
                break
            // A restored node withholds its numbers until it restarts under the new seat.
            case .unavailable(.indefinite) where host.identity.seat != host.seat && host.partnerSettings != nil: break
            case .unavailable(.readOnly(let why)):
                guard host.isSuspect || host.seat.seat > 1 || host.identity.seat != host.seat || host.mayDoubtClock
                else {
                    throw Violation("intake", "\(host.label) accepts nothing: \(why)")
                }
            // A simulated index lacks few rows, so each start completes it.
            case .unavailable(.indexing): throw Violation("intake", "\(host.label) has no complete index")
            case .unavailable(.busy), .unavailable(.recoveringNumbers):
                throw Violation("intake", "\(host.label) refuses for a reason of the centre")
            case .unavailable(.exhausted(let why)), .unavailable(.indefinite(let why)):
                throw Violation("intake", "\(host.label) accepts nothing: \(why)")
            }
        }
    }

    /// Checks the answer to a repeated document. The answer must name the entry that was acknowledged before, as long
    /// as a log here has this entry. If the entry was set aside, because the centre has another in its place, the
    /// answer must name the entry that the document has now.
    private mutating func repeated(_ draft: Draft, _ at: LogAddress, _ number: Serial, by host: TerritoryHost) throws {
        if let last = lastAnswers[host.number]?[draft.identity], last.at != at || last.number != number,
            try host.store?.entry(last.at)?.bytes == last.bytes
        {
            let before = "\(draft.document) was answered with \(last.number) of entry \(last.at)"
            throw Violation("I2", "\(host.label): \(before), and its repeat with \(number) of \(at)")
        }
        try note(draft, at, number, by: host)
    }

    private mutating func note(_ draft: Draft, _ at: LogAddress, _ number: Serial, by host: TerritoryHost) throws {
        // A turn can answer a repeat from the partner's log, and then set that entry aside.
        let aside = host.hasJustSetAside ? try host.store?.aside.next(limit: .max).first { $0.at == at } : nil
        guard let bytes = try host.store?.entry(at)?.bytes ?? aside?.bytes,
            let entry = ReadEntry(at, bytes: bytes)?.document,
            SimulatedKeys.identity(entry) == draft.identity, entry.number == number,
            !isReused(draft.identity) || entry.writes == draft.writes
        else { throw Violation("I2", "\(host.label) answers \(draft.document) with \(number), which is not its own") }
        let answer = LastAnswer(at: at, number: number, bytes: bytes, answer: answers)
        lastAnswers[host.number, default: [:]][draft.identity] = aside == nil ? answer : nil
    }

    /// Notes that a machine has set the entries after `common` aside. Repeats then name the moved entries, also if a
    /// partner that runs twice sends the old ones again.
    mutating func hasSetAside(_ number: Int, after common: LogAddress) {
        lastAnswers[number] = lastAnswers[number]?.filter {
            $0.value.at.author != common.author || $0.value.at.index <= common.index
        }
    }

    // MARK: Disks

    /// Notes that a machine's disk was restored to its state after `answer` answers. Later entries are lost, unless the
    /// centre has them.
    mutating func wasRestored(_ number: Int, to answer: UInt64, _ archive: Archive) {
        func after(_ one: Acknowledgement) -> Acknowledgement {
            var one = one
            guard one.answer > answer else { return one }
            one.isGone = true
            if !archive.holds(one.at, one.digest) { one.mayBeLost = true }
            return one
        }
        latest[number] = latest[number]?.mapValues(after)
        earlier[number] = earlier[number]?.map { ($0.identity, after($0.acknowledgement)) }
        lastAnswers[number] = lastAnswers[number]?.filter { $0.value.answer <= answer }
    }

    /// Gives a second machine the answers that the first had given when it was copied.
    mutating func copied(_ number: Int, to other: Int, upTo answer: UInt64) {
        latest[other] = latest[number]?.filter { $0.value.answer <= answer }
        lastAnswers[other] = lastAnswers[number]?.filter { $0.value.answer <= answer }
        earlier[other] = earlier[number]?.filter { $0.acknowledgement.answer <= answer }
    }

    /// Moves the acknowledgements of an adopted directory to the machine that adopted it.
    mutating func adopted(_ number: Int, by other: Int) {
        answers += 1
        let all = (latest.removeValue(forKey: number) ?? [:]).sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        earlier[other, default: []] += (all + (earlier.removeValue(forKey: number) ?? [])).map { identity, one in
            var one = one
            one.answer = answers
            return (identity, one)
        }
    }

    /// Acknowledgements of all documents, the latest first, then the earlier ones.
    var promises: [(identity: RecordID, acknowledgement: Acknowledgement)] {
        latest.sorted { $0.key < $1.key }.flatMap { one in
            one.value.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        }
            + earlier.sorted { $0.key < $1.key }.flatMap(\.value)
    }

    mutating func answered(_ ticket: Ticket, _ outcomes: [OwnOutcome]) throws {
        guard let drafts = waiting.removeValue(forKey: ticket.number) else { return }
        for (draft, outcome) in zip(drafts, outcomes) {
            switch outcome {
            case .document(let at, let provisional, _):
                centre[draft.identity] = CentreAnswer(at: at, number: provisional)
            case .refused: refused.insert(draft.identity)
            case .recorded, .seated, .indefinite: break
            }
        }
    }
}

extension ClientOracle.Meant {
    /// Describes a document that opens a record.
    init(_ document: CheckedDocument) {
        let writes = document.values.enumerated().map { Write(field: $1.field, place: UInt16($0), value: $1.value) }
        self.init(act: .register, writes: writes)
    }
}
