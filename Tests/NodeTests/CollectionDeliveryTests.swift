import CentreState
import Contract
import Law
import Reports
import StoreBase
import TerritoryShard
import Testing

@testable import LegalServices
@testable import Node
@testable import NodeBase
@testable import Replication

/// Copies of electronic collections that leave the centre, and their receipts.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct CollectionDeliveryTests {
    private static let analyst = Caller(officer: "officer:analyst", role: .analyst)
    private static let file = CollectionRequest.digest(of: Array("figures".utf8))

    private static func copies(
        at node: CentreService, _ operation: Contract.Operation = .listCollections, _ body: [UInt8] = []
    ) async throws -> [CollectionsAnswer.Copy] {
        try CollectionsAnswer(json: try await node.ask(ServiceCall(operation, body: body, caller: analyst))).copies
    }

    /// Order 25 names two recipients of the collection on drugs, and leaves three groups unclear.
    @Test func aCopyIsHandedOverOnceAndNeverByAGuess() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let all = try await Self.copies(at: service).filter { $0.collection == "DRUGS" }
        let period = try #require(all.last?.period)
        func present() async throws -> [String] {
            try await Self.copies(at: service).filter { $0.collection == "DRUGS" && $0.period == period }.map(\.state)
        }
        #expect(try await present() == ["due", "due", "unclear", "unclear", "unclear"])

        func change(_ verb: String, for recipients: [String] = [], _ proof: String) async throws -> [String] {
            let request = CollectionRequest(
                verb: verb, collection: "DRUGS", period: period, recipients: recipients, proof: proof)
            return try await Self.copies(at: service, .changeCollections, request.bytes).flatMap(\.recipients)
        }
        for (verb, recipients, proof) in [
            ("take", [], "no digest"), ("confirm", ["GPO-LEAD"], "letter 7"), ("take", ["AP"], Self.file),
        ] as [(String, [String], String)] {
            await #expect(throws: NodeError.self) { _ = try await change(verb, for: recipients, proof) }
        }
        #expect(try await change("take", Self.file) == ["GPO-LEAD", "GPO-CLSSA"])
        await #expect(throws: NodeError.self, "nobody gets a file twice") { _ = try await change("take", Self.file) }
        #expect(try await change("confirm", for: ["GPO-LEAD"], "letter 7") == ["GPO-LEAD"])
        #expect(try await present() == ["received", "taken", "unclear", "unclear", "unclear"])
        let first = try await Self.copies(at: service).first { $0.collection == "DRUGS" && $0.period == period }
        #expect(first?.digest == Self.file && first?.receipt == "letter 7" && first?.taken != nil)
        #expect(try await change("take", for: ["GPO-LEAD"], Self.file) == ["GPO-LEAD"], "a lost file can be sent again")
        try await centre.close()
    }

    /// The act also holds for later periods.
    @Test func copiesOfAGroupGoToTheRecipientsWhomAnActNames() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        func listed(in period: String) async throws -> [[String]] {
            try await Self.copies(at: service).filter { $0.collection == "DRUGS" && $0.period == period }
                .map(\.recipients)
        }
        let periods = try await Self.copies(at: service).filter { $0.collection == "DRUGS" }.map(\.period)
        let (earlier, latest) = (try #require(periods.first), try #require(periods.last))
        #expect(earlier != latest)
        func assign(_ recipients: [String], from period: String) async throws -> [String] {
            let request = CollectionRequest(
                verb: "assign", collection: "DRUGS", period: period, recipients: recipients, proof: "order 45")
            return try await Self.copies(at: service, .changeCollections, request.bytes).flatMap(\.recipients)
        }
        for wrong in [[], ["AP"], ["AP", "CC", "SENATE"], ["AP", "MIA"], ["AP", "SENATE", "GPO-LEAD"]] {
            await #expect(throws: NodeError.self, "\(wrong)") { _ = try await assign(wrong, from: latest) }
        }
        #expect(try await assign(["SENATE", "AP"], from: latest) == ["AP", "SENATE"])
        let present = try await listed(in: latest)
        #expect(present.contains(["SENATE"]) && !present.contains(["AP", "CC", "SENATE"]) && present.count == 6)
        #expect(try await listed(in: earlier).contains(["AP", "CC", "SENATE"]), "the act is younger")
        let file = CollectionRequest(
            verb: "take", collection: "DRUGS", period: latest, recipients: ["SENATE"], proof: Self.file)
        #expect(try await Self.copies(at: service, .changeCollections, file.bytes).map(\.state) == ["taken"])

        #expect(try await assign(["AP", "CC"], from: earlier) == ["AP", "CC"])
        for period in [earlier, latest] {
            let corrected = try await listed(in: period)
            #expect(corrected.contains(["CC"]) && !corrected.contains(["SENATE"]), "the last act counts: \(period)")
        }
        try await centre.close()
    }

    /// The act often comes before its first period ends.
    @Test func anActForAPeriodThatHasNotEndedIsAnsweredWithItsCopies() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let today = SystemClock.today
        let coming = ReportSchedule.collections(of: service.law.catalogue, due: today...today.adding(days: 400))
        let next = try #require(coming.first { $0.collection.key == "DRUGS" && $0.period.lastDay >= today })
        func assign(from period: String) async throws -> [CollectionsAnswer.Copy] {
            let request = CollectionRequest(
                verb: "assign", collection: "DRUGS", period: period, recipients: ["AP", "SENATE"], proof: "order 45")
            return try await Self.copies(at: service, .changeCollections, request.bytes)
        }
        let copies = try await assign(from: next.period.text)
        #expect(copies.flatMap(\.recipients) == ["AP", "SENATE"])
        #expect(copies.allSatisfy { $0.period == next.period.text && $0.due == next.due.text && !$0.isLate })
        await #expect(throws: NodeError.self, "no collection is due for a month") {
            _ = try await assign(from: "2026-05")
        }
        try await centre.close()
    }

    @Test func aCollectionThatWaitsIsListedWithWhatEndsSoon() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let today = SystemClock.today
        let next = try #require(
            ReportSchedule.collections(of: service.law.catalogue, due: today...today.adding(days: 120)).first)
        func warnings(daysBefore days: Int) throws -> [ExpiryWarning] {
            let day = next.due.adding(days: -days)
            return try CollectionDelivery(
                store: service.store, law: service.law, acts: service.acts, access: service.outboxAccess,
                clock: { day }
            ).warnings()
        }
        #expect(try warnings(daysBefore: 5).isEmpty, "the nation has never handed a collection over")
        let known = try #require(try await Self.copies(at: service).first { $0.collection == "DRUGS" })
        let request = CollectionRequest(
            verb: "take", collection: "DRUGS", period: known.period, proof: Self.file)
        _ = try await Self.copies(at: service, .changeCollections, request.bytes)
        try await centre.until("the node has applied the journal entry") { try !warnings(daysBefore: 5).isEmpty }
        #expect(try warnings(daysBefore: 5).contains { $0.sentence.contains("CRIME for \(next.period.text)") })
        #expect(try warnings(daysBefore: 6).isEmpty)
        try await centre.close()
    }

    /// The node makes its handlers once. They must not keep the day on which it started.
    @Test func aCollectionIsListedFromTheDayAfterItsPeriodOn() async throws {
        let centre = try await BadPeerTests.Centre()
        let service = try #require(centre.node as? CentreService)
        let today = SystemClock.today
        let coming = ReportSchedule.collections(of: service.law.catalogue, due: today...today.adding(days: 200))
        let next = try #require(coming.first { $0.period.lastDay >= today })
        let clock = SetClock(next.period.lastDay)
        var made = Handlers()
        CollectionDelivery(
            store: service.store, law: service.law, acts: service.acts, access: service.outboxAccess,
            clock: { clock.day }
        ).add(to: &made)
        let handlers = made
        func isListed() async throws -> Bool {
            let call = ServiceCall(.listCollections, caller: Self.analyst)
            guard case .value(let answer) = try await handlers.answer(call) else { return false }
            let copies = (answer as? CollectionsAnswer)?.copies ?? []
            return copies.contains { $0.collection == next.collection.key && $0.period == next.period.text }
        }
        #expect(try await !isListed())
        clock.day = next.period.lastDay.adding(days: 1)
        #expect(try await isListed())
        await #expect(throws: NodeError.self, "an answer with all years would fill the memory") {
            try await handlers.answer(
                ServiceCall(.listCollections, query: ["from": "1990-01-01"], caller: Self.analyst))
        }
        try await centre.close()
    }
}
