import Law
import TestSupport
import Testing

/// Checks that every rule on every card has a case that breaks it and one that does not. The rules come from the
/// catalogue, so a new rule without a case fails the test.
@Suite struct CoverageTests {
    /// The tests of a rule that needs more than cards: one breaks the rule, the other does not. Both as `Suite.test`.
    struct Elsewhere {
        var fires: String
        var quiet: String
    }

    static let elsewhere: [String: Elsewhere] = [
        "D020": .init(
            fires: "LegacyCardTests.onlyAnOldCardMayLackAValue",
            quiet: "LegacyCardTests.essentialGapsAndContradictionsAreRejected"),
        "D021": .init(
            fires: "LegacyCardTests.aGapThatARegisterReadsHasItsOwnWarning",
            quiet: "LegacyCardTests.onlyAnOldCardMayLackAValue"),
        "D023": .init(
            fires: "LegacyCardTests.onlyAnOldCardMayHaveFormerPlacesPenaltiesAndLongNumbers",
            quiet: "LegacyCardTests.onlyAnOldCardMayLackAValue"),
        "R370": .init(
            fires: "CorrectionOrderTests.storedCorrectionsKeepTheirEffectAndAreListed",
            quiet: "CorrectionOrderTests.storedCorrectionsKeepTheirEffectAndAreListed"),
        "R371": .init(
            fires: "CorrectionOrderTests.onePersonTwiceInAListIsAConflictAndHoldsTheCard",
            quiet: "CorrectionOrderTests.onePersonTwiceInAListIsAConflictAndHoldsTheCard"),
        "R372": .init(
            fires: "CorrectionOrderTests.aChangeBackAtAnotherHolderConflictsUntilSomebodyHasSeenBoth",
            quiet: "CorrectionOrderTests.anOlderChangeConflictsWithAnOfficersButAnOlderRepetitionDoesNot"),
        "R373": .init(
            fires: "RestoreRecordTests.anOfficersCancellationOfASignedCardWaitsForASupervisor",
            quiet: "RestoreRecordTests.aCancelledCardIsRestoredOnce"),
        "V004": .init(
            fires: "TerritoryTests.aRepeatWithinOneTurnIsSeen",
            quiet: "TerritoryTests.aRepeatedDocumentGetsTheSameNumber"),
        "V030": .init(
            fires: "OfflineTwinTests.aTwinIsHeldOnlyIfItArrivesAfterTheRegistration",
            quiet: "OfflineTwinTests.aTwinIsHeldOnlyIfItArrivesAfterTheRegistration"),
        "V031": .init(
            fires: "UnknownSenderTests.cardsAreHeldAfterSetupUntilTheirSenderIsRegistered",
            quiet: "UnknownSenderTests.cardsAreHeldAfterSetupUntilTheirSenderIsRegistered"),
        "V011": .init(
            fires: "TerritoryTests.aCorrectionOfAnUnknownRecordIsRefused",
            quiet: "TerritoryTests.aCorrectionFindsItsRecordThroughAnEarlierCorrectionOfTheSameTurn"),
        "V014": .init(
            fires: "ControlTotalsTests.whatDiffersIsNamed", quiet: "ControlTotalsTests.whatAgreesIsNotNamed"),
        "V015": .init(
            fires: "CentreDecisionTests.whatASenderOwedAndDidNotHandInIsListed",
            quiet: "CentreDecisionTests.completenessIsCountedFromWhatCameAndWhatIsOwed"),
        "V109": .init(
            fires: "PersonStoreTests.aCorrectedNumberEndsTheQuestion",
            quiet: "PersonStoreTests.otherSpellingsAndANewSurnameStayWithThePerson"),
        "V405": .init(
            fires: "WhereaboutsTests.custodyIsShownWithItsDayUntilItsCaseEnds",
            quiet: "WhereaboutsTests.threeDaysInCustodyForATheftEndNoSearchForARobbery"),
        "V110": .init(
            fires: "SubjectActTests.aConflictWaitsForADecision",
            quiet: "SubjectActTests.aPersonWithTwoNumbersIsFoundByNameAfterTheDecision"),
        "V412": .init(
            fires: "LikenessTests.aPairNobodyLookedAtInTenDaysIsSaidOfBothRecords",
            quiet: "LikenessTests.aPairLookedAtInTimeIsNeverOverdue"),
        "V114": .init(
            fires: "RuleTests.aPersonOfAListWithoutNumberAndBirthDateIsAcceptedWithAWarning",
            quiet: "RuleTests.aPersonOfAListWithoutNumberAndBirthDateIsAcceptedWithAWarning"),
        "V115": .init(
            fires: "RuleTests.aNoticeThatNoQuestionFindsAsksForASpelling",
            quiet: "RuleTests.aNoticeThatNoQuestionFindsAsksForASpelling"),
        "V808": .init(
            fires: "ReadyFigureTests.aFigureOfAWrongPeriodOrPartIsRefused",
            quiet: "ReadyFigureTests.aFigureOfAWrongPeriodOrPartIsRefused"),
        "V809": .init(
            fires: "ReadyFigureTests.aFigureSubmittedTwiceIsFound",
            quiet: "ReadyFigureTests.aFigureSubmittedTwiceIsFound"),
        "V810": .init(
            fires: "ReadyFigureTests.partsAboveTheWholeAreFound", quiet: "ReadyFigureTests.partsAboveTheWholeAreFound"),
        "V811": .init(
            fires: "ReadyFigureTests.aBodyThatDoesNotOweAFigureIsRefused",
            quiet: "ReadyFigureTests.aBodyThatDoesNotOweAFigureIsRefused"),
        "V901": .init(
            fires: "EditionValidatorTests.aFigureInAUnitThatNoListHasIsRefused",
            quiet: "HandMadeSearchTests.formSearchBalancesForEachOfItsSixAccounts"),
        "V902": .init(
            fires: "MeasureTests.aMovementThatDoesNotBalanceIsFound",
            quiet: "MeasureTests.aMovementOfCasesBalancesInTheNationAndInEachTerritory"),
        "V903": .init(
            fires: "HandMadeMonthTests.aLostRowOfAnAnswerBreaksASum",
            quiet: "HandMadeMonthTests.totalsAreTheSumsOfTheirParts"),
        "V904": .init(
            fires: "MeasureTests.aLargeChangeFromLastYearIsAWarning",
            quiet: "MeasureTests.aSmallChangeFromLastYearIsNoWarning"),
        "V906": .init(
            fires: "FiledReportsTests.onlyChangedFiguresNeedANote",
            quiet: "FiledReportsTests.aReportIsFiledAndRevised"),
    ]

    /// The codes of the 113 numbered rules.
    static let numbered: [String] =
        [
            (0, 19), (100, 115), (200, 217), (300, 308), (400, 412), (500, 506), (600, 607), (700, 712), (800, 811),
            (900, 906),
        ]
        .flatMap { family, last in (family + 1...last).map { "V" + String(1000 + $0).dropFirst() } }

    /// The numbers of cases in which the rule fired on a card, and in which it did not.
    private struct Cell {
        var fired = 0
        var quiet = 0
    }

    /// Rules about court acts and joined cases. `CourtActStoreTests` and `NationalRuleTests` have their cases. Cards of
    /// proceedings and their rules have suites of their own.
    private static func isInTable(_ test: NationalTest, _ own: Set<String>) -> Bool {
        elsewhere[test.code] == nil && own.contains(test.kind) && test.code.hasPrefix("V") && test.code != "V712"
    }

    /// The cards that have a file of their own.
    private static let ownKinds = Set(
        EditionSource.embedded().flatMap(\.files.keys).map { String($0.dropLast(".json".count)) })

    private struct Table {
        var cells: [String: [String: Cell]] = [:]

        mutating func note(_ kind: String, _ code: String, fired: Bool, quiet: Bool) {
            cells[kind, default: [:]][code, default: Cell()].fired += fired ? 1 : 0
            cells[kind, default: [:]][code, default: Cell()].quiet += quiet ? 1 : 0
        }

        mutating func expect(_ kind: String, _ code: String) {
            _ = cells[kind, default: [:]][code, default: Cell()]
        }
    }

    @Test func noCellOfTheTableIsEmpty() throws {
        var desk = try Desk()
        let edition = desk.catalogue.newest
        var table = Table()
        for kind in edition.kinds where Self.ownKinds.contains(kind.code) {
            let example = try desk.example(kind.code)
            for rule in kind.rules where Self.elsewhere[rule.code] == nil { table.expect(kind.code, rule.code) }
            for test in edition.nationalTests where test.kind == kind.code && Self.isInTable(test, Self.ownKinds) {
                table.expect(kind.code, test.code)
            }
            for rule in EngineRule.all {
                for one in rule.cases(kind, example) { try engine(rule.code, one, of: kind, &desk, &table) }
            }
        }
        for one in allRuleCases { try document(one, &desk, &table) }
        for one in nationalCases { try national(one, &desk, &table) }
        print(Self.text(of: table, edition))
        for (kind, cells) in table.cells {
            for (code, cell) in cells {
                #expect(cell.fired > 0, "no case breaks \(code) on \(kind)")
                #expect(cell.quiet > 0, "no case keeps \(code) on \(kind)")
            }
        }
    }

    /// A national rule can have several tests, and each needs its own case.
    @Test func everyTestOfANationalRuleHasACase() throws {
        let edition = try Catalogue.embedded().newest
        for test in edition.nationalTests where Self.isInTable(test, Self.ownKinds) {
            let found = nationalCases.contains { $0.code == test.code && $0.kind == test.kind && $0.path == test.path }
            #expect(found, "\(test.code) on \(test.kind) at \(test.path)")
        }
    }

    @Test func everyNumberedRuleIsAppliedOrSaysWhyNot() throws {
        let edition = try Catalogue.embedded().newest
        #expect(Self.numbered.count == 113)
        let concerned = Set(
            edition.kinds.flatMap { $0.rules.map(\.code) } + edition.nationalTests.map(\.code)
                + EngineRule.all.map(\.code))
        for code in Self.numbered {
            let rule = try #require(edition.rule(code), "\(code) has no words")
            let isDecided = concerned.contains(code) || Self.elsewhere[code] != nil
            #expect(isDecided != (rule.later != nil), "\(code) must be applied here or have a reason in `later`")
        }
        for code in concerned { #expect(edition.rule(code) != nil, "\(code) has no words") }
    }

    /// The tests that the table names must exist.
    @Test func everyTestThatTheTableNamesExists() throws {
        var sources: [String: String] = [:]
        for path in try Repository.files(under: "Tests", suffix: "Tests.swift") {
            let suite = path.split(separator: "/").last.map { String($0.dropLast(".swift".count)) } ?? ""
            sources[suite, default: ""] += try Repository.text(of: path)
        }
        for (code, one) in Self.elsewhere {
            for name in [one.fires, one.quiet] {
                let parts = name.split(separator: ".").map(String.init)
                #expect(sources[parts[0]]?.contains("func \(parts[1])(") == true, "\(code): there is no test \(name)")
            }
        }
    }

    // MARK: Cases

    private func engine(
        _ code: String, _ one: EngineRule.Case, of kind: CardKind, _ desk: inout Desk, _ table: inout Table
    ) throws {
        var context = Desk.context(for: one.sound)
        context.territory = nil
        let quiet = !desk.codes(one.sound, in: context).contains("\(code) \(one.path)")
        one.change(&context)
        let fired = desk.codes(one.broken, in: context).contains("\(code) \(one.path)")
        table.note(kind.code, code, fired: fired, quiet: quiet)
    }

    private func document(_ one: RuleCase, _ desk: inout Desk, _ table: inout Table) throws {
        let example = try desk.example(one.kind)
        let changed = one.changes.reduce(example) { $0.setting($1.0, $1.1) }
        let blamed = "\(one.code) \(one.path)"
        table.note(
            one.kind, one.code, fired: desk.codes(changed).contains(blamed),
            quiet: !desk.codes(example).contains(blamed))
    }

    private func national(_ one: NationalCase, _ desk: inout Desk, _ table: inout Table) throws {
        var nation = SmallNation(edition: desk.catalogue.newest)
        func found(
            _ own: NationRecord, _ beside: [Beside], _ accounts: [String: [String]]
        ) throws -> Bool {
            nation.all = try [own] + beside.map { try desk.record($0.kind, $0.changes, at: $0.milliseconds) }
            nation.accounts = accounts
            return NationalRules.findings(
                about: own, in: nation, edition: nation.edition, today: Day(year: 2026, month: 12, day: 1)
            ).contains { $0.code == one.code && $0.path == one.path }
        }
        let fired = try found(desk.record(one.kind, one.own, at: 100), one.fires, one.accountsThatFire)
        let quiet = try !found(desk.record(one.kind, one.own + one.quietOwn, at: 100), one.quiet, one.quietAccounts)
        #expect(fired, "\(one) did not fire")
        #expect(quiet, "\(one) fired without a reason")
        table.note(one.kind, one.code, fired: fired, quiet: quiet)
    }

    // MARK: Print

    private static func text(of table: Table, _ edition: Edition) -> String {
        var lines = ["card × rule × test: cases that fire / that do not"]
        for kind in edition.kinds.map(\.code).sorted() {
            let cells = (table.cells[kind] ?? [:]).sorted { $0.key < $1.key }
            lines.append(
                "\(kind): " + cells.map { "\($0.key) \($0.value.fired)/\($0.value.quiet)" }.joined(separator: ", "))
        }
        lines.append("decided elsewhere: the test that fires / the one that does not")
        lines += elsewhere.sorted { $0.key < $1.key }.map { "\($0.key) \($0.value.fires) / \($0.value.quiet)" }
        lines.append("not applied yet")
        lines += edition.rules.compactMap { rule in rule.later.map { "\(rule.code) \($0.en)" } }
        return lines.joined(separator: "\n")
    }
}
