package import Law

extension ReportRunAnswer {
    /// Mark of figures that have `unreadRecords`, in every file and letter.
    package static let unreadMark = Labels(
        en: "INCOMPLETE: some records could not be read when these figures were counted",
        kk: "ТОЛЫҚ ЕМЕС: бұл сандар есептелгенде кейбір жазбалар оқылмады",
        ru: "НЕПОЛНО: при подсчёте этих цифр часть записей не удалось прочитать")

    /// Notices about unreadable records, refused logs, missing card kinds and changes since the publication.
    package var gapMarks: [Labels] {
        [
            unreadRecords == nil ? nil : Self.unreadMark, GapWords.refusedLogs(of: refusedTerritories),
            Self.mark(ofUnloaded: missingKinds.flatMap(\.kinds)), sincePublication.flatMap(PublishedChange.init)?.words,
        ].compactMap(\.self)
    }

    /// Returns nil if there are no such kinds.
    package static func mark(ofUnloaded kinds: [String]) -> Labels? {
        let codes = Set(kinds).sorted().joined(separator: ", ")
        guard !codes.isEmpty else { return nil }
        return Labels(
            en: "The legacy registers of some territories lack these card kinds: \(codes)",
            kk: "Кейбір аумақтардың бұрынғы тізілімдерінде мына карточка түрлері жоқ: \(codes)",
            ru: "В прежних реестрах некоторых территорий нет карточек этих видов: \(codes)")
    }

    package enum CSVStyle {
        /// Commas between cells and decimal points (RFC 4180).
        case programs
        /// Semicolons, decimal commas and a mark for UTF-8, so that Excel in Kazakh and Russian shows columns.
        case excel
    }

    /// Returns the figures as CSV. Every line repeats form, period, label and unit of its figure.
    ///
    /// A report with a section has a line for each cell of the section instead: the indicator is `SECTION.COLUMN`, and
    /// the code names the row.
    ///
    /// The last lines name what is missing. They have no indicator and no value, so no program counts them.
    package func csv(_ style: CSVStyle = .programs) -> String {
        let separator = style == .excel ? ";" : ","
        let heads = ["form", "period", "edition", "indicator", "label", "unit", "territory", "cut", "code", "value"]
        var lines = [heads.joined(separator: separator)]
        func add(_ figure: Figure, cut: String, code: String) {
            let cells = [
                form, figure.period ?? period, edition, figure.indicator, figure.label, figure.unit, figure.territory,
                cut, code,
            ]
            // A number needs no quotes. `CSVText` would take -2,50 for a formula.
            lines.append((cells.map(CSVText.cell) + [Self.text(figure.value, style)]).joined(separator: separator))
        }
        if let section {
            for row in section.rows {
                for (column, value) in zip(section.columns, row.values) {
                    let cell = Figure(
                        indicator: "\(section.code).\(column.number)", label: column.label, unit: section.unit,
                        territory: section.territory, value: value.map { .integer($0) } ?? .null)
                    add(cell, cut: "row", code: row.code)
                }
            }
        } else {
            for figure in figures { add(figure, cut: "", code: "") }
            for part in parts { add(part.figure, cut: part.cut, code: part.code) }
        }
        for gap in missingEarlier {
            for code in gap.territories {
                let line = Figure(indicator: "", label: "", unit: "", territory: code, value: .null, period: gap.period)
                add(line, cut: "missing", code: code)
            }
        }
        for source in missing {
            let line = Figure(indicator: "", label: source.name, unit: "", territory: source.territory, value: .null)
            add(line, cut: "missing", code: source.code)
        }
        for period in unfinished {
            let line = Figure(indicator: "", label: "", unit: "", territory: "", value: .null, period: period)
            add(line, cut: "unfinished", code: period)
        }
        if let unreadRecords {
            let line = Figure(indicator: "", label: Self.unreadMark.en, unit: "", territory: "", value: .null)
            add(line, cut: "unread", code: String(unreadRecords))
        }
        for code in refusedTerritories {
            let label = GapWords.refusedLogs(of: [code])?.en ?? ""
            add(
                Figure(indicator: "", label: label, unit: "", territory: code, value: .null), cut: "refused", code: code
            )
        }
        let text = lines.map { $0 + "\r\n" }.joined()
        return style == .excel ? "\u{FEFF}" + text : text
    }

    private static func text(_ value: JSONValue, _ style: CSVStyle) -> String {
        switch value {
        case .integer(let integer): String(integer)
        case .number(let digits): style == .excel ? digits.replacing(".", with: ",") : digits
        default: ""
        }
    }
}
