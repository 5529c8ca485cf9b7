import Accounts
import CentreState
import Law
import Records
import Roles
import Storage
import StoreBase
import StoreFixtures
import Testing
import Vault
import Wire

/// Compares the index of the audit log with a scan.
struct AuditIndexTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory
    private let number: String
    private let subject: SubjectNumber
    private let persons: [PartyIdentity]

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
        number = almaty.register(
            "CR-2", "P1", person(iin: "850707100017", "Абенова", "Асел") + [("status", Value.text("SUSP"))])
        try fixture.send(almaty)
        subject = try #require(try fixture.store.subjects.find(.iin("850707100017")).first).number
        persons = try fixture.store.subjects.identities(of: [subject])
        try fixture.own(search("iin 850707100017", by: "officer:aliya at KZ-75", leaf: 900))
        try fixture.own(search("name Abenova Asel", reason: "жалоба Абеновой А.", leaf: 902))
        try show(number, reason: "Асел Абенова", leaf: 904)
    }

    private func block(_ texts: [(FieldNumber, String)], slot: UInt16 = 0, leaf: UInt64) -> SealedBlock {
        let writes = texts.enumerated().map { Write(field: $1.0, place: UInt16($0), value: .text($1.1)) }
        return MirrorOpening.seal(writes, slot: slot, leaf: leaf, content: nil)
    }

    private func search(
        _ terms: String, reason: String = "patrol", by officer: String = "officer:marat", leaf: UInt64
    ) -> Entry.Body {
        .access(
            AccessEntry(
                officer: officer, action: "person.find", subjects: [], position: 1,
                block: block([(1, reason)], leaf: leaf),
                terms: block([(3, terms)], slot: AccessEntry.termsSlot, leaf: leaf + 1)))
    }

    private func show(_ record: String, reason: String = "patrol", leaf: UInt64) throws {
        let notes = block([(1, reason), (3, record)], leaf: leaf)
        almaty.append(
            .access(
                AccessEntry(officer: "officer:aliya", action: "record.show", subjects: [], position: 0, block: notes)))
        try fixture.send(almaty)
    }

    /// Adds more entries than one step of the backfill indexes.
    private func addStrangers() throws {
        for group in 0..<6 as Range<UInt64> {
            let leaves = (0..<50 as Range<UInt64>).map { 1_000 + group * 100 + $0 * 2 }
            let bodies = leaves.map { search("name Омарова Асел", reason: "Омарова Асел, дело \($0)", leaf: $0) }
            try fixture.apply([.own(bodies.map(fixture.entry))])
            try show("KZ-75/2026/CR-2/000002-P", leaf: 2_000 + group)
        }
    }

    /// Makes queries scan the log, and leaves new entries out of the index.
    private func disableIndex() throws { try fixture.edit("DELETE FROM counter WHERE name = 'audit indexed'") }

    private struct Found: Equatable {
        var searches: [EntryIndex] = []
        var reasons: [LogAddress] = []
        var reads: [LogAddress] = []
    }

    /// Returns the entries about the person, and the number of decrypted texts and rows that were tested.
    private func find() throws -> (found: Found, tested: Int) {
        let (journal, sought) = (fixture.store.journal, AuditedPersonMatcher(persons))
        let marks = PersonMarks(person: persons, others: [])
        var (found, tested) = (Found(), 0)
        func counted(_ result: Bool) -> Bool {
            tested += 1
            return result
        }
        found.searches = try journal.unfound(for: sought, before: nil, examined: 999) {
            counted(sought.isNamed(in: $0))
        }.searches
        found.reasons = try journal.reasons(with: marks.indexTerms, before: nil, examined: 999) {
            counted(marks.isPersonIdentified(in: $0))
        }.looks
        found.reads = try journal.looks(of: [number], at: ["KZ-75"], officer: nil, action: nil, limit: 9) { row in
            counted(row.opened.contains { $0.value == .text(number) })
        }.map(\.at)
        return (found, tested)
    }

    @Test func readsAboutStrangersAddNoWorkToTheSearchesForAPerson() throws {
        let before = try find()
        #expect(before.found.searches.count == 2 && before.found.reasons.count == 2 && before.found.reads.count == 1)
        try addStrangers()
        #expect(try find() == before)
    }

    @Test func resultsAreCompleteDuringTheBackfillAndVotersStoreTheSameRows() throws {
        try disableIndex()
        try addStrangers()
        let scanned = try find()
        try fixture.upgrade(from: 5)
        #expect(try find() == scanned)
        try fixture.own(search("iin 850707100017", leaf: 3_000))
        try show(number, leaf: 3_002)
        let day = Day(milliseconds: CentreFixture.noon)
        let (during, counts) = (try find(), try fixture.store.journal.lookCounts(on: day...day))
        try fixture.reopen()
        try fixture.finishDeferredWork()
        let after = try find()
        #expect(after.found == during.found && after.tested < 10 && during.tested > 600)
        #expect(try fixture.store.journal.lookCounts(on: day...day) == counts)
        #expect(try fixture.store.journal.unusualReaders(on: day) == [AuditedOfficer("officer:marat")])
        let voter = try CentreFixture(isStarted: false)
        try voter.replay(fixture, inGroupsOf: 3)
        let (own, theirs) = (try fixture.store.check.stateDigests(), try voter.store.check.stateDigests())
        #expect(own.tables.map(\.digest) == theirs.tables.map(\.digest))
    }

    @Test func filtersFindTheSameEntriesAsAScan() throws {
        let end = fixture.leaderMilliseconds + 1_000
        func lists() throws -> [[LogAddress]] {
            var lists: [[LogAddress]] = []
            for officer in [nil, "aliya", "officer:aliya at KZ-75", "officer:marat", "operator", "dana"] {
                for action in [nil, "person.find", "record.show", "token.issued"] {
                    for territory in [nil, "KZ-75", "centre", "KZ-10"] {
                        let part = CentreAuditLog.Part(to: end, territory: territory)
                        let rows = try fixture.store.journal.rows(officer: officer, action: action, in: part, limit: 2)
                        lists.append(rows.map(\.at))
                    }
                }
            }
            return lists
        }
        let indexed = try lists()
        try disableIndex()
        #expect(try lists() == indexed)
    }

    @Test func aReasonWithTooManyTermsIsStillFound() throws {
        let reason = (0...2_000).map { String($0) }.joined(separator: " ") + " Абенова Асел"
        try fixture.own(search("iin 520314100012", reason: reason, leaf: 3_000))
        #expect(try find().found.reasons.count == 3)
    }

    @Test(arguments: [true, false])
    func destroyedTextsLeaveNoTokens(isIndexedFirst: Bool) throws {
        if !isIndexedFirst { try disableIndex() }
        let found = try find().found
        let parts = try fixture.store.personalData.lines(of: [subject]).flatMap(\.parts)
        try fixture.decide(PersonalAct(.block, number: 1, parts: parts, ground: "94-V/25/2/8", day: Day(20_515)))
        try fixture.decide(
            PersonalAct(
                .destroy, number: 1, parts: found.reasons.map(PersonalAct.Part.reasons), ground: "94-V/25/2/8",
                day: Day(20_515), looks: found.searches))
        if !isIndexedFirst {
            try fixture.upgrade(from: 5)
            try fixture.finishDeferredWork()
        }
        #expect(try find() == (Found(), 0))
        #expect(try fixture.rows("SELECT at FROM audit_block").isEmpty)

        let destroyed = try fixture.store.erasures.orders(after: 0, limit: 99).map(\.leaf)
        let restored = try CentreFixture(isStarted: false, opening: NewerKeyring(destroyed: Set(destroyed)))
        try restored.replay(fixture, inGroupsOf: 3)
        for query in ["audit_term", "audit_block", "audit_count"].map({ "SELECT * FROM " + $0 }) {
            #expect(try restored.rows(query) == fixture.rows(query), "a replay without the keys ends with equal rows")
        }
    }
}

/// Decryptor that already lacks the keys of audit log blocks which a later entry destroys.
private struct NewerKeyring: BlockDecryptor {
    let destroyed: Set<UInt64>

    func open(_ entry: AccessEntry, at address: LogAddress, salt: UInt64) -> [Write]? {
        var rest = entry
        if let block = entry.block, destroyed.contains(block.leaf) { rest.block = nil }
        if let terms = entry.terms, destroyed.contains(terms.leaf) { rest.terms = nil }
        return MirrorOpening().open(rest, at: address, salt: salt)
    }

    func open(_ entry: DocumentEntry, at address: LogAddress, salt: UInt64) -> [OpenedBlock] {
        MirrorOpening().open(entry, at: address, salt: salt)
    }

    func leafKey(author: AuthorNumber, leaf: UInt64) -> Secret? { MirrorOpening().leafKey(author: author, leaf: leaf) }

    func learn(_ catalogue: Catalogue) {}
}
