package import Law

/// Part of a card that does not count until a correction or a supervisor's confirmation releases it.
package struct HoldMark: PlainAnswer, DescribedValue {
    package static let schema = Schema("HoldMark", Self.self)

    /// Kind of the card.
    package var kind: String
    /// Code of the rule that doubts the card.
    package var code: String
    /// `value`, `reference` or `card`.
    package var holds: String
    /// Dotted paths of the fields with held values.
    package var fields: [String]
    /// In a record: object with the held values by dotted path. Absent if the rule doubts that a value is missing.
    @OptionalMember package var values: JSONValue = .null
    /// In a remark: true if the release can decide whether the person is wanted, or what an officer must do.
    @OptionalMember package var affectsWanted: Bool = false

    package init(kind: String, code: String, holds: HoldKind, fields: [String]) {
        self.kind = kind
        self.code = code
        self.holds = holds.rawValue
        self.fields = fields
    }

    /// Returns a text such as "held value (Marks)". It names no value.
    package func label(by edition: Edition?, in language: Language) -> String {
        if code == Self.cancellationCode { return Self.cancellation[language] }
        guard holds == HoldKind.value.rawValue else { return Self.card[language] }
        let names = fields.map { edition?.kind(kind)?.field(path: $0)?.labels[language] ?? $0 }
        return Self.value[language] + (names.isEmpty ? "" : " (\(names.joined(separator: ", ")))")
    }

    /// Rule that holds an officer's cancellation of a signed card. The card itself counts.
    package static let cancellationCode = "R373"

    /// Sentence below a held cancellation.
    package static let releaseOfCancellation = Labels(
        en: "The card counts until a supervisor confirms the cancellation. To reject it, restore the record.",
        kk: "Бақылаушы күшін жоюды растағанша карточка есепке алынады. Қабылдамау үшін жазбаны қалпына келтіріңіз.",
        ru: "Карточка учитывается, пока контролёр не подтвердит аннулирование. Для отказа восстановите запись.")

    /// Sentence below the holds of a record.
    package static let release = Labels(
        en: "A held part does not count until the card is corrected, or a supervisor confirms it.",
        kk: "Тоқтатыла тұрған бөлік карточка түзетілгенше не бақылаушы оны растағанша есепке алынбайды.",
        ru: "Приостановленная часть не учитывается, пока карточку не исправят или её не подтвердит контролёр.")

    /// Sentence for letters and public answers. Their readers may not see the records, so it names none.
    package static let notice = Labels(
        en: """
            UNDER REVIEW: a document that can change this result is being verified, and does not count yet. Ask again \
            later.
            """,
        kk: """
            ТЕКСЕРІЛУДЕ: осы нәтижені өзгерте алатын құжат тексеріліп жатыр және әзірге есепке алынбайды. Кейінірек \
            қайта сұраңыз.
            """,
        ru: """
            НА ПРОВЕРКЕ: документ, который может изменить этот результат, проверяется и пока не учитывается. Повторите \
            запрос позже.
            """)

    private static let card = Labels(en: "held card", kk: "тоқтатыла тұрған карточка", ru: "приостановлена карточка")
    private static let cancellation = Labels(
        en: "held cancellation", kk: "күшін жою тоқтатыла тұрды", ru: "приостановлено аннулирование")
    private static let value = Labels(en: "held value", kk: "тоқтатыла тұрған мән", ru: "приостановлено значение")
}

extension [HoldMark] {
    package var hasCancellation: Bool { contains { $0.code == HoldMark.cancellationCode } }

    /// Sentence that says how the holds of a record end. A cancellation would end the others, too.
    package var release: Labels { hasCancellation ? HoldMark.releaseOfCancellation : HoldMark.release }
}
