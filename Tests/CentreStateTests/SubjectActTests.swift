import Accounts
import CentreState
import Foundation
import Law
import Records
import Roles
import Storage
import TestSupport
import Testing
import Wire

/// Tests of officials' decisions about subjects: links between subjects, and conflicts that wait for a decision.
@Suite(FollowedByFeed()) struct SubjectActTests {
    private let fixture: CentreFixture
    private let almaty: TestTerritory

    init() throws {
        fixture = try CentreFixture()
        almaty = try fixture.seat("KZ-75")
    }

    private func act(_ act: SubjectAct) throws -> OwnOutcomeKind {
        let entry = AccessEntry(
            officer: "operator", action: act.action, subjects: act.subjects.map(\.number), position: 0, block: nil)
        return OwnOutcomeKind(try fixture.own(.access(entry)))
    }

    private func suspect(
        _ document: String, iin: String?, _ surname: String, _ name: String = "Асел", birth: String = "1985-07-07",
        in caseNumber: String = "75-1"
    ) throws {
        almaty.register(
            "CR-2", document,
            [("case_no", .text(caseNumber)), ("status", .text("SUSP")), ("doc_date", .day(Day(20_420)))]
                + personWithFather(iin: iin, surname, name, birth: birth))
        try fixture.send(almaty)
    }

    /// Registers a suspect, and an acquittal of the same person with a misspelt name and another birth date. They are
    /// two subjects.
    private func suspectAndAcquittal() throws -> SubjectBonds.Bond {
        try suspect("P1", iin: "850707100017", "Абенова")
        almaty.register(
            "CT-1", "C1",
            [("case_no", .text("75-1")), ("outcome", .text("ACQ")), ("court.act_date", .day(Day(20_505)))]
                + person(iin: nil, "Обынова", "Асел", birth: "1985-07-01"))
        try fixture.send(almaty)
        let first = try #require(try fixture.store.subjects.find(.iin("850707100017")).first).number
        let second = try #require(
            try fixture.store.subjects.find(.name(surname: "Обынова", name: "Асел", birth: nil)).first
        ).number
        return SubjectBonds.Bond(first, second)
    }

    /// Returns the subjects of the oldest conflict that waits for a decision, or of the oldest with this code.
    private func waiting(_ code: String? = nil) throws -> SubjectBonds.Bond {
        let conflicts = try fixture.store.subjects.conflictList(limit: 10).pairs
        return try #require(conflicts.first { code == nil || $0.code == code }).pair
    }

    @Test func linkedSubjectsShareAccountsUntilTheyAreUnlinked() throws {
        let bond = try suspectAndAcquittal()
        func states() throws -> [String] { try fixture.store.accounts.list(type: "1", limit: 10).map(\.state) }
        #expect(try states() == ["SUSP"])
        #expect(try act(.link(bond)) == .recorded)
        // The acquittal now belongs to the suspect and ends the account entry.
        #expect(try states() == ["ACQ"])
        for query in [
            SubjectQuery.iin("850707100017"), .name(surname: "Обынова", name: "Асел", birth: nil),
        ] {
            let found = try fixture.store.subjects.find(query)
            #expect(found.map(\.members) == [[bond.first, bond.second]])
            #expect(Set(found.first?.records.map(\.kind) ?? []) == ["CR-2", "CT-1"])
            #expect(found.first?.accounts.map(\.state) == ["ACQ"])
        }
        #expect(try fixture.store.check.accounts().holds)
        try fixture.reopen()
        #expect(try fixture.store.subjects.find(.iin("850707100017")).first?.members.count == 2)
        #expect(try fixture.store.check.accounts().holds)
        #expect(try act(.link(bond)) == .refused("linked"))

        #expect(try act(.unlink(bond)) == .recorded)
        #expect(try states() == ["SUSP"])
        #expect(try fixture.store.subjects.find(.iin("850707100017")).map(\.members) == [[bond.first]])
        #expect(try fixture.store.check.accounts().holds)
        #expect(try act(.unlink(bond)) == .refused("not-linked"))
        #expect(try fixture.store.journal.rows(action: "person.link", limit: 10).count == 1)
        for subjects in [nil, [bond.first]] {
            let refused = try fixture.store.journal.rows(action: "act.refused", subjects: subjects, limit: 10)
            #expect(refused.map(\.action) == ["act.refused person.link", "act.refused person.unlink"])
        }
    }

    @Test func aLinkWithAnUnknownSubjectIsRefused() throws {
        try suspect("P1", iin: "850707100017", "Абенова")
        let known = try #require(try fixture.store.subjects.find(.iin("850707100017")).first).number
        #expect(try act(.link(SubjectBonds.Bond(known, SubjectNumber(999)))) == .refused("no-subject"))
    }

    @Test func aTerritoryCannotLinkSubjects() throws {
        let bond = try suspectAndAcquittal()
        almaty.append(
            .access(
                AccessEntry(
                    officer: "clerk", action: "person.link", subjects: [bond.first.number, bond.second.number],
                    position: 0, block: nil)))
        try fixture.send(almaty)
        #expect(try fixture.store.subjects.find(.iin("850707100017")).map(\.members) == [[bond.first]])
    }

    @Test func aConflictWaitsForADecision() throws {
        try suspect("P1", iin: "850707100017", "Абенова")
        #expect(try fixture.store.subjects.conflictList(limit: 10).pairs.isEmpty)
        // A card with the number of another person gives V109. A card with the name and birth date of another person
        // gives V110.
        try suspect("P2", iin: "850707100017", "Ким", "Ольга", birth: "1990-01-01")
        try suspect("P3", iin: "850707400010", "Абенова")
        let waiting = try fixture.store.subjects.conflictList(limit: 10).pairs
        #expect(waiting.map(\.code).sorted() == ["V109", "V110"])
        let same = try #require(waiting.first { $0.code == "V110" }?.pair)
        let other = try #require(waiting.first { $0.code == "V109" }?.pair)
        #expect(try act(.unlink(other)) == .recorded)
        #expect(try act(.link(same)) == .recorded)
        #expect(try fixture.store.subjects.conflictList(limit: 10).pairs.isEmpty)
        #expect(try fixture.store.check.accounts().holds)
        // A decision is final: the same finding on a further card is no new conflict.
        try suspect("P4", iin: "850707400010", "Абенова")
        #expect(try fixture.store.subjects.conflictList(limit: 10).pairs.isEmpty)
    }

    /// Two persons have one name and birth date, and a card without an IIN was decided to be about the first.
    @Test(arguments: [nil, "850707300025"]) func aDecisionAboutOneCardDecidesNothingAboutTheNext(iin: String?) throws {
        try suspect("P1", iin: "850707100017", "Абенова")
        try suspect("P2", iin: "850707400010", "Абенова")
        #expect(try act(.unlink(waiting())) == .recorded)
        try suspect("P3", iin: nil, "Абенова")
        #expect(try act(.link(waiting())) == .recorded)
        try suspect("P4", iin: iin, "Абенова", in: "75-2")
        // A correction that leaves the person moves no card.
        almaty.amend(.correct, "CR-2", record: ("MVD", "P3"), "P3-x", [])
        try fixture.send(almaty)
        let counts = try ["850707100017", "850707400010"].map { number in
            try fixture.store.subjects.find(.iin(number)).map(\.records.count)
        }
        let codes = try fixture.store.subjects.conflictList(limit: 10).pairs.map(\.code)
        #expect(counts == [[2], [1]] && Set(codes) == ["V110"])
        // The next card of the decided case follows the decision, and a correction leaves the other card undecided.
        try suspect("P5", iin: nil, "Абенова")
        almaty.amend(.correct, "CR-2", record: ("MVD", "P4"), "P4-x", [])
        try fixture.send(almaty)
        #expect(try fixture.store.subjects.find(.iin("850707100017")).map(\.records.count) == [3])
        #expect(try fixture.store.check.accounts().holds)
    }

    @Test func aPersonWithTwoNumbersIsFoundByNameAfterTheDecision() throws {
        try suspect("P1", iin: "850707100017", "Абенова")
        try suspect("P2", iin: "850707100071", "Абенова")
        #expect(try act(.link(waiting())) == .recorded)
        try suspect("P3", iin: nil, "Абенова")
        #expect(try fixture.store.subjects.find(.iin("850707100017")).map(\.records.count) == [3])
        #expect(try fixture.store.subjects.conflictList(limit: 10).pairs.isEmpty)
    }

    /// Returns the codes of the open findings on linking.
    private func open() throws -> [String] {
        try ["V109", "V110"].flatMap { code in
            try fixture.store.findings.list(.init(code: code, isOpen: true, limit: 10)).map(\.finding.code)
        }
    }

    @Test func aDecisionWithdrawsTheFindingThatAskedForIt() throws {
        try suspect("P1", iin: "850707100017", "Абенова")
        try suspect("P2", iin: "850707100017", "Ким", "Ольга", birth: "1990-01-01")
        try suspect("P3", iin: "850707400010", "Абенова")
        #expect(try open() == ["V109", "V110"])
        let conflicts = try fixture.store.subjects.conflictList(limit: 10).pairs
        #expect(try act(.unlink(#require(conflicts.first { $0.code == "V109" }).pair)) == .recorded)
        #expect(try open() == ["V110"])
        #expect(try act(.link(#require(conflicts.first { $0.code == "V110" }).pair)) == .recorded)
        #expect(try open() == [])
    }

    /// Releases before 3.0.0 left these findings open.
    @Test func aMigrationWithdrawsFindingsWhoseDoubtHasEnded() throws {
        try suspect("P1", iin: "850707100017", "Абенова")
        try suspect("P2", iin: "850707100017", "Ким", "Ольга", birth: "1990-01-01")
        try suspect("P3", iin: "850707400010", "Абенова")
        #expect(try act(.unlink(waiting("V109"))) == .recorded)
        // A correction of the number leaves the subject of the wrong one without records.
        try suspect("P4", iin: "850707100071", "Абенова")
        let opening = almaty.last
        let field = try #require(almaty.kind("CR-2").field(path: "person.iin")).number
        let right = Write(
            field: field, place: 5, value: .text("850707100017"), replaces: [Dot(at: opening, place: 5)])
        almaty.amend(.correct, "CR-2", record: ("MVD", "P4"), "P4-c", [right])
        try fixture.send(almaty)
        try fixture.damage("UPDATE finding SET withdrawn = NULL")
        #expect(try open() == ["V109", "V110", "V110"])
        try fixture.rewindToLevelThree()
        try fixture.finishDeferredWork()
        #expect(try open() == ["V110"])
        #expect(try act(.link(waiting("V110"))) == .recorded)
        #expect(try open() == [])
    }

    @Test func anIdentityDocumentIdentifiesItsHolder() throws {
        almaty.register(
            "CR-2", "P1",
            [("case_no", .text("75-1")), ("status", .text("SUSP")), ("person.id_document.number", .text("N 0123456"))]
                + person(iin: "850707100017", "Абенова", "Әсел"))
        almaty.register(
            "CR-2", "P2",
            [("case_no", .text("75-2")), ("status", .text("SUSP")), ("person.id_document.number", .text("N0123456"))]
                + person(iin: nil, "Серікова", "Әсел"))
        try fixture.send(almaty)
        #expect(try fixture.store.subjects.find(.iin("850707100017")).first?.records.count == 2)
    }

    @Test func anOrganisationIsFoundByItsNumberAndNeverByItsName() throws {
        func fined(_ document: String, bin: String?, _ name: String) throws {
            let number = bin.map { [("entity.bin", Value.text($0))] } ?? []
            almaty.register("AD-1", document, [("entity.name_kk", .text(name))] + number)
            try fixture.send(almaty)
        }
        try fined("A1", bin: "960440000016", "Достық")
        try fined("A2", bin: "010640000025", "Достық")
        #expect(try fixture.store.subjects.find(.bin("960440000016")).map(\.records.count) == [1])
        #expect(try fixture.store.subjects.find(.bin("010640000025")).map(\.records.count) == [1])
        try fined("A3", bin: "960440000016", "Бірлік")
        try fined("A4", bin: nil, "Бірлік")
        #expect(try fixture.store.subjects.find(.bin("960440000016")).map(\.records.count) == [2])
    }

    @Test func aTermEndsByTheDayOfTheLog() throws {
        almaty.register(
            "CT-1", "C1",
            [
                ("case_no", .text("75-1")), ("outcome", .text("CONV")), ("court.in_force", .day(Day(20_515))),
                ("deprivation.kind", .text("POST")), ("deprivation.until", .day(Day(20_600))),
            ] + person(iin: "850707100017", "Абенова", "Әсел"))
        try fixture.send(almaty)
        let line = try #require(try fixture.store.accounts.list(type: "8", limit: 1).first)
        #expect(fixture.store.accounts.state(of: line, on: try fixture.store.day()) == "DEPRIVED")
        #expect(try fixture.store.accounts.openCounts()["8"] == 1)
        fixture.leaderMilliseconds = UInt64(20_601) * 86_400_000
        try fixture.own(.access(AccessEntry(officer: "operator", action: "x", subjects: [], position: 0, block: nil)))
        #expect(fixture.store.accounts.state(of: line, on: try fixture.store.day()) == "TERM-END")
        #expect(try fixture.store.accounts.openCounts()["8"] == nil)
        #expect(try fixture.store.accounts.list(type: "8", state: "TERM-END", limit: 5).count == 1)
        #expect(try fixture.store.accounts.list(type: "8", state: "DEPRIVED", limit: 5).isEmpty)
    }
}

enum OwnOutcomeKind: Equatable {
    case recorded
    case refused(String)
    case other

    init(_ outcome: OwnOutcome) {
        switch outcome {
        case .recorded: self = .recorded
        case .refused(let code, _): self = .refused(code)
        default: self = .other
        }
    }
}
