import CentreState
import Consensus
import Contract
import Law
import Records
import Roles
import Storage
import StoreBase
import TerritoryShard
import TestSupport
import Testing
import Vault
import Wire

@testable import Admin
@testable import LegalServices
@testable import Node
@testable import NodeBase
@testable import Replication

/// Deletion of keys after a destruction, at real nodes in this process.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ErasureRoundTests {
    /// A centre, and a territory with one record whose data were destroyed.
    private struct Cluster {
        let nodes: JoinedNodes
        let record: RecordID
        var service: CentreService { nodes.service }
        var node: TerritoryService { nodes.node }

        init() async throws {
            nodes = try await JoinedNodes()
            let (service, node) = (nodes.service, nodes.node)
            try await nodes.register(cards: [try #require(node.catalogue.newest.kind("WN-1")).example])
            let subject = try #require(try service.store.subjects.find(.iin("850707100017")).first)
            let parts = try service.store.personalData.lines(of: subject.members).flatMap(\.parts)
            record = try #require(parts.first).record
            let paper = ActRequest(number: "1-p", date: SystemClock.today, basis: "claim 1")
            for act in [
                PersonalAct(.block, number: 1, parts: parts, ground: "94-V/25/2/8", day: SystemClock.today),
                PersonalAct(.destroy, number: 1, ground: "94-V/25/2/8", day: SystemClock.today),
            ] {
                try await service.decisions.decide([.personal(act)], paper, Caller(officer: "officer:a"))
            }
            try await nodes.centre.until("the territory has confirmed the destruction") {
                try service.store.erasures.territories(confirming: 1) == ["KZ-39"]
            }
        }

        /// Returns the numbers of the record's blocks whose keys the territory has.
        func open() throws -> [UInt64] {
            let known = try #require(try node.node.index.known([record])[record])
            return try node.node.store.record(opening: known.opening).flatMap { stored -> [UInt64] in
                guard case .document(let document) = try EntryCodec.decode(stored.bytes).body else { return [] }
                // The numbers of cases stay readable for ever.
                return document.blocks.filter { $0.slot != SealedBlock.numbersSlot }.map(\.leaf).filter {
                    node.node.opener.leafKey(author: stored.at.author, leaf: $0) != nil
                }
            }
        }
    }

    private static let correction = """
        {"doc_id":"c1","form_code":"WN-1","kind":"COR","sender_subject":"POL-KZ-39","sender_unit":"Archive",\
        "official":"Omarova","doc_date":"2026-03-11","supersedes":"wn1-000004","correction_reason":"ERR",\
        "carrier":"PAPER","keyed_by":"Omarova","original_ref":"12","case_body":"Rudny"}
        """

    @Test func theHourlyRoundDeletesTheKeysOfLateCorrections() async throws {
        let cluster = try await Cluster()
        #expect(try cluster.open().isEmpty)
        let outcome = try await cluster.node.submit(
            Array(Self.correction.utf8), kind: nil, caller: Caller(officer: "clerk"))
        guard case .registered = outcome else {
            Issue.record("the correction was refused: \(outcome)")
            return
        }
        #expect(try !cluster.open().isEmpty, "a new block has a new key")

        var rounds = ErasureRounds()
        let start = ContinuousClock.now
        try rounds.run(at: start) { true }
        try rounds.run(at: start + .seconds(3_599)) { () throws(NodeError) in try cluster.node.eraseAll() }
        #expect(try !cluster.open().isEmpty, "the round is not due yet")
        try rounds.run(at: start + .seconds(3_600)) { () throws(NodeError) in try cluster.node.eraseAll() }
        #expect(try cluster.open().isEmpty)
        try await cluster.nodes.close()
    }

    /// The first transaction keeps the node from deleting the key, the second from removing its bytes.
    @Test(arguments: ["BEGIN IMMEDIATE", "BEGIN; SELECT count(*) FROM nodes"])
    func aDeletionThatTheKeyringRefusesIsRepeated(transaction: String) async throws {
        let cluster = try await Cluster()
        let outcome = try await cluster.node.submit(
            Array(Self.correction.utf8), kind: nil, caller: Caller(officer: "clerk"))
        guard case .registered = outcome else {
            Issue.record("the correction was refused: \(outcome)")
            return
        }
        let (files, author) = (cluster.node.files, cluster.node.node.seat.author.number)
        let leaves = try cluster.open()
        #expect(!leaves.isEmpty)
        let other = try Storage.Connection(path: files.directory.keyring)
        try other.execute("PRAGMA busy_timeout=5000; \(transaction)")
        #expect(throws: NodeError.self) { try cluster.node.eraseAll() }
        try other.execute("ROLLBACK")
        try other.close()

        try cluster.node.eraseAll()
        #expect(try TestFile.bytes(files.directory.keyring + "-wal").isEmpty)
        for leaf in leaves { #expect(try files.keyring.leafKey(author: author, leaf: leaf) == nil) }
        #expect(try cluster.open().isEmpty)
        try await cluster.nodes.close()
    }

    /// Two exports before the first receipt name the same reply key.
    @Test func aRoundKeepsTheKeyOfAReceiptThatIsStillOnItsWay() async throws {
        let cluster = try await Cluster()
        let (node, service, caller) = (cluster.node, cluster.service, Caller(officer: "operator"))
        var receipts: [[UInt8]] = []
        for _ in 1...2 {
            let bundle = try await node.bundleFiles.export(BundlePartQuestion(), caller: caller)
            _ = try await service.imports.take(bundle.frame, isCheck: false, caller: caller)
            receipts.append(
                try await service.imports.receipt(BundlePartQuestion(territory: "KZ-39"), caller: caller).frame)
        }
        // With a line, the other receipt is not needed.
        try await cluster.nodes.centre.close()
        try await cluster.nodes.centre.until("the line is closed") { node.node.lines.count == 0 }
        for receipt in receipts {
            let taken = try await node.importBundle(receipt, isCheck: false, caller: caller)
            #expect(taken.outcome == .taken)
            try node.eraseAll()
        }
        let keys = BundleKeys(keyring: node.files.keyring)
        #expect(try keys.reply(1)?.isUsed == true)
        try await cluster.nodes.territory.stop()
    }

    /// After a restore, store and keyring can be of different ages.
    @Test func aCentreCarriesOutOrdersThatItsKeyringHasNotSeen() async throws {
        let cluster = try await Cluster()
        let (keys, store) = (cluster.service.keys, cluster.service.store)
        let last = try store.erasures.last()
        try await cluster.nodes.centre.until("the centre has deleted the keys") { try keys.erased().number == last }
        #expect(last > 0)
        try keys.keyring.store(CentreKeys.Erased().bytes, name: CentreKeys.Erased.name)
        #expect(try !keys.eraseMissed())
        #expect(try keys.erased().number == last)
        // A keyring that knows later destructions than the store must not skip the next ones.
        try keys.keyring.store(CentreKeys.Erased(number: 900, index: 4_000).bytes, name: CentreKeys.Erased.name)
        #expect(try keys.eraseMissed())
        #expect(try keys.erased().number == last)
        try await cluster.nodes.close()
    }

    /// A destruction reads the journal in groups of entries, to its beginning.
    @Test func aDestructionFindsTheOldestLookThatNamesThePerson() async throws {
        let nodes = try await JoinedNodes()
        let number = "850707100017"
        var caller = Caller(officer: "officer:a")
        caller.purpose = "check of \(number)"
        try await nodes.service.writeJournal("person.find", terms: "iin \(number)", caller)
        caller.purpose = "check"
        for _ in 0..<101 { try await nodes.service.writeJournal("person.find", terms: "iin 520314100012", caller) }
        var person = PartyIdentity(slot: 1, isEntity: false)
        person.iin = number
        let journal = nodes.service.store.journal
        let searches = try await UnfoundSearches(for: [person]).find(in: journal, limit: 9, inGroupsOf: 1)
        let reasons = try await NamingReasons(persons: [person], subjects: [])
            .find(in: journal, limit: 9, inGroupsOf: 1)
        #expect(searches.count == 1)
        #expect(reasons.compactMap(\.look) == searches.map { LogAddress(author: .centre, index: $0) })

        // If there are too many, the latest ones are destroyed.
        caller.purpose = "check of \(number)"
        try await nodes.service.writeJournal("person.find", terms: "iin 520314100012", caller)
        let naming = NamingReasons(persons: [person], subjects: [])
        try await nodes.centre.until("the journal has the look") {
            try await naming.find(in: journal, limit: 9).count == 2
        }
        let latest = try await naming.find(in: journal, limit: 1)
        #expect(latest.count == 1 && latest != reasons)
        try await nodes.close()
    }

    @Test func aRoundThatFailsOrMustWaitStaysDue() throws {
        var rounds = ErasureRounds()
        let start = ContinuousClock.now
        try rounds.run(at: start) { false }
        #expect(throws: NodeError.self) {
            try rounds.run(at: start) { () throws(NodeError) in throw NodeError(.busy, "The disk is full.") }
        }
        var count = 0
        for seconds in [1, 2, 3_600, 3_601] {
            try rounds.run(at: start + .seconds(seconds)) {
                count += 1
                return true
            }
        }
        #expect(count == 2)
    }
}

struct UnfoundSearchTests {
    @Test(arguments: [
        (Limits.personalParts, 0, true), (0, Limits.personalParts, true), (Limits.personalParts - 1, 1, false),
    ])
    func aDestructionSaysIfLooksCanBeLeft(searches: Int, reasons: Int, areLeft: Bool) {
        func act(_ verb: PersonalAct.Verb, _ parts: [PersonalAct.Part], looks: [EntryIndex] = []) -> Decision {
            let act = PersonalAct(
                verb, number: 1, parts: parts, ground: "94-V/25/2/8", day: Day(20_500), looks: looks)
            let paper = Decision.Act(number: "1-p", date: Day(20_500), basis: "claim 1", officer: "officer:a")
            return Decision(act: paper, matter: .personal(act))
        }
        let typed = (0..<reasons).map { place in
            PersonalAct.Part.reasons(of: LogAddress(author: .centre, index: EntryIndex(place + 1)))
        }
        var register = PersonalRegister()
        register.apply(act(.block, [PersonalAct.Part(record: RecordID(high: 1, low: 2), slot: 1)]))
        register.apply(act(.destroy, typed, looks: (0..<searches).map { EntryIndex($0 + 1) }))
        #expect(register.matters[1]?.canLeaveLooks == areLeft)
    }

    @Test func termsNameAPersonByANumberOrByAnyTwoFacts() {
        var person = PartyIdentity(slot: 1, isEntity: false)
        person.iin = "850707100017"
        person.name = PartyIdentity.Name(surname: "Әбенова", name: "Әсел", patronymic: "")
        person.birthDay = Day(text: "1985-07-07")
        person.documentNumbers = ["N12345678"]
        let searches = AuditedPersonMatcher([person])
        for terms in [
            "iin 850707100017", "name ӘБЕНОВА Әсел 1985-07-07", "850707100017 2026/00000012",
            "name Әбенова  1985-07-07", "name    N12345678", "name Серікова Динара  N 12345678",
        ] {
            #expect(searches.isNamed(in: terms), "\(terms)")
        }
        for terms in [
            "iin 520314100012", "name Әбенова Ерлан", "name Әбенова  1990-07-07", "name  Әсел", "name    N12345679", "",
        ] {
            #expect(!searches.isNamed(in: terms), "\(terms)")
        }
        #expect(!AuditedPersonMatcher([]).isNamed(in: "name Әбенова Әсел"))
    }

    @Test func aSearchByTwoWordsWithTheSameSoundNamesTheirBearer() {
        var person = PartyIdentity(slot: 0, isEntity: false)
        person.name = PartyIdentity.Name(surname: "Ахметов", name: "Ахмет", patronymic: "Болатұлы")
        #expect(AuditedPersonMatcher([person]).isNamed(in: "name Ахметов Ахмет"))
        #expect(!AuditedPersonMatcher([person]).isNamed(in: "name Ахметов Ерлан"))
        #expect(!AuditedPersonMatcher([person]).isNamed(in: "name Ахметов  1985-07-07"))
    }

    @Test(arguments: [
        ("Ахметов", "Ержан", "name Akhmetov Yerzhan 1990-01-01", true),
        ("Ахметов", "Ержан", "name Akhmetov Yerlan 1990-01-01", false),
        ("Ахметов Ержан", "Ержан", "name Серіков Ержан", false),
        ("Ахметова-Серік", "Әсел", "name Ахметова Асел", true), ("Ахметов Ержан", "", "name Ахметов Ержан", true),
        ("Ахметов", "Марат", "name Ахметов Март 1990-01-01", true),
        ("", "Сухарто", "name Sukharto  1990-01-01", true), ("", "Сухарто", "name Akhmetov Sukharto", false),
    ])
    func namesAreComparedAsTheSearchForPersonsDoes(surname: String, name: String, terms: String, isNamed: Bool) {
        var person = PartyIdentity(slot: 1, isEntity: false)
        person.name = PartyIdentity.Name(surname: surname, name: name, patronymic: "")
        #expect(AuditedPersonMatcher([person]).isNamed(in: terms) == isNamed)
    }
}

/// Keys of a rebuilt node after many destructions. Each destroyed block adds up to 39 nodes to a key tree.
struct KeyringPartTests {
    @Test func manyKeysAreSentInSeveralMessages() throws {
        let key = try #require(Secret([UInt8](repeating: 0xAB, count: 32)))
        let nodes = (0..<120_000 as Range<UInt64>).map {
            KeyringCopy.Node(author: .max >> 9, depth: 40, place: (1 << 40) - 1 - $0, key: key)
        }
        let copy = KeyringCopy(
            nodes: nodes, punctured: [.init(author: 4, leaf: 7)], secrets: [.init(name: "index", bytes: [1])])
        let parts = copy.parts
        #expect(parts.count == 5)
        for part in parts {
            #expect(Message.peer(.keys(number: 0, part)).encoded().count < Limits.frameBytes / 2)
        }
        #expect(KeyringCopy(joining: parts) == copy)
        #expect(KeyringCopy(nodes: Array(nodes.prefix(9))).parts.count == 1)
    }
}
