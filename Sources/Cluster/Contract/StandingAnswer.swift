package import Law

/// Legal effect of a conviction or a penalty on the day of the answer. It is computed from the cards at each read.
package struct StandingAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Standing", Self.self)

    package enum Kind: String, CaseIterable, MemberValue {
        case conviction
        /// An administrative penalty.
        case penalty
        /// A criminal case without a conviction.
        case openCase = "case"
    }

    package enum Status: String, CaseIterable, MemberValue {
        case serving
        /// The sentence or penalty is executed, and counts through `until`.
        case atLiberty = "at_liberty"
        case ended
        /// An officer must decide, because of `missing`.
        case undecided
    }

    /// Fact that is missing, held or contradictory.
    package struct Gap: PlainAnswer {
        package var reason: String
        /// Confirmed number of the card, and the dotted path of its field.
        @OptionalMember package var card: String?
        @OptionalMember package var field: String?
        /// Description and remedy in English, Kazakh and Russian.
        package var text: String
        package var textKk: String
        package var textRu: String

        package init(reason: String, card: String? = nil, field: String? = nil, words: Labels) {
            self.reason = reason
            self.card = card
            self.field = field
            (text, textKk, textRu) = (words[.en], words[.kk], words[.ru])
        }

        /// Returns the card and the field, followed by the description and the remedy.
        package func words(in language: Language) -> String {
            let place = [card.map { "№ \($0)" }, field].compactMap(\.self).joined(separator: ", ")
            return (place.isEmpty ? "" : place + ": ") + Labels(en: text, kk: textKk, ru: textRu)[language]
        }
    }

    package var kind: Kind
    package var status: Status
    /// True if the person serves the sentence in custody.
    @OptionalMember package var inCustody: Bool = false
    /// Last day on which the entry counts.
    @OptionalMember package var until: String? = nil
    /// First day on which the entry no longer counts.
    @OptionalMember package var since: String? = nil
    /// Reason for the end, such as `term`.
    @OptionalMember package var ground: String? = nil
    @OptionalMember package var missing: [Gap] = []
    /// Number of the officer's decision on which the standing rests.
    @OptionalMember package var decision: String? = nil

    package init(_ kind: Kind, _ status: Status) {
        self.kind = kind
        self.status = status
    }

    /// True if a conviction or a penalty no longer counts.
    package var isOver: Bool { status == .ended && kind != .openCase }

    /// Ground of an entry for which an officer has found no offence of its register.
    package static let otherOffenceGround = "other_offence"

    /// Returns the standing in one phrase, such as "conviction in force through 02.06.2029". It names no card, so a
    /// paper can print it. `missing` has the details for an officer.
    package func words(in language: Language) -> String {
        let day = (until ?? since)?.split(separator: "-").reversed().joined(separator: ".") ?? ""
        let phrase = self.phrase[language].replacing("{}", with: day)
        let reason =
            decision.map { Self.decided[language].replacing("{}", with: $0) }
            ?? ground.flatMap { Self.grounds[$0]?[language] }
        return reason.map { "\(phrase) (\($0))" } ?? phrase
    }

    private var phrase: Labels {
        switch (status, kind) {
        case (.serving, .penalty):
            Labels(en: "penalty not yet executed", kk: "жаза әлі орындалмаған", ru: "взыскание ещё не исполнено")
        case (.serving, _) where inCustody:
            Labels(
                en: "conviction in force, serving in custody", kk: "соттылығы бар, жазасын мекемеде өтеуде",
                ru: "судимость действует, отбывает наказание в учреждении")
        case (.serving, _):
            Labels(
                en: "conviction in force, serving without custody", kk: "соттылығы бар, жазасын бостандықта өтеуде",
                ru: "судимость действует, отбывает наказание без изоляции")
        case (.atLiberty, .penalty):
            Labels(
                en: "penalty counts through {}", kk: "жаза {} қоса алғанда ескеріледі",
                ru: "взыскание учитывается по {}")
        case (.atLiberty, _):
            Labels(
                en: "at liberty, conviction in force through {}",
                kk: "бостандықта, соттылығы {} қоса алғанда сақталады",
                ru: "на свободе, судимость действует по {}")
        case (.ended, _) where ground == Self.otherOffenceGround:
            Labels(
                en: "no offence of this register", kk: "осы есепке жататын әрекет жоқ", ru: "деяний этого учёта нет")
        case (.ended, .penalty):
            Labels(
                en: "penalty no longer counts since {}", kk: "жаза {} бастап ескерілмейді",
                ru: "взыскание не учитывается с {}")
        case (.ended, .openCase):
            Labels(en: "no conviction in this case", kk: "бұл іс бойынша соттылығы жоқ", ru: "судимости по делу нет")
        case (.ended, .conviction):
            Labels(en: "no conviction since {}", kk: "{} бастап соттылығы жоқ", ru: "судимости нет с {}")
        case (.undecided, _):
            Labels(
                en: "standing unclear, an officer must decide", kk: "мәртебесі белгісіз, қызметкердің шешімі қажет",
                ru: "статус не определён, нужно решение сотрудника")
        }
    }

    private static let decided = Labels(
        en: "officer's decision {}", kk: "қызметкердің {} шешімі", ru: "решение сотрудника {}")
    private static let grounds = [
        "term": Labels(en: "the term is over", kk: "мерзімі өтті", ru: "срок истёк"),
        "misdemeanour": Labels(en: "a misdemeanour", kk: "қылмыстық теріс қылық", ru: "уголовный проступок"),
        "no_penalty": Labels(en: "no penalty", kk: "жазасыз", ru: "без наказания"),
    ]
}
