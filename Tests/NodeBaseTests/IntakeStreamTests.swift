import Law
@testable import NodeBase
@testable import Records
import Roles
import Storage
import StoreBase
import Synchronization
import TerritoryShard
import TestSupport
import Testing
import Vault
import Wire

/// Uploads to a store that the test controls.
struct IntakeStreamTests {
    /// Store that registers every draft under the next number, after a delay.
    private final class Store: DraftStore {
        private struct State {
            var submitted = 0
            var durable = 0
            var durableAtRead: Int?
            var durableAtComparison: Int?
            var refused: [String] = []
        }

        private let state = Mutex(State())
        private let refusal: SubmitOutcome?
        private let record: Records.RecordView?
        private let contradiction: [ReferenceContradiction]
        private let registered: Set<String>?

        /// - Parameters:
        ///   - refusal: outcome of every draft, or nil to register the drafts.
        ///   - record: record of every document, or nil if the store knows none.
        ///   - contradiction: problems of every document that refers to another record.
        ///   - registered: ids of documents that were registered earlier, or nil for all documents.
        init(
            refusal: SubmitOutcome? = nil, record: Records.RecordView? = nil,
            contradiction: [ReferenceContradiction] = [],
            registered: Set<String>? = nil
        ) {
            self.refusal = refusal
            self.record = record
            self.contradiction = contradiction
            self.registered = registered
        }

        /// Number of durable drafts at the time when the upload read a record; nil if it read none.
        var durableAtRead: Int? { state.withLock { $0.durableAtRead } }

        /// The same for the comparison of a card with the records to which it refers.
        var durableAtComparison: Int? { state.withLock { $0.durableAtComparison } }

        /// Refused cards that the upload has counted: `2 POLICE-75`.
        var refused: [String] { state.withLock { $0.refused } }

        func noteRefused(_ count: Int, of sender: String) {
            state.withLock { $0.refused.append("\(count) \(sender)") }
        }

        private func outcome(of number: Int) -> SubmitOutcome {
            refusal
                ?? .registered(
                    at: LogAddress(author: AuthorNumber(4), index: EntryIndex(number)),
                    number: Serial(year: 2026, serial: UInt32(number)))
        }

        func submit(_ drafts: [Draft]) -> Reply<[SubmitOutcome]> {
            let count = drafts.count
            let first = state.withLock { state in
                defer { state.submitted += count }
                return state.submitted + 1
            }
            let outcomes = (first..<first + count).map(outcome)
            let reply = Reply<[SubmitOutcome]>()
            Task {
                // An upload that does not wait for the sync continues during this time.
                for _ in 0..<100 { await Task.yield() }
                state.withLock { $0.durable += count }
                reply.give(outcomes)
            }
            return reply
        }

        func shown(_ document: RecordID) async throws(NodeError) -> ShownRecord? {
            state.withLock { $0.durableAtRead = $0.durable }
            return record.map { ShownRecord(record: RecordID(high: 1, low: 1), view: $0) }
        }

        func problemOfBlock(on document: RecordID) throws(NodeError) -> Problem? { nil }

        func document(of sender: String, inRecord number: String) throws(NodeError) -> RecordID? { nil }

        func renewed(_ drafter: Drafter) -> Drafter { drafter }

        func checkPart(_ document: CheckedDocument, role: String?) async throws(NodeError) -> SubmissionOutcome {
            .sound(warnings: [])
        }

        func takePart(_ document: CheckedDocument, role: String?) async throws(NodeError) -> SubmissionOutcome {
            .refused([])
        }

        func refuted(_ documents: [CheckedDocument]) async throws(NodeError) -> [[ReferenceContradiction]] {
            state.withLock { $0.durableAtComparison = $0.durable }
            return documents.map { _ in contradiction }
        }

        func numberIfRepeated(_ document: CheckedDocument) throws(NodeError) -> String? {
            registered?.contains(document.document) ?? true ? "the earlier number" : nil
        }

        func provisional(kind: String, number: Serial, by author: AuthorNumber) -> String { "\(number.serial)" }
    }

    private let folder: TemporaryFolder
    private let keyring: Keyring
    private let catalogue: Catalogue

    init() throws {
        folder = try TemporaryFolder()
        keyring = try NodeKeyTests.keyring(in: folder)
        catalogue = try Catalogue.embedded()
    }

    private func upload(
        _ documents: [String], to store: Store, sender: String? = nil, checkWithin capacity: DryRun.Capacity? = nil
    ) async throws -> [SubmissionOutcome] {
        let secret = SystemRandom.secret()
        let drafter = Drafter(
            law: NationLaw(catalogue: catalogue, cluster: [UInt8](repeating: 3, count: 16), authorities: []),
            sealer: BlockSealer(
                author: AuthorNumber(4), tree: KeyTree(seed: secret), salt: 1,
                leaves: try LeafCounter(keyring: keyring),
                dictionaries: BlockDictionaries(catalogue)),
            blind: BlindIndexKey(secret), territory: "KZ-39")
        // The clock shows 20 December 2026.
        let stream = IntakeStream(
            store: store, drafter: drafter, kind: nil, sender: sender, counting: capacity == nil ? .none : .only,
            clock: { 1_797_724_800_000 })
        if let capacity { await stream.limitCheck(to: capacity) }
        let reading = Task {
            var outcomes: [SubmissionOutcome] = []
            while let next = try await stream.next() { outcomes += next }
            return outcomes
        }
        var bytes: [UInt8] = []
        var lines: [Range<Int>] = []
        for document in documents {
            lines.append(bytes.count..<bytes.count + document.utf8.count)
            bytes += document.utf8
        }
        try await stream.send(DocumentLines(bytes: bytes, lines: lines))
        await stream.finish()
        return try await reading.value
    }

    private func card(_ id: String) throws -> String {
        try #require(catalogue.newest.kind("WN-1")).example.replacing("wn1-000004", with: id)
    }

    private func referringCard(_ id: String) throws -> String {
        try #require(catalogue.newest.kind("WN-2")).example
            .replacing("POL-KZ-75", with: "POL-KZ-39").replacing("KZ-75", with: "KZ-39")
            .replacing("1526384", with: "1519928").replacing("wn2-000003", with: id)
    }

    /// Returns the record that these acts make, without any value.
    private static func record(_ acts: [DocumentAct]) -> Records.RecordView {
        var state = RecordState()
        for (place, act) in acts.enumerated() {
            let at = LogAddress(author: AuthorNumber(4), index: EntryIndex(place + 1))
            let stamp = Stamp(milliseconds: UInt64(place + 1))
            state.apply(RecordState.Source(at: at, act: act, stamp: stamp, suspect: false), clear: [], opened: [])
        }
        return state.view { _ in false }
    }

    private static func number(_ outcome: SubmissionOutcome) -> String? {
        switch outcome {
        case .registered(let number, _), .repeated(let number): number
        case .refused, .sound: nil
        }
    }

    @Test func outcomesHaveTheOrderOfTheLines() async throws {
        let outcomes = try await upload([card("a"), "{}", card("b")], to: Store())
        #expect(outcomes.map(Self.number) == ["1", nil, "2"])
    }

    @Test func aTokenOnlySubmitsDocumentsOfItsSender() async throws {
        #expect(try await upload([card("a")], to: Store(), sender: "POL-KZ-39").map(Self.number) == ["1"])
        let outcomes = try await upload([card("a")], to: Store(), sender: "COURT-10")
        guard case .refused(let problems)? = outcomes.first else {
            Issue.record("the document was stored: \(outcomes)")
            return
        }
        #expect(problems.map(\.code) == ["V002"] && problems.map(\.path) == ["sender_subject"])
        let texts = problems.flatMap { [$0.message.en, $0.message.kk, $0.message.ru] }
        #expect(Set(texts).count == 3 && texts.allSatisfy { $0.contains("COURT-10") && $0.contains("POL-KZ-39") })
    }

    /// A card that an officer types can be refused for a slip of the officer.
    @Test func onlyRefusalsOfASendersProgramAreCounted() async throws {
        let store = Store()
        _ = try await upload(["{}", card("a"), "{}"], to: store, sender: "POL-KZ-39")
        #expect(store.refused == ["2 POL-KZ-39"])
        _ = try await upload(["{}"], to: store)
        _ = try await upload([card("b")], to: store, sender: "POL-KZ-39")
        #expect(store.refused.count == 1)
    }

    /// Corrects the document `a`, which is in the same upload or was registered earlier.
    private static let correction = """
        {"doc_id":"c","form_code":"WN-1","kind":"COR","case_body":"Rudny","sender_subject":"POL-KZ-39",\
        "sender_unit":"Archive","official":"Omarova","doc_date":"2026-03-11","supersedes":"a",\
        "correction_reason":"ERR"}
        """

    /// A correction replaces values that its author saw, and they can be in an earlier line.
    @Test func aCorrectionWaitsUntilEarlierDocumentsAreDurable() async throws {
        let store = Store()
        let outcomes = try await upload([card("a"), card("b"), Self.correction], to: store)
        #expect(store.durableAtRead == 2)
        #expect(outcomes.map(Self.number) == ["1", "2", nil], "the store does not know the record")
    }

    /// Otherwise each correction of a stream would wait for two syncs.
    @Test func aCorrectionOfAnEarlierRecordWaitsForNothing() async throws {
        let store = Store(record: Self.record([.register]))
        let outcomes = try await upload([card("b"), card("d"), Self.correction, card("e")], to: store)
        #expect(store.durableAtRead == 0)
        #expect(outcomes.map(Self.number) == ["1", "2", "3", "4"])
    }

    /// The second correction names another document of the record, so only the store knows that the record is the same.
    @Test func aSecondCorrectionOfARecordWaitsForTheFirst() async throws {
        let store = Store(record: Self.record([.register]))
        let second = Self.correction.replacing("\"c\"", with: "\"d\"").replacing("\"a\"", with: "\"b\"")
        let outcomes = try await upload([Self.correction, second], to: store)
        #expect(store.durableAtRead == 1)
        #expect(outcomes.map(Self.number) == ["1", "2"])
    }

    @Test func aDocumentWithOtherBytesButTheSameContentIsARepeat() async throws {
        let store = Store(refusal: .otherContent)
        #expect(try await upload([card("a")], to: store) == [.repeated(number: "the earlier number")])
    }

    @Test func aDocumentWithOtherContentUnderAKnownIdIsRefused() async throws {
        let store = Store(refusal: .otherContent, registered: [])
        #expect(try await upload([card("a")], to: store) == [.refused([.otherContent])])
        #expect(Problem.otherContent.code == "V004")
    }

    /// The correction can change the record to which the card refers.
    @Test func aReferringCardWaitsForTheCorrectionBeforeIt() async throws {
        let store = Store(record: Self.record([.register]))
        let outcomes = try await upload([card("a"), Self.correction, referringCard("new")], to: store)
        #expect(outcomes.map(Self.number) == ["1", "2", "3"])
        #expect(store.durableAtComparison == 2)
    }

    /// The record was cancelled after the first upload, so the correction no longer fits it.
    @Test func aCorrectionSentAgainIsARepeatAlthoughTheRecordHasChanged() async throws {
        let store = Store(record: Self.record([.register, .correct, .cancel]))
        #expect(try await upload([Self.correction], to: store) == [.repeated(number: "the earlier number")])
    }

    /// The record to which the card refers was cancelled after the first upload.
    @Test func aReferringCardSentAgainIsARepeatAlthoughItsReferenceNoLongerHolds() async throws {
        let problem = Problem(refusal: "V403", field: "start_ref")
        let store = Store(contradiction: [ReferenceContradiction(problem)], registered: ["old"])
        let outcomes = try await upload(
            [referringCard("new"), card("a"), referringCard("old"), card("b")], to: store)
        #expect(
            outcomes.map(Self.number) == [nil, "1", "the earlier number", "2"], "a new card is still refused")
        #expect(outcomes.first == .refused([problem]))
    }

    @Test func aFileWithTheNumberOfAWrongCardIsRegisteredWithAWarning() async throws {
        var problem = Problem(refusal: "V403", field: "start_ref")
        let store = Store(contradiction: [ReferenceContradiction(problem, isByNumber: true)], registered: [])
        let outcomes = try await upload([referringCard("new"), card("a")], to: store)
        #expect(outcomes.map(Self.number) == ["1", "2"])
        guard case .registered(_, let warnings)? = outcomes.first else {
            Issue.record("the first card is not registered")
            return
        }
        problem.severity = .warning
        #expect(warnings.last == problem)
    }

    @Test func aCheckBeyondItsMemoryLimitsMarksTheCardsThatItCannotCompare() async throws {
        let cards = try [card("b"), card("a"), card("b"), card("a"), Self.correction]
        func check(_ capacity: DryRun.Capacity) async throws -> [String] {
            try await upload(cards, to: Store(registered: []), checkWithin: capacity).map { outcome in
                switch outcome {
                case .sound(let warnings):
                    (["ok"] + warnings.map(\.code).filter { $0 == "D024" }).joined(separator: " ")
                case .repeated: "repeat"
                case .registered, .refused: "\(outcome)"
                }
            }
        }
        #expect(try await check(.init()) == ["ok", "ok", "repeat", "repeat", "ok"])
        #expect(try await check(.init(bytes: 1)) == ["ok", "ok", "repeat", "repeat", "ok D024"])
        #expect(try await check(.init(documents: 1)) == ["ok", "ok D024", "repeat", "ok D024", "ok D024"])
    }
}
