package import Law

/// `GET /v1/desk/applicants`: wanted persons who have asked for a certificate. It names searches, and no person.
package struct ApplicantListAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("ApplicantList", Self.self)

    package struct Line: PlainAnswer {
        /// Index of the audit log entry. A later report has a greater one.
        package var id: UInt64
        /// Time of the request.
        package var at: String
        /// Number of the search's register entry.
        package var search: String
        /// False if the applicant only resembles the wanted person.
        package var isCertain: Bool
        /// Confirmed number of the notice.
        package var number: String
        /// Id under which the sender submitted the notice.
        package var docId: String
        /// Territory whose office received the request; null for the centre.
        package var territory: String?
        /// Name of that office; empty if the officer's account has none.
        package var office: String
        /// Name and post of the officer who received the request.
        package var officer: String

        package init(
            id: UInt64, at: String, search: String, isCertain: Bool, number: String, docId: String, territory: String?,
            office: String, officer: String
        ) {
            self.id = id
            self.at = at
            self.search = search
            self.isCertain = isCertain
            self.number = number
            self.docId = docId
            self.territory = territory
            self.office = office
            self.officer = officer
        }

        /// Returns the place of the request and the officer to call.
        package func place(_ catalogue: Catalogue, on today: Day, in language: Language) -> String {
            let region = territory.map { code in catalogue.find(on: today) { $0.region(code) }?.labels[language] ?? code
            }
            return [region ?? ApplicantWords.centre[language], office, officer].filter { !$0.isEmpty }
                .joined(separator: ", ")
        }

        package var match: Labels { isCertain ? ApplicantWords.certain : ApplicantWords.possible }
    }

    /// Requests of the last 30 days whose search is still open, the latest first.
    package var applicants: [Line]
    /// Cursor of the next page; null after the last page.
    package var next: String?

    package init(applicants: [Line], next: String?) {
        self.applicants = applicants
        self.next = next
    }
}

/// Texts of the list of wanted applicants, for the command and the page.
package enum ApplicantWords {
    package static let title = Labels(
        en: "Wanted persons who asked for a certificate", kk: "Анықтама сұраған іздеудегі адамдар",
        ru: "Разыскиваемые, обратившиеся за справкой")
    package static let none = Labels(
        en: "No person with an open search has asked for a certificate in the last 30 days.",
        kk: "Соңғы 30 күнде іздеудегі адамдар анықтама сұраған жоқ.",
        ru: "За последние 30 дней лица, находящиеся в розыске, за справкой не обращались.")
    package static let meaning = Labels(
        en: "Call the initiator that the notice names. A request is listed for 30 days, or until its search ends.",
        kk: "Карточкадағы бастамашыға хабарласыңыз. Өтініш тізімде 30 күн немесе іздеу аяқталғанша тұрады.",
        ru: "Свяжитесь с инициатором из карточки. Обращение остаётся в списке 30 дней или до прекращения розыска.")
    package static let time = Labels(en: "Time", kk: "Уақыты", ru: "Время")
    package static let search = Labels(en: "Search", kk: "Іздеу", ru: "Розыск")
    package static let applicant = Labels(en: "Applicant", kk: "Өтініш беруші", ru: "Заявитель")
    package static let office = Labels(en: "Office", kk: "Орган", ru: "Орган")

    fileprivate static let centre = Labels(en: "Centre", kk: "Орталық", ru: "Центр")
    fileprivate static let certain = Labels(en: "the wanted person", kk: "іздеудегі адам", ru: "разыскиваемое лицо")
    fileprivate static let possible = Labels(
        en: "possible match only", kk: "тек ықтимал сәйкестік", ru: "только возможное совпадение")
}
