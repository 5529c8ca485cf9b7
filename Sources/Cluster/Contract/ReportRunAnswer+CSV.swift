package import Law

extension ReportRunAnswer {
    /// Mark of figures that have `unreadRecords`, in every file and letter.
    package static let unreadMark = Labels(
        en: "INCOMPLETE: some records could not be read when these figures were counted",
        kk: "ТОЛЫҚ ЕМЕС: бұл сандар есептелгенде кейбір жазбалар оқылмады",
        ru: "НЕПОЛНО: при подсчёте этих цифр часть записей не удалось прочитать")

    package static let derivingMark = Labels(
        en: "INCOMPLETE: the centre was recomputing its statistics when these figures were counted",
        kk: "ТОЛЫҚ ЕМЕС: бұл сандар есептелгенде орталық статистиканы қайта есептеп жатты",
        ru: "НЕПОЛНО: при подсчёте этих цифр центр пересчитывал статистику")

    /// Notices about a derivation, unreadable records, refused logs, missing and held cards, and later changes.
    package var gapMarks: [Labels] {
        let marks: [Labels?] = [
            isDeriving ? Self.derivingMark : nil,
            unreadRecords == nil ? nil : Self.unreadMark, GapWords.refusedLogs(of: refusedTerritories),
            GapWords.closingOffices(closingTerritories),
            Self.mark(ofUnloaded: missingKinds.flatMap { Set($0.kinds).subtracting($0.followUps) }), missingMark,
            heldMark,
        ]
        return (marks + publicationMarks).compactMap(\.self)
    }

    /// Territory of the totals: the whole country, or the only territory that was asked for.
    var whole: String { figures.first?.territory ?? "" }

    private var heldMark: Labels? { CardCount.mark(ofHeld: heldCards.filter { $0.territory == whole }) }

    private var missingMark: Labels? {
        let totals = figures.filter { $0.territory == whole && !$0.missingCards.isEmpty }.map { figure in
            ((figure.period.map { $0 + ": " } ?? "") + figure.label, figure.missingCards, figure.counted ?? "")
        }
        let columns = (section?.columns ?? []).filter { !$0.missingCards.isEmpty }
        return CardCount.mark(ofMissing: totals + columns.map { ("\($0.number). \($0.label)", $0.missingCards, "") })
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
                        indicator: "\(section.code).\(column.number)", label: column.label,
                        unit: column.unit ?? section.unit,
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
        // The code is the number of cards, and the label names their kind.
        func addCards(_ count: CardCount, _ label: String, in territory: String, _ period: String?, cut: String) {
            let line = Figure(indicator: "", label: label, unit: "", territory: territory, value: .null, period: period)
            add(line, cut: cut, code: count.rounded && count.cards == 0 ? "<5" : String(count.cards))
        }
        for figure in section == nil ? figures : [] {
            for count in figure.missingCards {
                addCards(
                    count, "\(count.kind) \(figure.indicator)", in: figure.territory, figure.period,
                    cut: "missing_cards")
            }
        }
        for column in section?.columns ?? [] {
            for count in column.missingCards {
                addCards(
                    count, "\(count.kind) \(section?.code ?? "").\(column.number)", in: whole, nil, cut: "missing_cards"
                )
            }
        }
        if let section {
            // The label names the field, the column, and the first and last of the rows that rest on the field.
            func addUnstated(_ cards: Int64, _ field: String?, _ column: ReportSection.Column, row: String = "") {
                guard cards != 0 else { return }
                let label = "\(field ?? "") \(section.code).\(column.number)" + (row.isEmpty ? "" : " " + row)
                let line = Figure(indicator: "", label: label, unit: "", territory: section.territory, value: .null)
                add(line, cut: "unstated", code: String(cards))
            }
            for column in section.columns { addUnstated(column.unstated, column.unstatedField, column) }
            for (place, row) in section.rows.enumerated() where section.endsUnstatedRun(at: place) {
                let first = section.rows[..<place].reversed().prefix(while: row.lacksSameCards).last
                let codes = (first.map { $0.code + ".." } ?? "") + row.code
                for (column, cards) in zip(section.columns, row.unstated) {
                    addUnstated(cards, row.unstatedField, column, row: codes)
                }
            }
        }
        for count in heldCards {
            addCards(count, count.kind, in: count.territory ?? "", count.period, cut: "held_cards")
        }
        for period in unfinished {
            let line = Figure(indicator: "", label: "", unit: "", territory: "", value: .null, period: period)
            add(line, cut: "unfinished", code: period)
        }
        if isDeriving {
            let line = Figure(indicator: "", label: Self.derivingMark.en, unit: "", territory: "", value: .null)
            add(line, cut: "deriving", code: "")
        }
        if let unreadRecords {
            let line = Figure(indicator: "", label: Self.unreadMark.en, unit: "", territory: "", value: .null)
            add(line, cut: "unread", code: String(unreadRecords))
        }
        for code in closingTerritories {
            let label = GapWords.closingOffices([code])?.en ?? ""
            add(
                Figure(indicator: "", label: label, unit: "", territory: code, value: .null), cut: "closing", code: code
            )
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

    static func text(_ value: JSONValue, _ style: CSVStyle) -> String {
        switch value {
        case .integer(let integer): String(integer)
        case .number(let digits): style == .excel ? digits.replacing(".", with: ",") : digits
        default: ""
        }
    }
}
