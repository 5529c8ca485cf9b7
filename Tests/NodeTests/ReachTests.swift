import Contract
import Law
@testable import Admin
@testable import Node
@testable import NodeBase
import TestSupport
import Testing

/// Answers to callers who may not see the whole nation, at a territory and at the centre.
@Suite(.serialized, .timeLimit(.minutes(5)))
struct ReachTests {
    private static let iin = "850707100017"

    /// A centre and the territory KZ-39, which has registered one record about a person.
    private struct Cluster {
        let centre: BadPeerTests.Centre
        let territory: CertificateTests.Territory
        let node: any RunningNode
        let number: String

        init() async throws {
            centre = try await BadPeerTests.Centre()
            territory = try await CertificateTests.Territory(at: centre, name: "kz-39-1", territory: "KZ-39")
            try await territory.start()
            node = try #require(territory.node)
            let document = try #require(node.catalogue.newest.kind("WN-1")).example
            let outcome = try await node.submit(Array(document.utf8), kind: nil, caller: Caller(officer: "clerk"))
            guard case .registered(let number, _) = outcome else { throw BadPeerTests.Centre.Wrong() }
            self.number = number
            let centre = centre
            try await centre.until("the centre has the record") {
                try await centre.node.records(RecordFilter(limit: 9)).records.count == 1
            }
        }

        func close() async throws {
            try await territory.stop()
            try await centre.close()
        }

        func ask(
            _ operation: Contract.Operation, _ caller: Caller, query: [String: String] = [:],
            names: [String: String] = [:], body: [UInt8] = []
        ) async throws -> JSONValue {
            try await centre.node.ask(
                ServiceCall(operation, names: names, query: query, body: body, caller: caller))
        }

        /// Returns the territory's line as its own node knows it.
        func ownTerritory() async throws -> OwnTerritoryAnswer {
            try OwnTerritoryAnswer(json: await node.ask(ServiceCall(.showTerritory, caller: Caller(officer: "a"))))
        }
    }

    private static func caller(_ reach: Caller.Reach, _ login: String = "aliya") -> Caller {
        Caller(officer: "officer:" + login, reach: reach)
    }

    /// Returns the code of the error that the call throws, or nil if it succeeds.
    private static func refusal(_ call: () async throws -> Void) async -> NodeError.Code? {
        do {
            try await call()
            return nil
        } catch {
            return (error as? NodeError)?.code
        }
    }

    @Test func anotherTerritorysRecordIsAnsweredLikeOneThatDoesNotExist() async throws {
        let cluster = try await Cluster()
        let (own, other) = (Self.caller(.territory("KZ-39")), Self.caller(.territory("KZ-10")))
        for node in [cluster.node, cluster.centre.node] {
            #expect(try await node.record(cluster.number, caller: own).provisional == cluster.number)
            let calls: [(String, Caller) async throws -> Void] = [
                { _ = try await node.record($0, caller: $1) }, { _ = try await node.history($0, caller: $1) },
                { _ = try await node.discrepancy(number: $0, field: "case_body", caller: $1) },
                { _ = try await node.cancel(number: $0, reason: "ERR", caller: $1) },
            ]
            for call in calls {
                #expect(await Self.refusal { try await call(cluster.number, other) } == .notFound)
                #expect(await Self.refusal { try await call("KZ-39/2026/WN-1/000099-P", own) } == .notFound)
            }
            for (reach, count) in [(own.reach, 1), (other.reach, 0), (.found, 0), (.nation, 1)] {
                var filter = RecordFilter(limit: 9)
                filter.reach = reach
                #expect(try await node.records(filter).records.count == count, "\(reach)")
            }
        }
        try await cluster.close()
    }

    @Test func theCentreSaysOnWhichDayItAccountedARecord() async throws {
        let cluster = try await Cluster()
        let own = Self.caller(.territory("KZ-39"))
        let record = try await cluster.centre.node.record(cluster.number, caller: own)
        #expect(record.accountedOn?.count == "2026-12-31".count)
        #expect(try await cluster.node.record(cluster.number, caller: own).accountedOn == nil)
        try await cluster.close()
    }

    @Test func figuresOfAnotherTerritoryAreRefused() async throws {
        let cluster = try await Cluster()
        let own = Self.caller(.territory("KZ-39"))
        for operation in [Contract.Operation.listFindings, .listReconciliation, .listPunctuality, .runReport] {
            func ask(_ territory: String?) async throws {
                var query = ["period": "2026-03"]
                query["territory"] = territory
                _ = try await cluster.ask(operation, own, query: query, names: ["form": "1-M"])
            }
            #expect(await Self.refusal { try await ask("KZ-10") } == .forbidden, "\(operation.id)")
            #expect(await Self.refusal { try await ask("KZ-39") } == nil, "\(operation.id)")
            #expect(await Self.refusal { try await ask(nil) } == nil, "\(operation.id)")
        }
        let report = try await cluster.ask(
            .runReport, own, query: ["period": "2026-03"], names: ["form": "1-M"])
        let territories = Set(
            try JSONFields(report).list("figures").map { try JSONFields($0).text("territory") })
        #expect(territories == ["KZ-39"])
        for operation in [Contract.Operation.listAccounts, .countAccounts, .listConflicts, .listCandidates] {
            #expect(await Self.refusal { _ = try await cluster.ask(operation, own) } == .forbidden, "\(operation.id)")
        }
        try await cluster.close()
    }

    @Test func aRequesterSeesRecordsAndAccountsOnlyOfPersonsWhomHeSearchedFor() async throws {
        let cluster = try await Cluster()
        let requester = Self.caller(.found)
        func see(_ caller: Caller) async -> NodeError.Code? {
            await Self.refusal { _ = try await cluster.centre.node.record(cluster.number, caller: caller) }
        }
        var entries: [AccountAnswer] = []
        try await cluster.centre.until("the person has an account entry") {
            entries = try AccountAnswer.list(await cluster.ask(.listAccounts, Self.caller(.nation)))
            return !entries.isEmpty
        }
        let entry = try #require(entries.first)
        func seeEntry() async -> NodeError.Code? {
            await Self.refusal {
                let names = ["type": entry.type, "number": entry.number]
                _ = try await cluster.ask(.showAccount, requester, names: names)
            }
        }
        // The numbers of account entries are counted up, so everybody can name one.
        #expect(AccessTable.grant(of: .showAccount, for: .requester)?.reach == .found)
        #expect(await see(requester) == .notFound)
        #expect(await seeEntry() == .notFound)
        let request = PersonFindRequest(iin: Self.iin, basis: "case 39-7", purpose: "an appeal")
        // The search came through a territory, and the record is read at the centre.
        let searching = Caller(officer: requester.officer, territory: "KZ-39")
        _ = try await cluster.ask(.findPersons, searching, body: request.json.bytes())
        #expect(await see(requester) == nil)
        #expect(await seeEntry() == nil)
        #expect(await see(Self.caller(.found, "marat")) == .notFound)
        // The territory cannot know the search, so the centre must answer.
        #expect(
            await Self.refusal { _ = try await cluster.node.record(cluster.number, caller: requester) } == .notFound)
        try await cluster.close()
    }

    @Test func theJournalNamesAMissingBasisAndIsLimitedByReachAndDay() async throws {
        let cluster = try await Cluster()
        let today = Day(milliseconds: BadPeerTests.Centre.now * 1000)
        _ = try await cluster.node.record(cluster.number, caller: Self.caller(.territory("KZ-39")))
        _ = try await cluster.centre.node.record(cluster.number, caller: Self.caller(.nation, "marat"))
        func looks(
            _ node: any RunningNode, _ reach: Caller.Reach = .nation, basis: String? = nil, to: Day? = nil
        ) async throws -> [String] {
            let filter = AuditLogFilter(action: "record.show", basis: basis, to: to, limit: 9)
            return try await node.journal(filter, caller: Self.caller(reach)).map { "\($0.officer) \($0.basis)" }
        }
        let (aliya, marat) = ("officer:aliya none given", "officer:marat none given")
        let centre = cluster.centre.node
        try await cluster.centre.until("the centre has both entries") { try await looks(centre).count == 2 }
        #expect(try await Set(looks(centre)) == [aliya, marat])
        #expect(try await looks(centre, .territory("KZ-39")) == [aliya])
        #expect(try await looks(centre, .territory("")) == [marat], "an officer of the centre sees the centre's lines")
        #expect(await Self.refusal { _ = try await looks(centre, .found) } == .forbidden)
        for node in [cluster.node, centre] {
            #expect(try await looks(node, basis: "None").contains(aliya))
            #expect(try await looks(node, basis: "case 7").isEmpty)
            #expect(try await looks(node, to: today.adding(days: -1)).isEmpty)
            #expect(try await looks(node, to: today.adding(days: 1)).contains(aliya))
        }
        #expect(await Self.refusal { _ = try await looks(cluster.node, .territory("KZ-10")) } == .forbidden)
        try await cluster.close()
    }

    @Test func manyLooksOnOneDayAreMarkedAtTheTerritoryAndAtTheCentre() async throws {
        let cluster = try await Cluster()
        for _ in 1...51 { _ = try await cluster.node.record(cluster.number, caller: Self.caller(.nation)) }
        _ = try await cluster.node.record(cluster.number, caller: Self.caller(.nation, "marat"))
        let filter = AuditLogFilter(action: "record.show", limit: 3)
        for node in [cluster.node, cluster.centre.node] {
            try await cluster.centre.until("all looks are known") {
                try await node.journal(AuditLogFilter(action: "record.show", limit: 99), caller: Self.caller(.nation))
                    .count == 52
            }
            let lines = try await node.journal(filter, caller: Self.caller(.nation))
            #expect(lines.map(\.isUnusual) == [true, true, false], "the last look was marat's only one")
        }
        let service = try #require(cluster.centre.node as? CentreService)
        #expect(service.unusualLookers == 1, "an alert calls somebody")
        try await cluster.close()
    }

    @Test func theCentreKnowsTheConditionOfATerritorysNodeAlsoWithoutALine() async throws {
        let cluster = try await Cluster()
        func report() async throws -> NodeReportAnswer? {
            let all = try TerritoryAnswer.list(await cluster.ask(.listTerritories, Self.caller(.nation)))
            return all.first { $0.node == "kz-39-1" }?.report
        }
        try await cluster.centre.until("the node has reported") { try await report() != nil }
        let connected = try #require(try await report())
        #expect(connected.release == "esep \(Release.version)" && connected.highestLevel == UInt64(Release.level))
        #expect(connected.diskFreeBytes ?? 0 > 0 && connected.backup?.succeededAt == nil)
        #expect((400...403).contains(connected.certificateDays(at: BadPeerTests.Centre.now * 1_000) ?? 0))
        let own = try await cluster.ownTerritory().report
        #expect(own?.certificateEnd == connected.certificateEnd)
        try await cluster.territory.stop()
        #expect(try await report() == connected)
        try await cluster.centre.close()
        let kept = KnownReports(NodeDirectory(cluster.centre.folder.path("centre-1")))
        #expect(kept.report(of: "kz-39-1", in: "KZ-39") == connected, "the node saves the report before it ends")
    }

    @Test func eachRoleLearnsTheCountsOfItsOwnWork() async throws {
        let cluster = try await Cluster()
        func work(_ node: any RunningNode, _ reach: Caller.Reach, _ role: OfficerRole) async throws -> [String] {
            var caller = Self.caller(reach)
            caller.role = role
            return try DeskAnswer(json: await node.ask(ServiceCall(.showDesk, caller: caller))).lines.map(\.work)
        }
        let (centre, own) = (cluster.centre.node, Caller.Reach.territory("KZ-39"))
        // The territory's node first reads its cards.
        try await cluster.centre.until("the territory counts its proceedings") {
            try await work(cluster.node, own, .registrar) == ["late-proceedings", "due-proceedings"]
        }
        #expect(
            try await work(centre, own, .registrar) == [
                "late-proceedings", "due-proceedings", "held-cards", "discrepancies", "wanted-applicants",
                "passed-limitations", "findings",
            ])
        #expect(
            try await work(centre, .nation, .supervisor) == [
                "approvals", "late-proceedings", "due-proceedings", "held-cards", "undecided-standings",
                "discrepancies", "persons", "search-pairs", "wanted-applicants", "passed-limitations",
                "divided-persons", "changed-accounts", "findings", "late-forms", "changed-forms", "missing-holidays",
                "ending-lists", "sender-certificates", "waiting-collections",
            ])
        #expect(
            try await work(centre, .nation, .analyst) == [
                "late-proceedings", "due-proceedings", "late-forms", "waiting-collections",
            ])
        #expect(
            try await work(centre, .nation, .dpo) == [
                "approvals", "late-proceedings", "due-proceedings", "late-blocks",
            ])
        #expect(
            try await work(centre, .nation, .operator) == [
                "approvals", "silent-territories", "failed-members", "warnings",
            ])
        try await cluster.close()
    }

    @Test func theOwnTerritoryShowsItsLine() async throws {
        let cluster = try await Cluster()
        try await cluster.centre.until("the centre has all entries") {
            try await cluster.ownTerritory().waiting == 0
        }
        let own = try await cluster.ownTerritory()
        #expect(own.territory == "KZ-39" && own.isConnected && !own.since.isEmpty && own.owed == nil)
        for caller in [Self.caller(.territory("KZ-39")), Caller(officer: "system:root", territory: "KZ-39")] {
            let seen = try OwnTerritoryAnswer(json: await cluster.ask(.showTerritory, caller))
            #expect(seen.territory == "KZ-39" && seen.isConnected && !seen.since.isEmpty && seen.owed == [])
        }
        #expect(await Self.refusal { _ = try await cluster.ask(.showTerritory, Self.caller(.nation)) } == .wrongRole)
        try await cluster.close()
    }
}
