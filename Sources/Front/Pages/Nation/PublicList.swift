import Contract
import Law

/// Public list of persons convicted of offences against minors (Law 510, Art. 6(12-2)), as a page and as files.
struct PublicList {
    /// File with the list. The raw value is the ending of its address.
    enum File: String, CaseIterable {
        case xlsx, csv, json

        /// Name of the link. Excel with Kazakh settings would show this CSV in one column.
        var name: Labels {
            switch self {
            case .xlsx: FormSheet.workbookName
            case .csv: FigureFile.csv.name
            case .json: FigureFile.json.name
            }
        }

        var type: String {
            switch self {
            case .xlsx: PageReply.workbookType
            case .csv: "text/csv; charset=utf-8"
            case .json: "application/json"
            }
        }
    }

    let entries: [PublishedListAnswer.Entry]
    /// Position of the centre's log before the first entry was read.
    let position: UInt64?
    /// True if names are missing, because the registers are being derived again.
    let isDeriving: Bool
    private let language: Language

    /// Asks for the whole list in one language.
    init(from node: any Asking, in language: Language) async throws(ProblemAnswer) {
        var entries: [PublishedListAnswer.Entry] = []
        var position: UInt64?
        var isDeriving = false
        var after: String?
        repeat {
            var query = ["language": language.rawValue, "limit": "500"]
            query["after"] = after
            let page: PublishedListAnswer = try await node.ask(.listPublished, query: query)
            entries += page.entries.map(Self.tested)
            isDeriving = isDeriving || page.isDeriving
            position = position ?? page.position
            after = page.next
        } while after != nil
        self.entries = entries
        self.position = position
        self.isDeriving = isDeriving
        self.language = language
    }

    /// Removes a name that a centre of an earlier release has sent. That centre tests neither custody nor ages.
    private static func tested(_ entry: PublishedListAnswer.Entry) -> PublishedListAnswer.Entry {
        guard let person = entry.person, person.birthDate == nil else { return entry }
        var waiting = PublishedListAnswer.Entry(number: entry.number, person: nil)
        waiting.isWaiting = true
        return waiting
    }

    // MARK: Files

    func bytes(_ file: File) -> [UInt8] {
        switch file {
        case .xlsx: workbook
        case .csv: Array(csv.utf8)
        case .json:
            JSONValue.members(["law": .string(Self.law.en), "entries": .values(entries)]).bytes(pretty: true)
        }
    }

    private var names: [String] { [Self.number, Self.name, Self.birthDate, Self.residence].map { $0[language] } }

    private var workbook: [UInt8] {
        let rows = entries.map { entry -> [PaperTable.Cell] in
            let person = entry.person
            return OpenWorkbook.cells([
                entry.number, person?.name ?? Self.withdrawn(entry)[language], Self.words(person?.birthDate) ?? "",
                person?.residence ?? "",
            ])
        }
        let head = Paper(language: language, title: Self.title[language], subtitles: [Self.law[language]])
        return OpenWorkbook.bytes(head, tab: PublicListPage.name, heads: names, rows: rows)
    }

    private var csv: String {
        let head = ["number", "name", "birth_year", "birth_date", "residence", "withdrawn"]
        let rows = entries.map { entry -> [String] in
            guard let person = entry.person else {
                // Programs remove a name from their copies if the last column is not empty.
                return [entry.number, "", "", "", "", entry.isWaiting ? "waiting" : entry.withdrawn ?? "yes"]
            }
            let year = person.birthYear.map { String($0) }
            return [entry.number, person.name, year ?? "", person.birthDate ?? "", person.residence ?? "", ""]
        }
        return ([head] + rows).map { $0.map(CSVText.cell).joined(separator: ",") + "\r\n" }.joined()
    }

    private static func words(_ day: String?) -> String? { day.map { Day(text: $0)?.words ?? $0 } }

    // MARK: Page

    /// - Parameter address: address of the files without their endings.
    func html(_ visit: Visit, files address: String) -> HTML {
        let links: [HTML] = File.allCases.map { file in
            "<li><a href=\"\(address)\(file.rawValue)\">\(visit(file.name))</a></li>"
        }
        let none: HTML = "<p class=\"panel\">\(visit(Self.nobody))</p>"
        return """
            <div class="head wide"><h1>\(visit(Self.title))</h1><p class="note">\(visit(Self.law))</p></div>\
            <div class="wide">\(table(visit), if: !entries.isEmpty)\(none, if: entries.isEmpty)\
            <p class="note">\(visit(Self.meaning))</p><ul class="take">\(links)</ul></div>
            """
    }

    private func table(_ visit: Visit) -> HTML {
        let names = names
        let heads: [HTML] = names.map { "<th scope=\"col\">\($0)</th>" }
        let rows = entries.map { entry -> HTML in
            guard let person = entry.person else {
                let text = visit(Self.withdrawn(entry))
                return "<tr><td colspan=\"\(names.count)\">\(text)</td></tr>"
            }
            return """
                <tr><td class="num">\(entry.number)</td><th scope="row">\(person.name)</th>\
                <td>\(Self.words(person.birthDate) ?? "–")</td><td>\(person.residence ?? "–")</td></tr>
                """
        }.map { $0.namingCells(names) }
        return """
            <div class="scroll panel" tabindex="0" role="group" aria-label="\(visit(Self.title))">\
            <table class="table words"><thead><tr>\(heads)</tr></thead><tbody>\(rows)</tbody></table></div>
            """
    }

    /// Returns the line that stays of a withdrawn entry, so that others can correct their copies.
    private static func withdrawn(_ entry: PublishedListAnswer.Entry) -> Labels {
        let number = entry.number
        if entry.isWaiting {
            return Labels(
                en: "\(waiting.en) № \(number)", kk: "\(waiting.kk) № \(number)", ru: "\(waiting.ru) № \(number)")
        }
        let day = words(entry.withdrawn)
        return Labels(
            en: "Entry \(number) withdrawn" + (day.map { " on \($0)" } ?? ""),
            kk: "№ \(number) жазба жариялаудан алынды" + (day.map { ": \($0)" } ?? ""),
            ru: "Запись № \(number) снята с публикации" + (day.map { " \($0)" } ?? ""))
    }
}

extension PublicList {
    static let title = Labels(
        en: "Persons convicted of offences against the sexual inviolability of minors, or found insane in such cases",
        kk: """
            Кәмелетке толмағандардың жыныстық тиіспеушілігіне қарсы құқық бұзушылықтар үшін сотталған не осындай істер \
            бойынша есі дұрыс емес деп танылған адамдар
            """,
        ru: """
            Лица, осуждённые за правонарушения против половой неприкосновенности несовершеннолетних или признанные \
            невменяемыми по таким делам
            """)
    static let law = Labels(
        en: "Published under Article 6, subparagraph 12-2), of Law No. 510 of the Republic of Kazakhstan.",
        kk: "Қазақстан Республикасының № 510 Заңы 6-бабының 12-2) тармақшасына сәйкес жарияланды.",
        ru: "Опубликовано в соответствии с подпунктом 12-2) статьи 6 Закона Республики Казахстан № 510.")
    static let unavailable = Labels(
        en: "The list is not available at present. Do not rely on earlier copies.",
        kk: "Тізім қазір қолжетімсіз. Бұрынғы көшірмелерге сүйенбеңіз.",
        ru: "Список сейчас недоступен. Не полагайтесь на прежние копии.")
    private static let waiting = Labels(
        en: "Not shown at present: entry", kk: "Қазір көрсетілмейді: жазба", ru: "Сейчас не показывается: запись")
    private static let meaning = Labels(
        en: """
            The list names convicted persons at liberty, and persons found insane. It has no photographs. A name \
            leaves the list as soon as its ground ends; its number stays. Compare copies of this list with it regularly.
            """,
        kk: """
            Тізімде бостандықтағы сотталғандар мен есі дұрыс емес деп танылған адамдар бар. Онда фотосуреттер жоқ. \
            Негізі жойылса, адамның аты-жөні тізімнен бірден алынады, тек жазба нөмірі қалады. Көшірмелерді осы \
            тізіммен үнемі салыстырып отырыңыз.
            """,
        ru: """
            В списке осуждённые, находящиеся на свободе, и лица, признанные невменяемыми. Фотографий в нём нет. Если \
            основание отпало, имя сразу убирается, остаётся лишь номер записи. Регулярно сверяйте копии с этим списком.
            """)
    private static let nobody = Labels(
        en: "The list is empty.", kk: "Жарияланған мәлімет жоқ.", ru: "Опубликованных сведений нет.")
    private static let number = Labels(en: "Entry", kk: "Жазба №", ru: "Запись №")
    private static let name = Labels(en: "Name", kk: "Аты-жөні", ru: "Фамилия, имя, отчество")
    private static let birthDate = Labels(en: "Date of birth", kk: "Туған күні", ru: "Дата рождения")
    private static let residence = Labels(en: "Residence", kk: "Тұратын жері", ru: "Место жительства")
}
