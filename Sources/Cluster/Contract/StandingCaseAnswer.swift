package import Law

/// Content of an officer's decision about a standing.
package enum StandingOutcome: String, CaseIterable, MemberValue {
    case inCustody = "in_custody"
    /// The person serves the sentence without custody, or the penalty is not yet executed.
    case serving
    /// The entry counts through a day.
    case atLiberty = "at_liberty"
    /// The entry no longer counts since a day.
    case ended
    /// An old case has led to no conviction, or a conviction has no offence of the entry's register.
    case noConviction = "no_conviction"
    /// The earlier decision no longer applies.
    case withdrawn

    package var needsDay: Bool { self == .atLiberty || self == .ended }

    package var labels: Labels {
        switch self {
        case .inCustody:
            Labels(en: "Serving in custody", kk: "Жазасын мекемеде өтеуде", ru: "Отбывает наказание в учреждении")
        case .serving:
            Labels(
                en: "Serving without custody, or not yet executed", kk: "Бостандықта өтеуде немесе әлі орындалмаған",
                ru: "Отбывает без изоляции или ещё не исполнено")
        case .atLiberty:
            Labels(
                en: "Served, and counts through the day", kk: "Өтелген, осы күнді қоса алғанда ескеріледі",
                ru: "Отбыто, учитывается по этот день")
        case .ended: Labels(en: "Ended since the day", kk: "Осы күннен бастап аяқталған", ru: "Погашено с этого дня")
        case .noConviction:
            Labels(en: "No conviction in this case", kk: "Бұл іс бойынша сотталмаған", ru: "По этому делу не осуждён")
        case .withdrawn: Labels(en: "Decision withdrawn", kk: "Шешім кері қайтарылды", ru: "Решение отозвано")
        }
    }
}

/// `POST /v1/standings/decide`: a supervisor's decision about an entry whose standing the cards leave open.
package struct StandingDecisionRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("StandingDecisionRequest", Self.self)

    /// Number of the register entry, such as `1/2026/00000123`.
    package var entry: String
    package var outcome: StandingOutcome
    /// Last day for `at_liberty`, or the first day without the entry for `ended`.
    @OptionalMember package var day: String?
    /// `seen` of the list. With it, the request is refused after a change of the cards or another decision.
    @OptionalMember package var seen: String?
    /// Facts that the officer has established. They are destroyed with the person's data.
    package var reason: String
    package var basis: String

    package init(
        entry: String, outcome: StandingOutcome, day: String? = nil, seen: String? = nil, reason: String, basis: String
    ) {
        self.entry = entry
        self.outcome = outcome
        self.day = day
        self.seen = seen
        self.reason = reason
        self.basis = basis
    }
}

/// Element of `GET /v1/standings`, and answer of `POST /v1/standings/decide`: an entry as a deciding officer needs it.
package struct StandingCaseAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("StandingCase", Self.self)

    /// Number of the entry that is decided. Entries of the same case in other registers follow it.
    package var entry: String
    /// Name and IIN of the person.
    package var subject: String
    package var standing: StandingAnswer
    /// Version of the person's cards and of the last decision.
    package var seen: String
    /// Decisions that are possible now.
    package var outcomes: [StandingOutcome] = []
    /// Day on which a certificate last had to wait. Only the list of waiting entries has it.
    @OptionalMember package var asked: String? = nil
    /// Last decision about the entry, whether or not it is in force.
    @OptionalMember package var decision: Decision? = nil
    /// Earliest last day that the law's term allows. Absent if the penalty or the severity is unknown.
    @OptionalMember package var earliestUntil: String? = nil

    package struct Decision: PlainAnswer {
        /// Index of the decision in the centre's audit log.
        package var number: String
        package var outcome: StandingOutcome
        @OptionalMember package var day: String? = nil
        package var decided: String
        package var officer: String
        package var basis = ""
        package var reason = ""
        /// True if the decision ends the conviction before `earliest_until`.
        @OptionalMember package var beforeTerm: Bool = false
        /// Absent unless the decision has lapsed.
        @OptionalMember package var lapse: Lapse? = nil
        /// Up to 20 cards that have arrived or changed since the decision.
        @OptionalMember package var changedCards: [String] = []

        package init(number: String, outcome: StandingOutcome, decided: String, officer: String) {
            self.number = number
            self.outcome = outcome
            self.decided = decided
            self.officer = officer
        }
    }

    /// Cause for which a decision no longer applies.
    package enum Lapse: String, CaseIterable, MemberValue {
        case card, hold, person, state

        package var labels: Labels {
            switch self {
            case .card:
                Labels(
                    en: "The decision has lapsed, because a card about the person has arrived or changed.",
                    kk: "Адам туралы карточка келгендіктен не өзгергендіктен, шешім күшін жойды.",
                    ru: "Решение утратило силу, так как поступила или изменилась карточка о лице.")
            case .hold:
                Labels(
                    en: "The decision has lapsed, because a card was held or released.",
                    kk: "Карточка тоқтатыла тұрғандықтан не расталғандықтан, шешім күшін жойды.",
                    ru: "Решение утратило силу, так как карточка была приостановлена или подтверждена.")
            case .person:
                Labels(
                    en: "The decision has lapsed, because cards were added to the person or removed from the person.",
                    kk: "Адамға карточкалар қосылғандықтан не одан бөлінгендіктен, шешім күшін жойды.",
                    ru: "Решение утратило силу, так как карточки были отнесены к лицу или отделены от него.")
            case .state:
                Labels(
                    en: "The decision has lapsed, because the state of the entry has changed.",
                    kk: "Жазбаның жай-күйі өзгергендіктен, шешім күшін жойды.",
                    ru: "Решение утратило силу, так как изменилось состояние записи.")
            }
        }
    }

    package init(entry: String, subject: String, standing: StandingAnswer, seen: String) {
        self.entry = entry
        self.subject = subject
        self.standing = standing
        self.seen = seen
    }

    /// Returns the name of a decision about this entry.
    package func labels(of outcome: StandingOutcome) -> Labels {
        let lacksMark = standing.missing.contains { $0.reason == "marks" }
        let isOfRegister = lacksMark || standing.ground == StandingAnswer.otherOffenceGround
        return outcome == .noConviction && isOfRegister ? Self.otherOffence : outcome.labels
    }

    /// Returns the law's term beside missing facts, or a warning if the decision in force is earlier.
    package func termNote(in language: Language) -> String? {
        let isEarly = decision?.beforeTerm == true && decision?.lapse == nil
        guard let earliestUntil, isEarly || !standing.missing.isEmpty else { return nil }
        let day = earliestUntil.split(separator: "-").reversed().joined(separator: ".")
        let term = Self.term[language].replacing("{}", with: day)
        return isEarly ? Self.early[language] + " " + term : term
    }

    private static let otherOffence = Labels(
        en: "No offence of this register", kk: "Осы есепке жататын әрекет жоқ", ru: "Деяний этого учёта нет")
    private static let term = Labels(
        en: "By the law's term, the conviction lasts at least through {}.",
        kk: "Заңдағы мерзім бойынша соттылық кемінде {} қоса алғанда сақталады.",
        ru: "По сроку, установленному законом, судимость действует не менее чем по {}.")
    private static let early = Labels(
        en: "Warning: the decision is stored, but its day is early. Change it unless an act ended the conviction.",
        kk: "Ескерту: шешім сақталды, бірақ күні ерте. Соттылық актімен алынбаса, шешімді өзгертіңіз.",
        ru: "Внимание: решение сохранено, но его день ранний. Измените его, если судимость не снята актом.")
}
