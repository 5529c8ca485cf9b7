import Contract
import Records
import StoreBase
import TerritoryShard
import TestSupport
import Testing
import Vault

@testable import Law
@testable import LegalServices
@testable import NodeBase

/// Tests that a step covers only the cards as its officers saw them.
struct ReopeningTests {
    private static let today = Day(year: 2026, month: 9, day: 21)
    private static let catalogue = Result { try Catalogue.embedded() }
    private static let codes = (try? catalogue.get().newest.proceedings.map(\.code)) ?? []

    /// Proceeding with an example of each card that its opening card can name.
    private struct Matter {
        var cards: ProceedingCards
        let opening: String
        var named: [String] = []

        init(_ code: String, _ edits: [(String, String)] = [], without path: String = "") throws {
            var examples = ProceedingCards(try catalogue.get())
            let edition = examples.catalogue.newest
            let kind = try #require(edition.proceedings.first { $0.code == code }.flatMap { edition.kind($0.opening) })
            _ = try examples.addExample(kind.code, on: today, edits)
            var values = Values(examples.cards[0].values.all.filter { $0.field != kind.field(path: path)?.number })
            cards = ProceedingCards(examples.catalogue)
            for field in kind.fields {
                guard case .reference(let kinds) = field.type, let other = kinds.first, other != kind.code else {
                    continue
                }
                let name = try cards.addExample(other, on: today)
                named.append(name)
                values = values.replacing(by: [FieldValue(field: field.number, value: .text(name))])
            }
            opening = try cards.add(kind, "opening", sender: "KZ-39", on: today, values.all)
        }

        var found: FoundProceeding { get throws { try #require(try cards.proceeding(named: opening)) } }
        var state: String { get throws { try found.state.state.code } }

        @discardableResult
        mutating func step(_ state: String) throws -> String { try cards.step(to: state, in: opening, on: today) }

        func kind(of card: String) throws -> CardKind {
            try #require(try Drafter.identity(named: card).flatMap { try cards.record(of: $0) }).kind
        }

        mutating func correct(_ card: String, _ path: String, to text: String) throws {
            try cards.correct(card, try #require(try kind(of: card).field(path: path)), to: .text(text))
        }
    }

    // MARK: Every proceeding and field

    /// Returns the proceeding after a step to each state, by the shortest way.
    private static func ends(of code: String) throws -> [Matter] {
        var left = [try Matter(code)]
        // These proceedings can begin in other states than their examples do.
        if code == "CASEFILE" { left.append(try Matter(code, without: "archived_on")) }
        if code == "OUTCOME" {
            left += try ["OBJECTION", "BARRED"].map { try Matter(code, [("\"REQUIRED\"", "\"\($0)\"")]) }
        }
        var ends: [String: Matter] = [:]
        while !left.isEmpty {
            let before = left.removeFirst()
            let found = try before.found
            for next in found.state.nextSteps(in: found.edition) where ends[next.state.code] == nil {
                var after = before
                try after.step(next.state.code)
                ends[next.state.code] = after
                left.append(after)
            }
        }
        return Array(ends.values)
    }

    @Test(arguments: codes)
    func aCorrectionOfAnyFieldReopensTheLastStepOrChangesNothingThatWasDecided(code: String) throws {
        let proceeding = try Matter(code).found.state.proceeding
        let ends = try Self.ends(of: code)
        let reached = Set(try ends.map { try $0.state })
        #expect(reached == Set(proceeding.states.filter { !$0.follows.isEmpty }.map(\.code)))
        #expect(reached.isSuperset(of: proceeding.neverReopened))
        for end in ends {
            let before = try end.found
            let (last, state) = (before.state.last, before.state.state.code)
            let stays = proceeding.neverReopened.contains(state)
            let fixed = stays ? try Self.fixedFields(of: before.record(of: last), end.cards.catalogue) : []
            // Letters read the opening card and the step. Only needs and the public list read other cards.
            let readsOthers = proceeding.step(for: last, in: before.edition)?.needs.isEmpty == false
            for card in [end.opening, last.name] + end.named {
                let kind = try end.kind(of: card)
                let isCovered = !stays && (readsOthers || !end.named.contains(card))
                for field in kind.fields where !field.isOfAct && field.isWritten {
                    if card == last.name, fixed.contains(field) { continue }
                    var changed = end
                    try changed.cards.correct(card, field, to: field.isSet ? nil : .unknown)
                    let after = try changed.found.state
                    let label = Comment(rawValue: "\(state): \(kind.code) \(field.path)")
                    if isCovered {
                        #expect(!after.steps.contains { $0.name == last.name } && !after.isForked, label)
                        let isSafe = after.steps.isEmpty || card != end.opening
                        #expect(isSafe || proceeding.neverReopened.contains(after.state.code), label)
                    } else {
                        #expect(after.last.name == last.name && after.state.code == state, label)
                    }
                }
            }
        }
    }

    /// Returns the fields of a step that intake refuses to change.
    private static func fixedFields(of step: ReadRecord, _ catalogue: Catalogue) throws -> [Field] {
        var document = try ProceedingCards.accepted(Array(step.kind.example.utf8), on: today, catalogue)
        let values = step.values.all
        return step.kind.fields.filter { field in
            document.changes = [.set(field.number, .unknown)]
            return document.fixedField(changedFrom: values) != nil
        }
    }

    /// Guards the list of the catalogue: these steps give a permission, or publish or destroy something.
    @Test(
        arguments: [
            ("PUBLICATION", "PUBLISHED"), ("EXRIGHT", "GRANTED"), ("EXUSER", "ACTIVE"), ("TRANSFER", "ALLOWED"),
            ("TRANSFER", "SENT"), ("PROTECTION", "CONFIRMED"), ("TREATY", "APPLIED"), ("INSPECTION", "REG"),
            ("REQUEST", "ANSWERED"), ("CASEFILE", "DESTROYED"),
        ])
    func aPermissionCanBeReopened(code: String, state: String) throws {
        #expect(try !Matter(code).found.state.proceeding.neverReopened.contains(state))
    }

    // MARK: Histories

    private static func published() throws -> Matter {
        var matter = try Matter("PUBLICATION")
        try matter.step("PUBLISHED")
        return matter
    }

    @Test func aCorrectionBackToTheFormerValueNeedsANewDecision() throws {
        var matter = try Self.published()
        for iin in ["900101300017", "850707100017"] {
            try matter.correct(matter.named[0], "person.iin", to: iin)
            #expect(try matter.state == "PROPOSED")
        }
        let found = try matter.found
        let publication = try #require(found.state.proceeding.publication)
        let decision = try PublicationDecision(found.opening, found.state.proceeding, publication, matter.cards)
        #expect(decision?.ended == Self.today, "the list keeps the number, as withdrawn")
        try matter.step("PUBLISHED")
        let shown = ProceedingRendering(language: .en, today: Self.today).proceeding(try matter.found)
        #expect(shown.line.state == "PUBLISHED" && shown.steps.map(\.standing) == ["counted", "outdated"])
    }

    @Test func aCorrectionNeverBringsAWithdrawnConsentBack() throws {
        var matter = try Matter("CONSENT")
        for state in ["PASSED", "REVOKED"] { try matter.step(state) }
        try matter.correct(matter.opening, "contact", to: "Қостанай")
        #expect(try matter.state == "REVOKED" && matter.found.state.idle.isEmpty)
    }

    @Test func aStepWaitsForTheCorrectionThatItsAuthorSaw() throws {
        var matter = try Matter("EXRIGHT")
        try matter.correct(matter.opening, "parties", to: "two bodies")
        try matter.step("GRANTED")
        #expect(try matter.state == "GRANTED")
        try matter.cards.change(matter.opening) { $0.removeLast() }
        #expect(try matter.state == "ASKED")
    }

    /// A second territory has used the id of a correction that the officers saw.
    @Test func aCorrectionWithAKnownIdReopensTheStep() throws {
        var matter = try Matter("EXRIGHT")
        try matter.correct(matter.opening, "parties", to: "two bodies")
        try matter.step("GRANTED")
        try matter.correct(matter.opening, "parties", to: "everybody")
        try matter.cards.change(matter.opening) { $0[2].entry.document = $0[1].entry.document }
        #expect(try matter.state == "ASKED")
    }

    @Test(arguments: [("the same", "PUBLISHED"), ("another", "PROPOSED")])
    func aSecondCardWithTheSameIdReopensTheStepIfItsContentDiffers(content: String, state: String) throws {
        var matter = try Self.published()
        try matter.cards.change(matter.named[0]) { documents in
            documents.append(documents[0])
            documents[1].at.index += 1_000
            for (place, text) in ["the same", content].enumerated() {
                documents[place].opened[0].content = Digest.of(Array(text.utf8))
            }
        }
        #expect(try matter.state == state)
    }

    @Test func theDigestIsTheSameForAnyPersonAndAfterADestruction() throws {
        var digests: Set<String?> = []
        for iin in ["900101300017", "850707100027"] {
            var matter = try Matter("TRANSFER")
            try matter.correct(matter.opening, "person.iin", to: iin)
            try matter.step("ALLOWED")
            digests.insert(try matter.found.state.last.basis)
            for card in [matter.opening] + matter.named {
                try matter.cards.change(card) { documents in
                    for place in documents.indices { documents[place].opened = [] }
                }
            }
            #expect(try matter.state == "ALLOWED")
        }
        #expect(digests.count == 1 && !digests.contains(nil))
    }

    @Test func aStoredStepWithoutADigestStaysDecided() throws {
        var matter = try Matter("EXRIGHT")
        let texts = [("right_ref", matter.opening), ("outcome", "GRANTED")]
        try matter.cards.add("IX-5", "former", sender: "centre", on: Self.today, texts: texts)
        try matter.correct(matter.opening, "parties", to: "everybody")
        #expect(try matter.state == "GRANTED")
    }

    @Test func aStepIsRefusedIfACardWasCorrectedSinceTheOfficerLooked() throws {
        var matter = try Matter("PUBLICATION")
        let seen = ProceedingRendering(language: .en, today: Self.today).proceeding(try matter.found).restsOn
        try matter.found.requireUnchanged(since: seen)
        try matter.correct(matter.named[0], "person.surname", to: "Смағұлов")
        let found = try matter.found
        #expect(throws: NodeError.self) { try found.requireUnchanged(since: seen) }
    }
}

extension Field {
    fileprivate var isWritten: Bool { requirement != .computed && requirement != .assigned }
}
