import Testing

@testable import Law

/// A card that refers to a record is compared with it.
struct RestatementTests {
    private let edition: Edition

    init() throws { edition = try Catalogue.embedded().newest }

    /// Reference fields without a test of R324, and the reason.
    private static let exempt = [
        "IN-1.plan_ref": "V705 compares the firm",
        "XB-1.consent_ref": "a rule of TRANSFER.json compares the person",
        "IX-1.consent_ref": "the release of the response compares the person",
        "IN-6.act_ref": "the card repeats nothing of the order",
        "SI-1.breach_ref": "an incident and its breach have their own dates",
        "UN-1.policy_ref": "the card repeats nothing of the policy",
    ]

    @Test func everyReferenceFieldIsComparedOrHasAReason() {
        var uncompared: Set<String> = []
        for kind in edition.kinds {
            let tests = edition.nationPlan(of: kind.code).presence.filter { !$0.restatements.isEmpty }
            // An officer takes a step in the proceeding that it names, and `same` compares what the step repeats.
            let steps = edition.proceedings.flatMap(\.steps).filter { $0.kind == kind.code }
            let decided = tests.map(\.reference) + steps.map(\.reference)
            for field in kind.fields + kind.fields.flatMap(\.members) where !decided.contains(field.number) {
                if case .reference = field.type { uncompared.insert(kind.code + "." + field.path) }
            }
        }
        #expect(uncompared == Set(Self.exempt.keys))
    }

    @Test func everyComparisonFindsAnotherValueAndIgnoresAMissingOne() throws {
        let tests = edition.nationalTests.filter { $0.code == "R324" }
        #expect(tests.count > 40)
        for test in tests {
            for fact in test.restatements {
                let type = try #require(edition.kind(test.kind)?.field(fact.fields.own)).type
                let (same, other): (Value, Value) =
                    type == .day || type == .time
                    ? (.day(Day(20_000)), .day(Day(fact.disagreement == .after ? 20_001 : 19_999)))
                    : (.text("17-T"), .text("18-T"))
                let pairs: [(Value?, Value?)] = [
                    (other, same), (same, same), (nil, same), (other, nil), (.unknown, same),
                ]
                let results = try pairs.map { try fires(test, fact, $0.0, $0.1) }
                #expect(results == [true, false, false, false, false], "\(test.kind) \(test.path)")
                guard fact.fields.otherPath.hasSuffix("_no") else { continue }
                #expect(try !fires(test, fact, .text("№ 17 т"), same) && !fires(test, fact, .text("б/н"), same))
            }
        }
    }

    private func fires(_ test: NationalTest, _ fact: Restatement, _ own: Value?, _ other: Value?) throws -> Bool {
        func record(_ kind: String, _ name: String, _ values: [FieldNumber: Value?]) -> NationRecord {
            let stated = values.compactMap { field, value in value.map { FieldValue(field: field, value: $0) } }
            return NationRecord(
                kind: kind, sender: "S", document: name, acceptedMilliseconds: 0, values: Values(stated))
        }
        let kind: String? = if case .found(let search) = test.probe { search.referredKind } else { nil }
        var nation = SmallNation(edition: edition)
        nation.all = [record(try #require(kind), "1", [fact.fields.other: other])]
        let card = record(test.kind, "2", [try #require(test.reference): .text("S/1"), fact.fields.own: own])
        return NationalRules.finding(of: test, about: card, in: nation, edition: edition, today: Day(20_000)) != nil
    }
}
