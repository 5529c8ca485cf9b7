package import Law
package import Records

/// A missing, held or contradictory fact on which a standing depends.
package struct StandingGap: Hashable, Sendable {
    package enum Reason: String, Hashable, Sendable, CaseIterable {
        case held
        case conflict
        case unreadable
        case impossibleDates = "impossible_dates"
        case noVerdict = "no_verdict"
        case noPenalty = "no_penalty"
        case noRelease = "no_release"
        case earlyRelease = "early_release"
        case noExecution = "no_execution"
        case penaltyTerm = "penalty_term"
        case noDecision = "no_decision"
        case severity
        case againstLife = "against_life"
        case age
        case offenceDay = "offence_day"
        case exemption
        case replacement
        case escape
        case additionalPenalty = "additional_penalty"
        case otherCase = "other_case"
        case marks
    }

    package var reason: Reason
    /// The card that lacks the fact or states it wrongly.
    package var card: Serial?
    /// Path of the field in that card.
    package var path: String?

    package init(reason: Reason, card: Serial? = nil, path: String? = nil) {
        self.reason = reason
        self.card = card
        self.path = path
    }

    /// Returns what is missing and what to do. The text names neither the card nor the field.
    package func words(in language: Language) -> String { reason.labels[language] }
}

extension StandingGap.Reason {
    fileprivate var labels: Labels {
        switch self {
        case .held:
            Labels(
                en: "A fact on the card is held for review. Settle the hold, or check the court's act.",
                kk: "Карточкадағы мәлімет тексеру үшін ұсталған. Тексеруді аяқтаңыз немесе сот актісін қараңыз.",
                ru: "Сведение в карточке удержано для проверки. Завершите проверку или сверьтесь с актом суда.")
        case .conflict:
            Labels(
                en: "The cards contradict each other. Ask their senders which is right.",
                kk: "Карточкалар бір-біріне қайшы. Қайсысы дұрыс екенін жіберушілерден сұраңыз.",
                ru: "Карточки противоречат друг другу. Выясните у отправителей, какая верна.")
        case .unreadable:
            Labels(
                en: "A card of the case is blocked, destroyed or unreadable. Ask the court for its act.",
                kk: "Істің карточкасы бұғатталған, жойылған не оқылмайды. Соттан актіні сұратыңыз.",
                ru: "Карточка дела заблокирована, уничтожена или не читается. Запросите акт у суда.")
        case .impossibleDates:
            Labels(
                en: "The dates are in an impossible order. Ask the sender to correct the card.",
                kk: "Күндердің реті мүмкін емес. Жіберушіден карточканы түзетуді сұраңыз.",
                ru: "Даты идут в невозможном порядке. Попросите отправителя исправить карточку.")
        case .noVerdict:
            Labels(
                en: "A conviction is reported, but no card has a verdict in force. Ask the court for it.",
                kk: "Сотталғаны хабарланған, бірақ күшіне енген үкім карточкасы жоқ. Оны соттан сұратыңыз.",
                ru: "Сообщено об осуждении, но нет карточки о вступившем в силу приговоре. Запросите её у суда.")
        case .noPenalty:
            Labels(
                en: "The card does not state the kind or length of the penalty. Ask the court for the verdict.",
                kk: "Карточкада жазаның түрі не мерзімі көрсетілмеген. Соттан үкімді сұратыңыз.",
                ru: "В карточке не указан вид или срок наказания. Запросите приговор у суда.")
        case .noRelease:
            Labels(
                en: "No card reports the end of the sentence. Ask the prison or the probation service.",
                kk: "Жазаның аяқталғаны туралы карточка жоқ. Мекемеден не пробация қызметінен сұраңыз.",
                ru: "Нет карточки об окончании наказания. Запросите учреждение или службу пробации.")
        case .earlyRelease:
            Labels(
                en: "The release is earlier than the sentence allows. Ask the sender for the day and the ground.",
                kk: "Босату жаза мерзімі жол беретін күннен ерте. Күні мен негізін жіберушіден сұраңыз.",
                ru: "Освобождение указано раньше, чем позволяет наказание. Запросите у отправителя день и основание.")
        case .noExecution:
            Labels(
                en: "No card reports that the penalty was executed. Ask the body that executes it.",
                kk: "Жазаның орындалғаны туралы карточка жоқ. Оны орындайтын органнан сұраңыз.",
                ru: "Нет карточки об исполнении наказания. Запросите орган, который его исполняет.")
        case .penaltyTerm:
            Labels(
                en: "The term of the penalty depends on a fact that the card lacks. Ask its sender.",
                kk: "Жаза мерзімі карточкада жоқ мәліметке байланысты. Жіберушіден сұраңыз.",
                ru: "Срок взыскания зависит от сведения, которого нет в карточке. Запросите отправителя.")
        case .noDecision:
            Labels(
                en: "The case has had no decision for years. Ask the investigating body or the court how it ended.",
                kk: "Іс бойынша жылдар бойы шешім жоқ. Немен аяқталғанын тергеу органынан не соттан сұраңыз.",
                ru: "По делу годами нет решения. Запросите у органа расследования или суда, чем оно окончено.")
        case .severity:
            Labels(
                en: "The term depends on the severity of the offence, which is unknown. Check the verdict.",
                kk: "Мерзім қылмыстың ауырлығына байланысты, ал ол белгісіз. Үкімді қараңыз.",
                ru: "Срок зависит от тяжести деяния, а она неизвестна. Сверьтесь с приговором.")
        case .againstLife:
            Labels(
                en: "The term is longer if the crime was against life or health. Check the verdict.",
                kk: "Қылмыс өмірге не денсаулыққа қарсы болса, мерзім ұзағырақ. Үкімді қараңыз.",
                ru: "Срок дольше, если преступление посягало на жизнь или здоровье. Сверьтесь с приговором.")
        case .age:
            Labels(
                en: "The term depends on the age at the offence, which is unknown. Check the verdict.",
                kk: "Мерзім әрекет кезіндегі жасқа байланысты, ал ол белгісіз. Үкімді қараңыз.",
                ru: "Срок зависит от возраста на момент деяния, а он неизвестен. Сверьтесь с приговором.")
        case .offenceDay:
            Labels(
                en: "The term depends on the day of an offence, which is unknown. Check the verdict.",
                kk: "Мерзім әрекет жасалған күнге байланысты, ал ол белгісіз. Үкімді қараңыз.",
                ru: "Срок зависит от дня деяния, а он неизвестен. Сверьтесь с приговором.")
        case .exemption:
            Labels(
                en: "The card does not say whether the person was exempted or released early. Check the act.",
                kk: "Адам жазадан толық не мерзімінен бұрын босатылғаны көрсетілмеген. Актіні қараңыз.",
                ru: "Не указано, освобождено ли лицо от наказания полностью или досрочно. Сверьтесь с актом.")
        case .replacement:
            Labels(
                en: "Prison replaced a milder penalty, and the Code does not say which term follows. Check the act.",
                kk: "Жеңіл жаза бас бостандығынан айыруға ауыстырылған, ал мерзімі кодексте жоқ. Актіні қараңыз.",
                ru: "Мягкое наказание заменено лишением свободы, а срок кодекс не называет. Сверьтесь с актом.")
        case .escape:
            Labels(
                en: "The person escaped, and no card reports the return. Ask the prison.",
                kk: "Адам қашып кеткен, ал оралғаны туралы карточка жоқ. Мекемеден сұраңыз.",
                ru: "Лицо совершило побег, а карточки о возвращении нет. Запросите учреждение.")
        case .additionalPenalty:
            Labels(
                en: "The end of an additional penalty is unknown. Ask the body that executes it.",
                kk: "Қосымша жазаның аяқталған күні белгісіз. Оны орындайтын органнан сұраңыз.",
                ru: "Неизвестно, когда окончено дополнительное наказание. Запросите орган, который его исполняет.")
        case .marks:
            Labels(
                en: "The card does not say whether the offence belongs to this register. Check the verdict.",
                kk: "Әрекеттің осы есепке жататыны карточкада көрсетілмеген. Үкімді қараңыз.",
                ru: "В карточке не указано, относится ли деяние к этому учёту. Сверьтесь с приговором.")
        case .otherCase:
            Labels(
                en: "Another conviction of the person can extend this one. Check both verdicts.",
                kk: "Адамның басқа соттылығы осы соттылықты ұзартуы мүмкін. Екі үкімді де қараңыз.",
                ru: "Другая судимость лица может продлевать эту. Сверьтесь с обоими приговорами.")
        }
    }
}
