import Law
import TestSupport
import Testing

/// Claims about personal data, and publications of convicted persons.
struct RightsProceedingTests {
    private static let catalogue = Result { try Catalogue.embedded() }
    private let edition: Edition
    /// Friday before a weekend and the holiday of 8 March, which moves to Monday.
    private let friday = Day(year: 2026, month: 3, day: 6)

    init() throws { edition = try Self.catalogue.get().newest }

    private func proceeding(_ code: String) throws -> (Proceeding, opening: CardKind, step: CardKind) {
        let found = try #require(edition.proceedings.first { $0.code == code })
        return (
            found, try #require(edition.kind(found.opening)), try #require(edition.kind(found.stepKinds[0]))
        )
    }

    private func claim(_ fields: [String: String] = [:]) throws -> ProceedingCard {
        let values = ["asks": "BLOCK", "identity": "DOC"].merging(fields) { $1 }.mapValues { Value.text($0) }
        return try ProceedingTests.card(
            proceeding("CLAIM").opening, "KZ-39/claim", on: friday, values.merging(["doc_date": .day(friday)]) { $1 })
    }

    /// Returns the code of the refusal of a step on a claim, or nil.
    private func refusal(
        _ outcome: String, after states: [String] = [], role: String = "dpo", at node: StepJudgement.Node = .centre,
        claim fields: [String: String] = [:], _ more: [String: Value] = [:]
    ) throws -> String? {
        let (proceeding, _, kind) = try proceeding("CLAIM")
        let opening = try claim(fields)
        var steps: [ProceedingCard] = []
        for state in states {
            steps.append(
                try ProceedingTests.card(
                    kind, "A/\(steps.count)", seen: steps.last?.name ?? opening.name, at: Int64(steps.count),
                    ["outcome": .text(state)]))
        }
        let state = try #require(proceeding.state(of: opening, after: steps, in: edition))
        try #require(state.steps.count == states.count)
        let values = try ProceedingTests.card(kind, "A/new", more.merging(["outcome": .text(outcome)]) { $1 }).values
        return StepJudgement(state: state, edition: edition, role: role, node: node, today: friday)
            .problem(of: values, kind: kind)?.code
    }

    // MARK: Claims

    @Test func aClaimIsDueAtTheEndOfTheNextWorkingDay() throws {
        let (proceeding, _, _) = try proceeding("CLAIM")
        let state = try #require(proceeding.state(of: try claim(), after: [], in: edition))
        let next = edition.calendar.adding(workingDays: 1, to: friday)
        #expect(state.until == next && next > friday.adding(days: 2))
        #expect(!state.isLate(on: next) && state.isLate(on: next.adding(days: 1)))
    }

    @Test func aTermHasTheDaysOffOfALaterEditionFromItsFirstDayOn() throws {
        var source = try #require(EditionSource.embedded().last)
        source.from = friday.adding(days: 3)
        // 10 to 12 March. The old calendar has only 9 March. The new one does not apply to the Friday.
        let days = [0, 4, 5, 6].map { "[\"\(friday.adding(days: $0).text)\",\"holiday\",\"Off\",\"Off\",\"Off\"]" }
        source.files["calendar.json"] = Array("{\"days\":[\(days.joined(separator: ","))]}".utf8)
        let catalogue = Catalogue(editions: [try source.load(), edition])
        let (proceeding, _, _) = try proceeding("CLAIM")
        let thursday = friday.adding(days: -1)
        func until(_ day: Day, _ edition: Edition) throws -> Day? {
            let kind = try #require(edition.kind(proceeding.opening))
            let claim = try ProceedingTests.card(kind, "KZ-39/claim", on: day, ["doc_date": .day(day)])
            return proceeding.state(of: claim, after: [], in: edition)?.until
        }
        #expect(try until(friday, edition) == friday.adding(days: 4), "Tuesday after the holiday")
        #expect(try until(friday, catalogue.editions[0]) == friday.adding(days: 3), "Monday is no day off any more")
        #expect(try until(friday.adding(days: 3), catalogue.editions[0]) == friday.adding(days: 7))
        #expect(try until(thursday, catalogue.editions[0]) == friday)
        #expect(catalogue.editions[0].calendar == edition.calendar, "documents keep the calendar of their edition")
    }

    @Test func onlyTheProtectorOfDataDecidesOnAClaimAndAtTheCentre() throws {
        #expect(try refusal("BLOCKED") == nil)
        #expect(try refusal("BLOCKED", role: "supervisor") == "P002")
        #expect(try refusal("BLOCKED", at: .holder) == "P003")
    }

    /// The letter says that something was done, so the centre must have done it.
    @Test(
        arguments: [
            ("SHOWN", .shown), ("BLOCKED", .blocked), ("CORRECTED", .corrected), ("DESTROYED", .destroyed),
            ("REFUSED", nil),
        ] as [(String, Proceeding.Need.Act?)])
    func anAnswerThatStatesAnActNeedsIt(outcome: String, act: Proceeding.Need.Act?) throws {
        let (proceeding, _, kind) = try proceeding("CLAIM")
        let state = try #require(proceeding.state(of: try claim(), after: [], in: edition))
        let judgement = StepJudgement(state: state, edition: edition, role: "dpo", node: .centre, today: friday)
        let values = try ProceedingTests.card(kind, "A/1", ["outcome": .text(outcome)]).values
        #expect(judgement.needs(of: values, kind: kind).map(\.test) == act.map { [Proceeding.Need.Test.act($0)] } ?? [])
    }

    @Test func dataAreDestroyedOnlyAfterTheyWereBlocked() throws {
        #expect(try refusal("DESTROYED") == "P001")
        #expect(try refusal("DESTROYED", after: ["BLOCKED"]) == nil)
        #expect(try refusal("BLOCKED", after: ["BLOCKED", "DESTROYED"]) == "P001")
        #expect(try refusal("CORRECTED", after: ["REFUSED"]) == nil, "a court can overrule a refusal")
    }

    @Test func aWithdrawnClaimLeadsToNoDestruction() throws {
        for states in [[], ["BLOCKED"]] { #expect(try refusal("WITHDRAWN", after: states) == nil) }
        #expect(try refusal("DESTROYED", after: ["BLOCKED", "WITHDRAWN"]) == "P001")
    }

    @Test func aPersonWithoutProvenIdentityIsRefusedUnlessTheOfficerExplains() throws {
        let unproven = ["identity": "NONE"]
        #expect(try refusal("SHOWN", claim: unproven) == "P005")
        #expect(try refusal("SHOWN", claim: unproven, ["overruled": .text("known in person")]) == nil)
        #expect(try refusal("REFUSED", claim: unproven, ["reasons": .text("CL-01")]) == nil)
    }

    @Test func namesAndReasonsOfAClaimLieSealed() throws {
        let (_, opening, step) = try proceeding("CLAIM")
        let open = (opening.fields + step.fields).filter { field in
            guard field.number >= 100, field.placement == .clear, case .text = field.type else { return false }
            return true
        }
        #expect(open.map(\.path) == ["act_no"])
    }

    @Test(arguments: [
        (Language.en, "court"), (.kk, "сотқа шағымдануға"), (.ru, "в суд"),
    ])
    func aRefusalNamesReasonsAndTheWayToACourt(language: Language, court: String) throws {
        let (proceeding, opening, kind) = try proceeding("CLAIM")
        // The second reason is that the person only dislikes the entry (Law 510, Art. 13(4)).
        for code in ["CL-02", "PD-07"] {
            let step = try ProceedingTests.card(
                kind, "A/1",
                ["outcome": .text("REFUSED"), "reasons": .text(code), "explanation": .text("Prints match.")])
            let letter = LetterText(
                proceeding: proceeding, edition: edition, step: (kind, step.values),
                opening: (opening, try claim().values), number: "centre/1")
            let text = try #require(letter.text(in: language, received: friday))
            let reason = try #require(edition.codeList("claim_refusal")?.code(code)).labels[language]
            #expect(text.contains("06.03.2026") && text.contains(reason) && text.contains("Prints match."), "\(text)")
            #expect(text.contains(court) && !text.contains("{"), "\(text)")
        }
    }

    @Test func eachDecisionOnAClaimHasItsLetter() throws {
        let (proceeding, opening, kind) = try proceeding("CLAIM")
        for state in proceeding.states.dropFirst() {
            let step = try ProceedingTests.card(kind, "A/1", ["outcome": .text(state.code), "act_no": .text("7-114")])
            let letter = LetterText(
                proceeding: proceeding, edition: edition, step: (kind, step.values),
                opening: (opening, try claim().values), number: "centre/1")
            for language in Language.allCases {
                #expect(letter.text(in: language, received: friday)?.isEmpty == false, "\(state.code) \(language)")
            }
        }
    }

    // MARK: Publications

    @Test func aPublicationNeedsTwoSupervisorsAndItsEndOne() throws {
        let (proceeding, opening, step) = try proceeding("PUBLICATION")
        let proposal = try ProceedingTests.card(opening, "A/1", ["verdict_ref": .text("COURT/1")])
        let proposed = try #require(proceeding.state(of: proposal, after: [], in: edition))
        let next = proposed.nextSteps(in: edition)
        #expect(next.map(\.state.code) == ["PUBLISHED", "REFUSED"])
        #expect(next.map(\.step.needsSecondOfficer) == [true, false])
        #expect(next.allSatisfy { $0.step.place == .centre })
        let published = try ProceedingTests.card(step, "A/2", seen: "A/1", ["outcome": .text("PUBLISHED")])
        let state = try #require(proceeding.state(of: proposal, after: [published], in: edition))
        #expect(state.state.isClosed, "nobody has to do anything while a person is published")
        #expect(state.nextSteps(in: edition).map(\.state.code) == ["WITHDRAWN"])
    }

    @Test func thePublicListReadsTheAccountOfTheLawAndItsLimits() throws {
        let (proceeding, _, _) = try proceeding("PUBLICATION")
        let publication = try #require(proceeding.publication)
        let type = try #require(edition.accountType(publication.account, on: friday))
        #expect(type.lawReference.contains("16-1") && publication.accountStates.first == "CONV")
        let states = type.states.filter { publication.accountStates.contains($0.code) }
        #expect(states.count == publication.accountStates.count && states.allSatisfy { !$0.isEnd })
        let kind = try #require(edition.kind(publication.kind))
        let limits = try #require(publication.limits)
        #expect([limits.victim.years, limits.offender.years, limits.lastAge] == [14, 18, 95])
        let paths = [limits.victim.path, limits.offender.path, limits.inForce, limits.mark.path]
        #expect(paths.allSatisfy { kind.field(path: $0) != nil })
        #expect(
            (limits.deaths + limits.custody).allSatisfy { edition.kind($0.kind ?? "")?.field(path: $0.path) != nil })
        let proposal = try #require(edition.kind(proceeding.opening))
        #expect((limits.residence + [limits.building, limits.insanity]).allSatisfy { proposal.field(path: $0) != nil })
    }

    @Test(arguments: [
        (#""paths":["residence.settlement""#, #""paths":["verdict_ref""#, "encrypted"),
        (#""account":"16-1""#, #""account":"99""#, "no register 99"),
        (#""in":["CONV","#, #""in":["GONE","#, "no state GONE"),
        (#""state":"PUBLISHED","kind":"CT-1""#, #""state":"PUBLISHED","kind":"CR-1""#, "CR-1 has no field outcome"),
    ])
    func aFileThatWouldPublishTooMuchIsRefused(old: String, new: String, reason: String) throws {
        try requireRefusal(of: "PUBLICATION.json", replacing: old, with: new, reason)
    }

    @Test(arguments: [
        (#""show":["act_no","new_end"]"#, #""show":["reasons_kk"]"#, "IN-2 reasons_kk, which is encrypted"),
        (#""of":"appointment_ref","show":["act_no","new_end"]"#, #""show":["act_no","new_end"]"#, "needs `of`"),
        (
            #""of":"appointment_ref","show":["act_no","new_end"]"#, #""of":"act_no","show":["act_no","new_end"]"#,
            "must be the key field"
        ),
    ])
    func aFileThatTellsStrangersTooMuchIsRefused(old: String, new: String, reason: String) throws {
        try requireRefusal(of: "INSPECTION.json", replacing: old, with: new, reason)
    }

    private func requireRefusal(
        of file: String, replacing old: String, with new: String, _ reason: String
    ) throws {
        var source = try #require(EditionSource.embedded().last)
        let text = String(decoding: try #require(source.files[file]), as: UTF8.self)
        try #require(text.contains(old))
        source.files[file] = Array(text.replacing(old, with: new).utf8)
        let defect = #expect(throws: CatalogueDefect.self) { try source.load() }
        #expect(defect?.reason.contains(reason) == true, "\(String(describing: defect))")
    }
}
