package import Law

/// `POST /v1/record-search`. A record is listed if it has any of the numbers, or the name.
package struct RecordSearchRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("RecordSearchRequest", Self.self)

    @OptionalMember package var iin: String? = nil
    @OptionalMember package var bin: String? = nil
    /// Surname, whole name, or name of an organisation. The next three members narrow it.
    @OptionalMember package var surname: String? = nil
    @OptionalMember package var name: String? = nil
    @OptionalMember package var patronymic: String? = nil
    /// Day such as `2001-05-31`, or a year.
    @OptionalMember package var birth: String? = nil
    /// Number of a passport or identity card.
    @OptionalMember package var document: String? = nil
    @OptionalMember package var plate: String? = nil
    @OptionalMember package var caseNumber: String? = nil

    package init() {}

    package init(_ query: PersonFindRequest) {
        (iin, bin, document) = (query.iin, query.bin, query.document)
        surname = query.organisation ?? query.surname
        (name, patronymic, birth) = (query.name, query.patronymic, query.birth)
    }
}

/// Texts about results from a territory's own database, for commands and the web UI.
package enum LocalWords {
    /// Returns the first line of a person query that could not reach the centre.
    package static func headline(of found: RecordListAnswer, in language: Language) -> String {
        guard let card = found.records.first(where: \.isArmed) else { return notAsked[language] }
        return "\(notAsked[language]) · \(armedByCard[language].replacing("{1}", with: card.provisional))"
    }

    private static let armedByCard = Labels(
        en: "ARMED, if card {1} is about this person", kk: "ҚАРУЛАНҒАН, егер {1} карточкасы осы адам туралы болса",
        ru: "ВООРУЖЁН, если карточка {1} об этом лице")
    package static let notAsked = Labels(
        en: "NOT KNOWN WHETHER WANTED: the national registers were not asked",
        kk: "ІЗДЕУДЕ ЕКЕНІ БЕЛГІСІЗ: ұлттық есептерге сұрау жасалмады",
        ru: "НЕИЗВЕСТНО, В РОЗЫСКЕ ЛИ: национальные учёты не запрашивались")
    package static let scope = Labels(
        en: "Only this office's cards were searched. Another office may have ended them, or may have other cards.",
        kk: "Тек осы органның карточкаларынан ізделді. Басқа орган оларды тоқтатуы не өзге карточка тіркеуі мүмкін.",
        ru: "Поиск шёл только по карточкам этого органа. Другой орган мог прекратить их действие или иметь другие.")
    package static let noCards = Labels(
        en: "No card of this office was found.", kk: "Осы органның карточкасы табылмады.",
        ru: "Карточки этого органа не найдены.")
    package static let partial = Labels(
        en: "INCOMPLETE: more cards may match. Search with the IIN, or with the full name and birth date.",
        kk: "ТОЛЫҚ ЕМЕС: басқа карточкалар да сәйкес келуі мүмкін. ЖСН не толық аты-жөні мен туған күнін жазыңыз.",
        ru: "НЕПОЛНО: могут подходить и другие карточки. Укажите ИИН либо полное имя и дату рождения.")
    package static let rebuilding = Labels(
        en: "INCOMPLETE: this node has not yet received all records of its territory, so results may lack some.",
        kk: "ТОЛЫҚ ЕМЕС: бұл торап өз аумағының барлық жазбасын әлі алған жоқ, нәтижеде кейбірі болмауы мүмкін.",
        ru: "НЕПОЛНО: узел ещё не получил все записи своей территории, поэтому часть из них может отсутствовать.")
    package static let partnerAway = Labels(
        en: "INCOMPLETE: the partner node is not connected, so its latest cards may be missing.",
        kk: "ТОЛЫҚ ЕМЕС: серіктес торап қосылмаған, оның соңғы карточкалары болмауы мүмкін.",
        ru: "НЕПОЛНО: нет связи с парным узлом, поэтому его последние карточки могут отсутствовать.")
    package static let rebuildingWarning = rebuilding.en
    package static let unsent = Labels(
        en: "Documents waiting to be sent", kk: "Жіберуді күтіп тұрған құжаттар", ru: "Документы, ожидающие отправки")
    package static let allSent = Labels(
        en: "No document is waiting to be sent.", kk: "Жіберуді күтіп тұрған құжат жоқ.",
        ru: "Документов, ожидающих отправки, нет.")

    /// Returns why a search lists a record, and the marks that any list gives it.
    package static func match(of line: RecordListAnswer.Line, in language: Language) -> String {
        let parts = [
            line.isArmed ? WantedWords.armed[language] : nil, line.party,
            line.isApproximate ? approximate[language] : nil,
            line.refersTo.map { "\(refersTo[language]): \($0)" },
            line.hasConflicts ? ConflictMark.label[language] : nil,
            line.act == nil ? nil : act(of: line)[language], line.isReleased ? released[language] : nil,
        ]
        return parts.compactMap(\.self).joined(separator: " · ")
    }

    package static func act(of line: RecordListAnswer.Line) -> Labels {
        switch line.act {
        case "correct": Labels(en: "correction", kk: "түзету", ru: "исправление")
        case "cancel": Labels(en: "cancellation", kk: "күшін жою", ru: "аннулирование")
        case "zero": Labels(en: "zero report", kk: "нөлдік есеп", ru: "нулевой отчёт")
        default: Labels(en: "new card", kk: "жаңа карточка", ru: "новая карточка")
        }
    }

    package static let released = Labels(
        en: "released to another office, may be outdated", kk: "басқа органға берілген, ескіруі мүмкін",
        ru: "передана другому органу, могла устареть")
    private static let approximate = Labels(
        en: "not an exact match", kk: "дәл сәйкес емес", ru: "неточное совпадение")
    private static let refersTo = Labels(en: "refers to", kk: "сілтеме", ru: "ссылается на")
}
