import Law
import Testing

/// Reasons of looks as the person may read them whom they concern.
struct ReasonTests {
    @Test(arguments: [
        "case 75-1/2026", "request in 263900031000017", "94-V/9/1, wanted", "75-1 ісі бойынша", "уголовное дело",
        "по запросу следователя", "тергеу органының сұрауы", "KZ-39/2026/IX-1/000007-P", "Criminal inquiry",
    ])
    func aReasonThatCanMeanAnInvestigationIsWithheld(text: String) throws {
        let reason = InvestigationReason(edition: try Catalogue.embedded().newest)
        #expect(reason.isNamed(in: text, "check") && reason.isNamed(in: "letter 4-12", text))
    }

    @Test(arguments: [
        "letter 4-12/118", "request of the person", "адамның өз өтініші", "сверка данных", "KZ-39/2026/RQ-1/000007-P",
        "94-V/9/10", "",
    ])
    func anyOtherReasonIsShown(text: String) throws {
        let reason = InvestigationReason(edition: try Catalogue.embedded().newest)
        #expect(!reason.isNamed(in: text, ""))
    }

    /// Otherwise a new ground would be told by default.
    @Test func onlyListedGroundsAreToldAndNoneThatCanMeanAnInvestigation() {
        #expect(Set(AuditedReadGround.all.map(\.code)).count == AuditedReadGround.all.count)
        #expect(AuditedReadGround.all.filter(\.isTold).map(\.code) == ["person", "post", "data"])
        for language in Language.allCases {
            for ground in AuditedReadGround.all {
                #expect(AuditedReadGround.named(by: ground.labels[language]) == ground)
            }
        }
        #expect(AuditedReadGround.named(by: "check of SURNAME") == nil && AuditedReadGround.named(by: "") == nil)
    }

    /// A person who hides must not learn of the search from the answer sheet.
    @Test func theLawWithholdsStatesOfOpenInvestigations() throws {
        let types = try Catalogue.embedded().newest.accountTypes
        func withheld(_ type: String) -> Set<String>? { types.first { $0.code == type }?.withheld }
        #expect(withheld("1") == ["SUSP", "ACCU", "MOVED"] && withheld("3") == ["WANTED"] && withheld("6") == [])
        for type in types where type.states.contains(where: { $0.code == "SUSP" || $0.code == "WANTED" }) {
            #expect(!type.withheld.isEmpty, "account \(type.code)")
        }
    }

    private static func identity(_ surname: String, _ name: String, iin: String) -> PartyIdentity {
        var identity = PartyIdentity(slot: 1, isEntity: false)
        identity.name = .init(surname: surname, name: name, patronymic: "")
        identity.iin = iin
        return identity
    }

    @Test func othersAreMaskedInEverySpelling() {
        let marks = PersonMarks(
            person: [Self.identity("Әбдірахманов", "Қайрат", iin: "850707100017")],
            others: [Self.identity("Смағұлов", "Қайрат", iin: "900101300017")])
        func mask(_ text: String) -> String { PersonMarks.cleaned(marks.pieces(of: text), hiding: .other) }
        #expect(mask("letter of Smagulov, 900101300017, about Қайрат") == "letter of ***, ***, about Қайрат")
        #expect(mask("ответ Смагулову") == "ответ ***")
        #expect(mask("СМАГУЛОВ; 850707100017; 4-12/118") == "***; 850707100017; 4-12/118")
        #expect(mask("number 123456789012") == "number ***", "a number that no record has can be somebody's, too")
        #expect(mask("") == "")
    }
}
