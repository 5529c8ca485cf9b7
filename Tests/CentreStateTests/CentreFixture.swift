import CentreState
import Consensus
import Foundation
import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import Synchronization
import TerritoryShard
import Uplink
import Vault
import Wire

/// Centre's store in its own folder, with territories that write to it.
final class CentreFixture {
    static let cluster = [UInt8](repeating: 7, count: 16)
    /// 2026-03-03, about noon in UTC+5.
    static let noon: UInt64 = 1_772_521_200_000

    let folder: URL
    let catalogue: Catalogue
    private(set) var store: CentreStore
    private(set) var log: RaftStore
    private(set) var index: NodeIndex
    private var preparer: CentrePreparer
    private var next: UInt64 = 1
    private var mirror = FeedMirror()
    private var watchOracle = WatchOracle()
    private var ownStamp = Stamp(milliseconds: CentreFixture.noon)
    var leaderMilliseconds = CentreFixture.noon + 60_000
    /// False if territories that are seated from now on write the numbers of cases and acts in clear.
    var hidesNumbers = true

    /// Applied proposals, as the Raft log holds them.
    private(set) var history: [[UInt8]] = []
    /// Changes of the closed files, each with the number of proposals before it.
    private var edits: [(after: Int, sql: String, withoutIndex: Bool)] = []
    /// True after `rewindToLevelThree`.
    var hasLostPersons = false
    private let blindByte: UInt8
    private let opening: any BlockDecryptor
    var storePath: String { folder.appendingPathComponent("store.sqlite").path }
    var logPath: String { folder.appendingPathComponent("raft").path }
    var indexPath: String { folder.appendingPathComponent("index.sqlite").path }

    /// - Parameters:
    ///   - blind: key of this node's index.
    ///   - isStarted: true to apply the first leader's start entry; false for an empty store, as for `replay`.
    init(blind: UInt8 = 3, isStarted: Bool = true, opening: any BlockDecryptor = MirrorOpening()) throws {
        blindByte = blind
        self.opening = opening
        folder = FileManager.default.temporaryDirectory.appendingPathComponent("esep-centre-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        catalogue = try Catalogue.embedded()
        let key = "\(blind) \(isStarted)"
        // A mirror must see every transaction.
        let empty = FeedMirror.followsFixtures ? nil : Self.emptyStores.withLock { $0[key] }
        try empty?.write(to: folder)
        (store, log, index) = try Self.open(folder, catalogue, blind, opening)
        preparer = try store.preparer()
        if let empty {
            (history, next, ownStamp) = (empty.history, UInt64(empty.history.count) + 1, empty.stamp)
            return
        }
        if isStarted { try own(.control(.started(nonceSalt: 1, software: "test"))) }
        try reopen(meanwhile: {
            let made = try EmptyStore(in: folder, history: history, stamp: ownStamp)
            Self.emptyStores.withLock { $0[key] = made }
        })
    }

    private static let emptyStores = Mutex<[String: EmptyStore]>([:])

    deinit {
        try? log.close()
        try? store.close()
        try? index.close()
        try? FileManager.default.removeItem(at: folder)
    }

    static let owner = FileOwner(cluster: cluster, node: "centre")

    private static func open(
        _ folder: URL, _ catalogue: Catalogue, _ byte: UInt8, _ opening: any BlockDecryptor,
        limits: IndexLimits = IndexLimits()
    ) throws -> (CentreStore, RaftStore, NodeIndex) {
        let path = folder.appendingPathComponent("index.sqlite").path
        let index = try NodeIndex(path: path, owner: owner, limits: limits)
        let blind = BlindIndexKey(Secret(Array(repeating: byte, count: 32))!)
        let store = try CentreStore(
            path: folder.appendingPathComponent("store.sqlite").path, owner: owner, centre: "centre-1",
            catalogue: catalogue, authorities: [TestAuthority.key.publicKey], blind: blind,
            opening: opening, index: index)
        let log = try RaftStore(
            path: folder.appendingPathComponent("raft").path, owner: owner, founding: .founding(voters: [1]),
            beside: store)
        return (store, log, index)
    }

    /// Closes and reopens the store. With `withoutIndex`, it deletes the index first.
    func reopen(
        withoutIndex: Bool = false, limits: IndexLimits = IndexLimits(), meanwhile: () throws -> Void = {}
    ) throws {
        try log.close()
        try store.close()
        try index.close()
        try meanwhile()
        if withoutIndex { try NodeIndex.remove(path: indexPath) }
        (store, log, index) = try Self.open(folder, catalogue, blindByte, opening, limits: limits)
        preparer = try store.preparer()
    }

    /// Applies the log of another fixture from its beginning, `size` entries in each transaction.
    ///
    /// - Parameter reopening: true to open the store again after each transaction, with a rebuilt index.
    func replay(_ log: [[UInt8]], inGroupsOf size: Int, reopening: Bool) throws {
        for start in stride(from: 0, to: log.count, by: size) {
            let group = log[start..<min(start + size, log.count)]
            let applications = group.map { payload in
                defer { next += 1 }
                return CentreStore.Application.proposal(
                    LogPosition(index: LogIndex(next), term: 1), preparer.prepare(payload: payload))
            }
            _ = try store.apply(applications)
            if reopening { try reopen(withoutIndex: true) }
        }
    }

    /// Applies the log of another fixture, and repeats each `edit` of that fixture at the same position.
    func replay(_ other: CentreFixture, inGroupsOf size: Int) throws {
        var start = 0
        for (end, sql, withoutIndex) in other.edits {
            try replay(Array(other.history[start..<end]), inGroupsOf: size, reopening: false)
            try edit(sql, withoutIndex: withoutIndex)
            start = end
        }
        try replay(Array(other.history[start...]), inGroupsOf: size, reopening: false)
    }

    /// Closes the store, changes its file and opens it again.
    func edit(_ sql: String, withoutIndex: Bool = false) throws {
        edits.append((history.count, sql, withoutIndex))
        try reopen(withoutIndex: withoutIndex) { try damage(sql) }
    }

    /// Changes a file directly, without the store.
    func damage(_ sql: String, in file: String = "store.sqlite") throws {
        mirror = FeedMirror()
        let database = try Connection(path: folder.appendingPathComponent(file).path)
        try database.execute("BEGIN IMMEDIATE; \(sql); COMMIT")
        try database.close()
        forgetOpenCounts()
        forgetWatchList()
    }

    /// Files of the node, including those of its Raft log.
    var files: [URL] {
        get throws {
            try FileManager.default.subpathsOfDirectory(atPath: folder.path)
                .map { folder.appendingPathComponent($0) }.filter { !$0.hasDirectoryPath }
        }
    }

    /// Returns the rows of a query as texts, for data that no API returns.
    func rows(_ sql: String) throws -> [[String]] {
        let database = try Connection(path: folder.appendingPathComponent("store.sqlite").path)
        defer { try? database.close() }
        return try database.rows(sql) { $0.texts }
    }

    @discardableResult
    func apply(_ payloads: [Proposal.Payload]) throws -> CentreApplied {
        let applications = payloads.map { payload in
            defer { next += 1 }
            let proposal = Proposal(leaderMilliseconds: leaderMilliseconds, payload: payload)
            history.append(proposal.encoded())
            return CentreStore.Application.proposal(
                LogPosition(index: LogIndex(next), term: 1), preparer.prepare(payload: proposal.encoded()))
        }
        let applied = try store.apply(applications)
        compareOpenCounts()
        compareDocumentCount()
        // A rewound store has no facts until its persons are derived.
        if FeedMirror.followsFixtures, !hasLostPersons { try mirror.follow(store) }
        if FeedMirror.followsFixtures || WatchOracle.followsFixtures { try watchOracle.compare(store) }
        return applied
    }

    /// Encodes an entry of the centre itself, with a stamp after the previous one.
    func entry(_ body: Entry.Body) -> [UInt8] {
        ownStamp = ownStamp.next(now: leaderMilliseconds)
        return EntryCodec.encode(Entry(stamp: ownStamp, seen: 0, body: body))
    }

    @discardableResult
    func own(_ body: Entry.Body) throws -> OwnOutcome {
        guard case .own(let outcomes) = try apply([.own([entry(body)])]).entries[0].result else {
            preconditionFailure("a proposal of the centre returned another kind of outcome")
        }
        return outcomes[0]
    }

    /// Applies empty proposals until no work is deferred, as a leader does.
    func finishDeferredWork() throws {
        while try apply([.own([])]).nextDue == Day(0) {}
    }

    /// Issues a token and seats a territory with it.
    func seat(_ territory: String) throws -> TestTerritory {
        let hash = Array("token of \(territory) \(next)".utf8)
        try own(
            .control(
                .tokenIssued(
                    hash: hash, role: "territory", territory: territory, expires: leaderMilliseconds + 3_600_000,
                    officer: "operator")))
        let seated = try own(
            .control(
                .seated(
                    tokenHash: hash, name: territory.lowercased() + "-1", role: "territory", territory: territory,
                    author: AuthorNumber(0), seat: 0)))
        guard case .seated(_, let author, let seat) = seated else {
            preconditionFailure("the territory was not seated: \(seated)")
        }
        let writer = TestTerritory(territory: territory, author: author, seat: seat, catalogue: catalogue)
        writer.hidesNumbers = hidesNumbers
        return writer
    }

    /// Sends all waiting entries of a territory as one batch.
    @discardableResult
    func send(_ territory: TestTerritory) throws -> CentreApplied.Result {
        try apply([territory.batch()]).entries[0].result
    }
}

/// Log of a territory, written by the test.
final class TestTerritory {
    let territory: String
    let author: AuthorNumber
    let seat: UInt32
    private let catalogue: Catalogue
    private var chain: LogChain
    private var sent: LogChain
    private var waiting: [[UInt8]] = []
    private var serials: [String: UInt32] = [:]
    private var leaf: UInt64 = 0
    var stamp = Stamp(milliseconds: CentreFixture.noon)
    /// True to seal the numbers of cases and acts.
    var hidesNumbers = true
    /// True if the node has verified the sender's signature on the documents that are written from now on.
    var isSigned = false
    /// Origin of the entries that are written from now on.
    var origin: Origin?
    /// Earlier places of the documents that are written from now on.
    var formerPlaces: [FormerPlace] = []

    init(territory: String, author: AuthorNumber, seat: UInt32, catalogue: Catalogue) {
        self.territory = territory
        self.author = author
        self.seat = seat
        self.catalogue = catalogue
        chain = .genesis(cluster: CentreFixture.cluster, author: author.number)
        sent = chain
        append(.control(.started(nonceSalt: UInt64(author.number) * 1000, software: "test")))
    }

    func append(_ body: Entry.Body) {
        stamp = Stamp(bits: stamp.bits + 1)
        let bytes = EntryCodec.encode(
            Entry(stamp: stamp, seen: 0, body: body, origin: origin, formerPlaces: formerPlaces))
        chain.extend(bytes)
        waiting.append(bytes)
    }

    /// Writes a new document. Returns its provisional number.
    @discardableResult
    func register(
        _ kindCode: String, _ document: String, sender: String = "MVD", act: DocumentAct = .register,
        _ fields: [(String, Value)]
    ) -> String {
        let kind = kind(kindCode)
        var writes: [Write] = []
        for (path, value) in fields {
            guard let field = kind.field(path: path) else { preconditionFailure("\(kindCode) has no field \(path)") }
            writes.append(Write(field: field.number, place: UInt16(writes.count), value: value))
        }
        writes.sort { ($0.field, $0.place) < ($1.field, $1.place) }
        return write(act, kind, record: RecordName.id(sender: sender, document: document), sender, document, writes)
    }

    /// Writes a document that the checker has accepted, with its values in their order. Returns its address.
    @discardableResult
    func register(_ kind: CardKind, _ document: String, sender: String, _ values: [FieldValue]) -> LogAddress {
        let writes = values.enumerated().map { Write(field: $1.field, place: UInt16($0), value: $1.value) }
        write(.register, kind, record: RecordName.id(sender: sender, document: document), sender, document, writes)
        return last
    }

    /// Corrects or cancels a record. The writes replace the values that the author saw.
    @discardableResult
    func amend(
        _ act: DocumentAct, _ kindCode: String, record: (String, String), _ document: String, _ writes: [Write]
    ) -> String {
        write(
            act, kind(kindCode), record: RecordName.id(sender: record.0, document: record.1), record.0, document, writes
        )
    }

    @discardableResult
    private func write(
        _ act: DocumentAct, _ kind: CardKind, record: (high: UInt64, low: UInt64), _ sender: String,
        _ document: String, _ writes: [Write]
    ) -> String {
        let serial = serials[kind.code, default: 0] + 1
        serials[kind.code] = serial
        let number = Serial(year: 2026, serial: serial)
        let (clear, blocks) = split(writes, of: kind, document)
        append(
            .document(
                DocumentEntry(
                    act: act, record: RecordID(high: record.high, low: record.low), kind: kind.code,
                    edition: catalogue.newest.from, number: number, sender: sender, document: document, writes: clear,
                    blocks: blocks)))
        return ProvisionalNumber(territory: territory, kind: kind.code, number: number, seat: seat).text
    }

    private func split(
        _ writes: [Write], of kind: CardKind, _ document: String
    ) -> (clear: [Write], blocks: [SealedBlock]) {
        var clear: [Write] = []
        var slots: [UInt16: [Write]] = [0: []]
        var elements: UInt16 = 0
        for write in writes {
            switch kind.field(write.field)?.placement {
            case .text? where write.value != nil: slots[0, default: []].append(write)
            case .person(let slot)? where write.value != nil: slots[slot, default: []].append(write)
            case .eachPerson(let first)? where write.value != nil:
                slots[first + elements, default: []].append(write)
                elements += 1
            case .clear? where hidesNumbers && write.value != nil && kind.writtenNumbers.contains(write.field):
                slots[SealedBlock.numbersSlot, default: []].append(write)
            default: clear.append(write)
            }
        }
        let content = Digest(Array(repeating: UInt8(truncatingIfNeeded: writes.hashOfContent), count: 32))
        let blocks = slots.sorted { $0.key < $1.key }.map { slot, writes in
            leaf += 1
            return MirrorOpening.seal(
                writes, slot: slot, leaf: leaf, content: slot == 0 ? content : nil, isSigned: slot == 0 && isSigned)
        }
        return (clear, blocks)
    }

    func kind(_ code: String) -> CardKind {
        guard let kind = catalogue.newest.kind(code) else { preconditionFailure("no card kind \(code)") }
        return kind
    }

    /// Returns the waiting entries as a batch. The next batch continues after it.
    func batch() -> Proposal.Payload {
        defer {
            sent = chain
            waiting = []
        }
        return .batch(
            Proposal.Batch(
                author: author, first: sent.index + 1, previous: sent.digest, entries: waiting, digest: chain.digest))
    }

    var last: LogAddress { LogAddress(author: author, index: chain.index) }
}

extension [Write] {
    /// Number that is equal for equal content, and almost always different for different content.
    fileprivate var hashOfContent: UInt8 {
        reduce(into: UInt8(1)) { sum, write in
            let bytes = write.value?.canonicalBytes ?? []
            for byte in bytes { sum = sum &* 31 &+ byte }
        }
    }
}

/// Returns the fields of a person, which all cards share.
func person(iin: String? = nil, _ surname: String, _ name: String, birth: String? = "1985-07-07") -> [(String, Value)] {
    var fields: [(String, Value)] = [
        ("person.surname", .text(surname)), ("person.name", .text(name)),
    ]
    if let iin { fields.append(("person.iin", .text(iin))) }
    if let birth, let day = Day(text: birth) { fields.append(("person.birth_date", .day(day))) }
    return fields
}

/// Returns the fields of a person with a patronymic. Without one, namesakes with two numbers are no question.
func personWithFather(
    iin: String? = nil, _ surname: String, _ name: String, birth: String? = "1985-07-07"
) -> [(String, Value)] {
    person(iin: iin, surname, name, birth: birth) + [("person.patronymic", .text("Маратовна"))]
}

extension TestTerritory {
    /// Registers a card that a person is wanted.
    @discardableResult
    func registerWanted(_ document: String, iin: String = "850707100017", daysYounger: Int = 0) -> String {
        let birth = Day(year: 1985, month: 7, day: 7).adding(days: daysYounger)
        return register(
            "WN-1", document,
            [("wanted_ground", .text("INQ")), ("started", .day(Day(20_515))), ("case_no", .text("75-1"))]
                + person(iin: iin, "Әбенова", "Әсел", birth: birth.text))
    }

    /// Registers that the person of another card was detained.
    func registerDetained(_ document: String, of reference: String, iin: String = "850707100017") {
        register(
            "WN-2", document,
            [
                ("start_ref", .text(reference)), ("outcome", .text("DETAINED")), ("date", .day(Day(20_517))),
                ("person.iin", .text(iin)),
            ])
    }
}
