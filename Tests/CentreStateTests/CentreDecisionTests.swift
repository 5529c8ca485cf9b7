import Consensus
import Law
import Records
import Reports
import Roles
@testable import CentreState
@testable import Storage
@testable import TerritoryShard
import StoreBase
import StoreFixtures
import TestSupport
import Testing
import Vault
import Wire

/// Key of these tests, used in place of a cluster's authority.
enum TestAuthority {
    static let key: SenderPrivateKey = {
        let pem = """
            -----BEGIN PRIVATE KEY-----
            MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgY6i/iq85H0H82K14
            595Iu7K0NtZzT96SJ0QhTmNs9F2hRANCAAToSQlJoIe9cuOrVjfSftk+SN9/KHGK
            JFZtiwmNn4I8n3RoU7Z12j+XstAuPCI9dA7uAxXWCPbdu2hQYtFaFDxX
            -----END PRIVATE KEY-----
            """
        guard let key = try? SenderPrivateKey(pem: pem) else { preconditionFailure("the key of the tests is read") }
        return key
    }()

    static func decided(_ matter: Decision.Matter, number: String = "17-o", signed: Bool = true) -> Decision {
        let act = Decision.Act(
            number: number, date: Day(year: 2026, month: 3, day: 1), basis: "Order 25", officer: "operator")
        var decision = Decision(act: act, matter: matter)
        let bytes = DecisionCodec.signed(decision, cluster: CentreFixture.cluster)
        if signed { decision.signature = key.signature(over: bytes) }
        return decision
    }

    static func registered(_ code: String) -> Decision.Matter {
        .senderRegistered(SenderRegistration(code: code, name: "", certificate: nil))
    }

    /// Returns the program's edition with one more card kind, `ZZ-1`, a copy of CR-1.
    static func edition(from day: Day, changing: (inout [String: String]) -> Void = { _ in }) -> EditionText {
        var files = (EditionSource.embedded().last?.files ?? [:]).mapValues { String(decoding: $0, as: UTF8.self) }
        files["ZZ-1.json"] = files["CR-1.json"]?.replacing(
            "\"code\":\"CR-1\"", with: "\"code\":\"ZZ-1\"", maxReplacements: 1)
        let examples = files["examples.json"] ?? ""
        let own = Catalogue.example(of: "CR-1").replacing("\"CR-1\"", with: "\"ZZ-1\"", maxReplacements: 1)
        files["examples.json"] = examples.replacing("\"examples\":[", with: "\"examples\":[\(own),", maxReplacements: 1)
        changing(&files)
        return EditionSource(from: day, files: files.mapValues { Array($0.utf8) }).text
    }
}

extension Catalogue {
    fileprivate static func example(of kind: String) -> String {
        (try? Catalogue.embedded().newest.kind(kind)?.example) ?? ""
    }
}

/// Each start applies all decisions again, but verifies their signatures only once.
@Suite struct VerifiedDecisionTests {
    private let scratch: Scratch
    private let note: VerifiedDecisions
    private let decisions = ["A", "B", "C"].map { TestAuthority.decided(TestAuthority.registered($0)) }

    init() throws {
        scratch = try Scratch()
        note = VerifiedDecisions(path: scratch.file("note"), key: try Self.key(1))
    }

    private static func key(_ byte: UInt8) throws -> BlindIndexKey {
        BlindIndexKey(try #require(Secret(Array(repeating: byte, count: 32))))
    }

    @Test func onlyLaterDecisionsAreVerifiedAgain() throws {
        #expect(note.count(in: decisions) == 0)
        note.note(Array(decisions.prefix(2)), after: 0)
        #expect(note.count(in: decisions) == 2)
        #expect(note.count(in: [decisions[0]]) == 0, "the store is older than the note")
    }

    @Test func allAreVerifiedIfOneWasChangedOrTheNoteIsNotFromHere() throws {
        note.note(decisions, after: 0)
        var changed = decisions
        changed[1] = TestAuthority.decided(TestAuthority.registered("X"), signed: false)
        #expect(note.count(in: changed) == 0)
        #expect(note.count(in: decisions) == 3)
        let other = VerifiedDecisions(path: scratch.file("note"), key: try Self.key(2))
        #expect(other.count(in: decisions) == 0)
    }

    @Test func aVerifiedDecisionNeedsNoKey() throws {
        var law = NationLaw(catalogue: try Catalogue.embedded(), cluster: CentreFixture.cluster, authorities: [])
        #expect(throws: NationLaw.Refusal.self) { try law.take(decisions[0]) }
        try law.take(decisions[0], isVerified: true)
        #expect(law.generation == 1)
    }
}

@Suite struct CentreDecisionTests {
    private func downlink(_ fixture: CentreFixture, _ territory: String) throws -> [Decision] {
        try fixture.store.downlink(of: territory, from: 1, maximumBytes: 64 << 20).compactMap { bytes in
            guard case .entry(let foreign) = try DownlinkItem(decoding: bytes),
                case .control(.decision(let decision)) = try EntryCodec.decode(foreign.bytes).body
            else { return nil }
            return decision
        }
    }

    @Test func everyTerritoryReceivesAllDecisionsInOrder() throws {
        let fixture = try CentreFixture()
        _ = try fixture.seat("KZ-75")
        let decisions = ["A", "B", "C"].map { TestAuthority.decided(TestAuthority.registered($0), number: $0) }
        for decision in decisions {
            guard case .recorded = try fixture.own(.control(.decision(decision))) else {
                Issue.record("\(decision.act.number) was not recorded")
                return
            }
        }
        #expect(try downlink(fixture, "KZ-75") == decisions)
        _ = try fixture.seat("KZ-10")
        #expect(try downlink(fixture, "KZ-10") == decisions)
        // A second seat of the territory reads the same downlink from its beginning.
        _ = try fixture.seat("KZ-10")
        #expect(try downlink(fixture, "KZ-10") == decisions)
        #expect(fixture.store.lawInForce.current.senders.list.map(\.code) == ["A", "B", "C"])
        try fixture.reopen()
        #expect(fixture.store.lawInForce.current.senders.list.map(\.code) == ["A", "B", "C"])
        #expect(
            try fixture.store.journal.rows(action: "sender.registered", limit: 9).map { $0.act?.number } == [
                "A", "B", "C",
            ])
    }

    @Test func anOperationThatIsOvertakenAfterItsTrialIsAuditedAsRefused() throws {
        let fixture = try CentreFixture()
        func opening(_ number: String) -> ControlEntry {
            let order = Decision.Act(number: number, date: Day(20_420), basis: "order", officer: "operator")
            return .territory(TerritoryAct(verb: .added, territory: "GVP", successor: "", act: order))
        }
        let trial = try fixture.store.trial(
            of: [.control(opening("2-o"))], wallMilliseconds: fixture.leaderMilliseconds)
        guard case .applied(let tried) = trial, case .recorded? = tried.first,
            case .recorded = try fixture.own(.control(opening("1-o"))),
            case .refused = try fixture.own(.control(opening("2-o")))
        else {
            Issue.record("the second operation must pass its trial, and be refused after the first one")
            return
        }
        func orders(_ action: String) throws -> [String?] {
            try fixture.store.journal.rows(action: action, limit: 9).map { $0.act?.number }
        }
        #expect(try orders("territory.added") == ["1-o"])
        #expect(try orders("act.refused") == ["2-o"])
        #expect(try orders("act.refused territory.added") == ["2-o"])
        #expect(try orders(CentreAuditLog.namingActs) == ["1-o", "2-o"])
    }

    @Test func anUnsignedDecisionHasNoEffect() throws {
        let fixture = try CentreFixture()
        _ = try fixture.seat("KZ-75")
        var forged = TestAuthority.decided(TestAuthority.registered("A"))
        forged.matter = TestAuthority.registered("B")
        for decision in [forged, TestAuthority.decided(TestAuthority.registered("A"), signed: false)] {
            guard case .refused(let code, _) = try fixture.own(.control(.decision(decision))) else {
                Issue.record("an unsigned decision was taken")
                continue
            }
            #expect(code == "decision-signature")
        }
        guard
            case .refused(let code, _) = try fixture.own(
                .control(.decision(TestAuthority.decided(TestAuthority.registered("A"), number: ""))))
        else {
            Issue.record("an act without a number was taken")
            return
        }
        #expect(code == "decision-act")
        #expect(try downlink(fixture, "KZ-75") == [])
        #expect(fixture.store.lawInForce.current.senders.list == [])
    }

    @Test func aDecisionOfANewerProgramIsStoredAndSentOn() throws {
        let fixture = try CentreFixture()
        _ = try fixture.seat("KZ-75")
        let later = TestAuthority.decided(.unknown(kind: 77, bytes: [1, 2, 3]))
        _ = try fixture.own(.control(.decision(later)))
        #expect(try downlink(fixture, "KZ-75") == [later])
    }

    @Test func aCardKindOfANewEditionIsStoredFromItsDayOn() throws {
        let fixture = try CentreFixture()
        let territory = try fixture.seat("KZ-75")
        let text = TestAuthority.edition(from: Day(year: 2026, month: 3, day: 2))
        let outcome = try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(text)))))
        guard case .recorded = outcome else {
            Issue.record("the edition was not enacted: \(outcome)")
            return
        }
        let catalogue = fixture.store.catalogue
        #expect(catalogue.editions.map(\.from.text) == ["2024-01-01", "2026-03-02"])
        let writer = TestTerritory(
            territory: territory.territory, author: territory.author, seat: territory.seat, catalogue: catalogue)
        writer.register("ZZ-1", "z-1", [("region", .text("KZ-75")), ("severity", .text("MEDIUM"))])
        guard case .advanced = try fixture.send(writer) else {
            Issue.record("the batch was not taken")
            return
        }
        #expect(try fixture.store.records.list(territory: nil, kind: "ZZ-1", after: 0, scanned: 9).lines.count == 1)
        try fixture.reopen(withoutIndex: true)
        #expect(fixture.store.catalogue.newest.kind("ZZ-1") != nil)
        #expect(try fixture.store.records.list(territory: nil, kind: "ZZ-1", after: 0, scanned: 9).lines.count == 1)
    }

    /// A start loads several editions at once, and applies them in the order of the decisions.
    @Test func editionsHoldFromTheirDaysAfterARestart() throws {
        let fixture = try CentreFixture()
        for day in [2, 5, 4] {
            let text = TestAuthority.edition(from: Day(year: 2026, month: 3, day: day)) { files in
                files["ZZ-1.json"] = files["ZZ-1.json"]?.replacing("\"hours\":", with: "\"hours\":\(day)")
            }
            _ = try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(text), number: "\(day)"))))
        }
        func law() -> [String] {
            let law = fixture.store.lawInForce.current
            return law.enacted.map(\.act.number)
                + law.catalogue.editions.map { "\($0.from.text): \($0.kind("ZZ-1")?.term.count ?? 0)" }
        }
        let before = law()
        #expect(before.prefix(3) == ["2", "5", "4"] && Set(before).count == 7, "\(before)")
        try fixture.reopen()
        #expect(law() == before)
    }

    /// Invalid editions: the change, and words that the refusal must contain.
    static let badEditions: [(what: String, file: String, text: String, other: String, said: [String])] = [
        (
            "a broken reference", "rules.json", "[\"cmp\",\"victim_age\",\">=\",18]",
            "[\"cmp\",\"victim_aged\",\">=\",18]",
            ["rules.json, line ", "victim_aged", "name one that the edition has"]
        ),
        (
            "a rule that divides by zero", "rules.json", "[\"cmp\",\"victim_age\",\">=\",18]",
            "[\"cmp\",[\"div\",\"victim_age\",0],\">=\",18]",
            ["rules.json, line ", "divides by zero", "divide by something else"]
        ),
        (
            "a code that is gone", "code_lists.json", "{\"code\":\"GRAVE\"", "{\"code\":\"GRAVER\"",
            ["code_lists.json, line ", "GRAVE", "keep the code and end it"]
        ),
    ]

    @Test(arguments: badEditions.indices)
    func anInvalidEditionIsRefusedWithLineAndRemedy(place: Int) throws {
        let bad = Self.badEditions[place]
        let fixture = try CentreFixture()
        _ = try fixture.seat("KZ-75")
        let text = TestAuthority.edition(from: Day(year: 2026, month: 3, day: 2)) { files in
            let old = files[bad.file] ?? ""
            files[bad.file] = old.replacing(bad.text, with: bad.other, maxReplacements: 1)
            #expect(files[bad.file] != old, "\(bad.file) has no \(bad.text)")
        }
        let outcome = try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(text)))))
        guard case .refused("edition", let reason) = outcome else {
            Issue.record("\(bad.what) was enacted: \(outcome)")
            return
        }
        for words in bad.said { #expect(reason.contains(words), "\(bad.what): \(reason)") }
        #expect(fixture.store.catalogue.editions.count == 1)
        #expect(try downlink(fixture, "KZ-75") == [])
    }

    @Test func aSecondEditionOfOneDayAndAnActWithoutNumberAreRefused() throws {
        let fixture = try CentreFixture()
        let text = TestAuthority.edition(from: Day(year: 2026, month: 3, day: 2))
        let nameless = TestAuthority.decided(.editionEnacted(text), number: "")
        guard case .refused("decision-act", let reason) = try fixture.own(.control(.decision(nameless))) else {
            Issue.record("an act without a number was taken")
            return
        }
        #expect(reason.contains("no number") && reason.contains("--act"))
        #expect(fixture.store.catalogue.editions.count == 1)
        let decision = TestAuthority.decided(.editionEnacted(text))
        guard case .recorded = try fixture.own(.control(.decision(decision))),
            case .refused("edition", let again) = try fixture.own(.control(.decision(decision)))
        else {
            Issue.record("two editions begin on one day")
            return
        }
        #expect(again.contains("already") && again.contains("another day"))
        #expect(fixture.store.catalogue.editions.count == 2)
    }

    @Test func anEditionWithoutAUsedCodeIsRefused() throws {
        let fixture = try CentreFixture()
        let territory = try fixture.seat("KZ-75")
        territory.register("CR-1", "c-1", [("region", .text("KZ-75")), ("severity", .text("GRAVE"))])
        _ = try fixture.send(territory)
        let text = TestAuthority.edition(from: Day(year: 2026, month: 3, day: 2)) { files in
            files["code_lists.json"] = files["code_lists.json"]?.replacing(
                "{\"code\":\"GRAVE\"", with: "{\"code\":\"GRAVER\"", maxReplacements: 1)
        }
        let outcome = try fixture.own(.control(.decision(TestAuthority.decided(.editionEnacted(text)))))
        guard case .refused(let code, let reason) = outcome else {
            Issue.record("the edition was enacted: \(outcome)")
            return
        }
        #expect(code == "edition")
        #expect(reason.contains("GRAVE"))
        #expect(fixture.store.catalogue.editions.count == 1)
    }

    @Test func completenessIsCountedFromWhatCameAndWhatIsOwed() throws {
        let fixture = try CentreFixture()
        let almaty = try fixture.seat("KZ-75")
        let march = Day(year: 2026, month: 3, day: 1)
        for duty in [
            SenderDuty(code: "MVD", kinds: ["CR-1", "CR-2", "CR-3"], from: march, territory: "KZ-75"),
            SenderDuty(code: "COURT", kinds: ["CT-1"], from: march, territory: "KZ-10"),
        ] {
            _ = try fixture.own(.control(.decision(TestAuthority.decided(.senderOwes(duty), number: duty.code))))
        }
        almaty.register("CR-1", "c-1", [("region", .text("KZ-75"))])
        almaty.register("CR-2", "zero-1", act: .zero, [("period", .text("2026-03"))])
        _ = try fixture.send(almaty)
        func figures(_ period: String) throws -> [String] {
            let edition = fixture.catalogue.newest
            let counting = try FormCounting(
                form: try #require(edition.form("DISCIPLINE")), edition: edition,
                period: try #require(ReportPeriod(period)))
            let counted = try fixture.store.count(counting.plans)
            let report = counting.report(territories: ["KZ-10", "KZ-75"], answers: counted.answers)
            return report.figures.filter { $0.indicator == "DI.02" && $0.cut == nil }.map(\.text)
        }
        #expect(try figures("2026-03") == ["", "", ""], "March is not over")
        fixture.leaderMilliseconds += 30 * 86_400_000
        try fixture.apply([.own([])])
        // Nation: two of four cards. KZ-10: none, because COURT submitted nothing. KZ-75: two of three.
        #expect(try figures("2026-03") == ["50.00", "0.00", "66.67"])
        #expect(try figures("2026-Q1") == ["50.00", "0.00", "66.67"])
        #expect(try figures("2026-02") == ["", "", ""], "no card was owed before")
    }

    @Test func whatASenderOwedAndDidNotHandInIsListed() throws {
        let fixture = try CentreFixture()
        let territory = try fixture.seat("KZ-75")
        let duty = SenderDuty(code: "MVD", kinds: ["CR-1", "CR-2", "CR-3"], from: Day(year: 2026, month: 3, day: 1))
        _ = try fixture.own(.control(.decision(TestAuthority.decided(.senderOwes(duty)))))
        territory.register("CR-1", "c-1", [("region", .text("KZ-75"))])
        territory.register("CR-2", "zero-1", act: .zero, [("period", .text("2026-03"))])
        _ = try fixture.send(territory)
        func missing(_ period: String) throws -> [String] {
            try fixture.store.duties.missing(in: try #require(ReportPeriod(period))).map {
                "\($0.period.text) \($0.kind)"
            }
        }
        #expect(try missing("2026-03") == ["2026-03 CR-3"])
        #expect(try missing("2026-04") == ["2026-04 CR-1", "2026-04 CR-2", "2026-04 CR-3"])
        // No card is owed before the duty begins.
        #expect(try missing("2026-02") == [])
        #expect(try missing("2026-Q1") == ["2026-03 CR-3"])
    }

    /// A quarterly card is missing once, at the end of its quarter. A figure counts for the period that it describes.
    @Test func aQuarterlyFigureIsOwedOncePerQuarter() throws {
        let fixture = try CentreFixture()
        let territory = try fixture.seat("KZ-75")
        let january = Day(year: 2026, month: 1, day: 1)
        for duty in [
            SenderDuty(code: "AKIM", kinds: ["RF-1"], from: january),
            SenderDuty(code: "MVD", kinds: ["RF-1/quarter"], from: january),
        ] {
            _ = try fixture.own(.control(.decision(TestAuthority.decided(.senderOwes(duty), number: duty.code))))
        }
        func missing(_ period: String) throws -> [String] {
            try fixture.store.duties.missing(in: try #require(ReportPeriod(period))).map {
                "\($0.period.text) \($0.sender)"
            }
        }
        func hand(_ document: String, by sender: String, upTo month: Int, _ day: Int) throws {
            let end = Day(year: 2026, month: month, day: day)
            territory.register("RF-1", document, sender: sender, [("period_to", .day(end))])
            _ = try fixture.send(territory)
        }
        #expect(try missing("2026-01") == ["2026-01 AKIM"])
        #expect(try missing("2026-Q1") == ["2026-01 AKIM", "2026-02 AKIM", "2026-03 AKIM", "2026-Q1 MVD"])
        // Both are accepted in March.
        try hand("february", by: "AKIM", upTo: 2, 28)
        try hand("quarter", by: "MVD", upTo: 3, 31)
        #expect(try missing("2026-Q1") == ["2026-01 AKIM", "2026-03 AKIM"])
    }
}
