import Contract
import Law

/// Figures of a report as one line of a letter.
struct ReleasedFigures {
    let report: ReportRunAnswer
    /// Name of the breakdown that was asked for; nil for whole figures. A report without it gives the whole figures.
    let cut: String?

    /// Returns the beginning of the letter: figure, unit and period.
    func head(in language: Language, unit: Labels?) -> String {
        let unit = unit.map { " (\($0[language]))" } ?? ""
        return "\(report.figures.first?.label ?? "")\(unit), \(report.period)."
    }

    /// The reader of the letter has no table beside it, so each number names its territory, its period if the report
    /// has several, and its part.
    var text: String {
        let parts = report.parts.filter { cut != nil && $0.cut == cut }
        let whole = report.figures.map { Self.line($0) }
        let lines = parts.isEmpty ? whole : parts.map { Self.line($0.figure, part: $0.codeLabel) }
        return lines.joined(separator: "; ")
    }

    /// Returns sentences that say what the figures lack, so that nobody takes missing data for zero.
    func gaps(in language: Language) -> [String] {
        let territories = report.missing.filter(\.isTerritory).map(\.name).joined(separator: ", ")
        let incomplete = Labels(
            en: "Data are missing, wholly or in part, from these territories: \(territories).",
            kk: "Мына аумақтардың деректері жоқ немесе толық емес: \(territories).",
            ru: "По этим территориям данных нет или они неполные: \(territories).")
        return (report.unfinished.isEmpty ? [] : [Self.preliminary[language]])
            + (territories.isEmpty ? [] : [incomplete[language]])
            + (report.unreadRecords == nil ? [] : [ReportRunAnswer.unreadMark[language] + "."])
    }

    private static let preliminary = Labels(
        en: "The figures are preliminary, because the period is not over.",
        kk: "Кезең аяқталмағандықтан, мәліметтер алдын ала берілген.",
        ru: "Сведения предварительные: период ещё не закончился.")

    /// Returns what a letter says in place of figures to somebody who gets only what is published.
    ///
    /// The published tables are judged together, so that no small count follows from them (`PublishedCounts`). A letter
    /// is not judged with them. One more number could give a small count away.
    ///
    /// - Parameter address: address of the table with the figures; nil if it is not published.
    static func place(_ address: String?) -> Labels {
        guard let address else { return unpublished }
        return Labels(
            en: """
                The table with these figures is published: \(address). What it leaves out could give a number below 5 \
                away, so it is not released.
                """,
            kk: """
                Бұл мәліметтердің кестесі жарияланған: \(address). Кестеде жоқ мәліметтерден 5-тен кіші сан шығуы \
                мүмкін, сондықтан олар берілмейді.
                """,
            ru: """
                Таблица с этими сведениями опубликована: \(address). Из сведений, которых в ней нет, может следовать \
                число меньше 5, поэтому они не выдаются.
                """)
    }

    private static let unpublished = Labels(
        en: """
            These figures are not published for this period. Together with published ones, they could give a number \
            below 5 away, so they are not released. Ask for a period whose form is filed.
            """,
        kk: """
            Бұл кезең бойынша мұндай мәліметтер жарияланбаған. Жарияланған мәліметтермен бірге олардан 5-тен кіші сан \
            шығуы мүмкін, сондықтан олар берілмейді. Нысаны орналастырылған кезең бойынша сұраңыз.
            """,
        ru: """
            За этот период такие сведения не опубликованы. Вместе с опубликованными из них может следовать число \
            меньше 5, поэтому они не выдаются. Запросите период, форма за который уже размещена.
            """)

    /// Report for a letter without figures.
    var withoutNumbers: ReportRunAnswer {
        var open = report
        open.figures = []
        open.parts = []
        // Warnings repeat figures, also those of a year before. Revisions repeat earlier ones.
        open.checks = []
        for place in open.placed.indices { open.placed[place].changes = [] }
        return open
    }

    private static func line(_ figure: ReportRunAnswer.Figure, part: String? = nil) -> String {
        let names = [figure.territory, figure.period, part].compactMap(\.self)
        return "\(names.joined(separator: ", ")): \(plain(figure.value))"
    }

    private static func plain(_ value: JSONValue) -> String {
        switch value {
        case .integer(let number): String(number)
        case .number(let text), .string(let text): text
        default: "–"
        }
    }
}
