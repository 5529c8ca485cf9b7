import Testing

@testable import Law

/// Validation of cards from an earlier register.
struct LegacyCardTests {
    /// Returns the sorted problems of a changed example. Errors begin with `!`.
    private func problems(_ kind: String, _ changes: [String: String?], isOld: Bool = true) throws -> [String] {
        var desk = try Desk()
        let card = changes.reduce(try desk.example(kind)) { $0.setting($1.key, $1.value.map { .text($0) }) }
        var context = Desk.context(for: card)
        context.legacySenders = ["OLD-39"]
        context.isOfEarlierRegister = { _, _ in isOld }
        switch desk.check(card, in: context) {
        case .accepted(let checked): return checked.warnings.map { "\($0.code) \($0.path)" }.sorted()
        case .refused(let found):
            return found.filter { $0.severity == .error }.map { "!\($0.code) \($0.path)" }.sorted()
        }
    }

    @Test(arguments: [("UC-2", "method"), ("CT-1", "official"), ("CT-1", "court.code"), ("CR-1", "victims_count")])
    func onlyAnOldCardMayLackAValue(kind: String, path: String) throws {
        for value in [nil, "unknown"] {
            #expect(try problems(kind, [path: value]) == ["D020 " + path])
            #expect(try problems(kind, [path: value], isOld: false).first?.first == "!")
        }
    }

    @Test(arguments: [("CR-4", "official"), ("CR-4", "handed_by.person"), ("CR-4", "sheets"), ("CR-5", "official")])
    func anOldCaseFileMayLackAValue(kind: String, path: String) throws {
        #expect(try problems(kind, [path: nil]) == ["D020 " + path])
    }

    @Test func anOldCardNeedsTheValuesThatDecideItsProceeding() throws {
        #expect(try problems("IN-5", ["decision": nil]).contains("!V009 decision"))
        #expect(try problems("IN-6", ["matter": nil]).contains("!V009 matter"))
    }

    @Test func aPlanFromBefore2014IsAccepted() throws {
        #expect(try problems("PL-1", ["year": "2009"]).allSatisfy { !$0.hasPrefix("!") })
    }

    @Test func aGapThatARegisterReadsHasItsOwnWarning() throws {
        #expect(try problems("CT-1", ["court.in_force": nil]) == ["D021 court.in_force"])
        #expect(try problems("CT-1", ["case_no": "б/н"]) == ["D021 case_no"])
        #expect(try problems("WN-2", ["outcome": nil]) == ["D021 outcome"])
    }

    @Test func essentialGapsAndContradictionsAreRejected() throws {
        for path in ["doc_id", "doc_date", "region", "person"] {
            #expect(try problems("WN-1", [path: nil]).first?.first == "!", "\(path)")
        }
        #expect(try problems("CT-1", ["court.in_force": "2026-01-01"]) == ["!V302 court.in_force"])
        #expect(try problems("WN-1", ["started": "spring"]) == ["!D002 started"])
        #expect(try problems("WN-1", ["doc_id": "№ 850707100017"]) == ["!D001 doc_id"])
    }

    @Test func onlyAnOldCardMayHaveFormerPlacesPenaltiesAndLongNumbers() throws {
        let changes = [
            "sentence_kind": "смертная казнь", "person.birth_place.country": "SU", "doc_id": "129001013000173",
            "person.birth_place.region": "Тургайская область",
        ]
        #expect(try problems("CT-1", changes) == ["D023 person.birth_place.region"])
        for (path, value) in changes {
            let found = try problems("CT-1", [path: value], isOld: false)
            #expect(found.contains { $0.hasPrefix("!") && $0.hasSuffix(path) }, "\(path)")
        }
    }

    @Test func printedNumbersBecomeIDsInReferences() {
        func name(_ text: String) -> String? {
            LegacyNumber.reference(text, from: "OLD", registers: ["OLD", "KUI"], isLegacy: true)
        }
        #expect(name("№ рд-117/2009") == "OLD/Pd-117_2009")
        #expect(name("ПД-117/2009") == "OLD/pd-117_2009")
        #expect(name("2024/117") == "OLD/2024_117")
        #expect(name("KUI/2009/117") == "KUI/2009_117")
        for ordinary in ["POL/w-1", "2026/00000013", "KZ-39/2026/WN-1/000013-P"] { #expect(name(ordinary) == nil) }
    }
}
