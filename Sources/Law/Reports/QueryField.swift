package import Law

/// Fact by which a query can filter or group the cards of one kind.
package struct QueryField: Hashable, Sendable {
    package var name: String
    package var labels: Labels
    package var column: FactColumn
    package var type: FieldType
    /// Ranges by which the values are grouped; nil if each value is a group.
    package var bucket: FactBucket?

    package var isDate: Bool { type == .day }
    package var isSet: Bool { column.storage == .textSet }
    package var scale: UInt8 { if case .decimal(let scale) = type { scale } else { 0 } }

    package var isSummable: Bool {
        switch type {
        case .integer, .decimal: !isSet && bucket == nil
        default: false
        }
    }

    package var group: CountPlan.Group {
        if isSet { return .elements(of: column) }
        return bucket.map { .buckets(of: column, $0) } ?? .column(column)
    }

    package static let accounted = QueryField(
        name: "counted_on", labels: Labels(en: "Accounting date", kk: "Есепке алу күні", ru: "Дата учёта"),
        column: .accountingDay, type: .day, bucket: .day)
    package static let territory = QueryField(
        name: "territory", labels: Labels(en: "Territory", kk: "Аумақ", ru: "Территория"), column: .territory,
        type: .code(list: "region"))
    private static let sender = QueryField(
        name: "sender", labels: Labels(en: "Sender", kk: "Жіберуші", ru: "Отправитель"), column: .sender,
        type: .text(limit: .max))
    private static let late = QueryField(
        name: "late", labels: Labels(en: "Submitted late", kk: "Кеш ұсынылды", ru: "Представлена с опозданием"),
        column: .isLate, type: .flag)
    private static let calendarLabels = [
        Labels(en: "Day", kk: "Күн", ru: "День"), Labels(en: "Week", kk: "Апта", ru: "Неделя"),
        Labels(en: "Month", kk: "Ай", ru: "Месяц"), Labels(en: "Quarter", kk: "Тоқсан", ru: "Квартал"),
        Labels(en: "Year", kk: "Жыл", ru: "Год"),
    ]

    /// Returns the fields of a kind. Identifiers of persons, cases and cards are not among them.
    ///
    /// - Parameter date: name of the date that `day`, `week`, `month`, `quarter` and `year` divide.
    package static func all(of kind: CardKind, date: String? = nil) -> [QueryField] {
        var own = kind.factColumns.compactMap { field($0, of: kind) }
        let date = own.first { $0.name == date && $0.isDate } ?? accounted
        var common = [territory, sender]
        for (bucket, labels) in zip(FactBucket.calendar, calendarLabels) {
            common.append(date.divided(by: bucket, labels))
        }
        if let age = own.first(where: { $0.bucket == .age }) {
            common.append(age.divided(by: .age, Labels(en: "Age group", kk: "Жас тобы", ru: "Возрастная группа")))
        }
        common += [accounted, late]
        for place in own.indices where common.contains(where: { $0.name == own[place].name }) {
            own[place].name += "_"
        }
        return common + own
    }

    /// Returns the fields that follow from the cases of offences, as they are on a day. Other kinds have none.
    package static func derived(of kind: CardKind, in edition: Edition, on day: Day) -> [QueryField] {
        guard let rules = edition.offences(of: kind) else { return [] }
        let days = Day(year: day.civil.year, month: 1, day: 1)...day
        let facts: [OffenceFact] = [
            .state, .removal, .outcome, .office, .firstOffice, .point, .procedure, .term, .article,
        ]
        return facts.compactMap { fact in
            rules.field(fact).map {
                QueryField(
                    name: $0.path, labels: $0.labels, column: rules.column(fact, days: days, today: day), type: $0.type)
            }
        }
    }

    /// True for a derived field whose values are territories.
    package var isOffice: Bool { column.offence?.fact == .office || column.offence?.fact == .firstOffice }

    private func divided(by bucket: FactBucket, _ labels: Labels) -> QueryField {
        var field = self
        (field.name, field.labels, field.bucket) = (bucket.rawValue, labels, bucket)
        return field
    }

    private static func field(_ column: FactColumn, of kind: CardKind) -> QueryField? {
        guard let whole = kind.field(column.path.field), !column.hasWrittenNumber else { return nil }
        let member = whole.members.first { $0.number == column.path.member }
        let (field, name) = (member ?? whole, whole.path + (member.map { "." + $0.path } ?? ""))
        var bucket: FactBucket?
        switch field.type {
        case .iin, .bin, .group, .reference: return nil
        case .text, .code: break
        case .day, .time, .integer, .decimal, .flag, .settlement:
            // Sets store their elements as texts, which have no order.
            guard column.storage != .textSet else { return nil }
            if field.type == .day || field.type == .time { bucket = .day }
            if case .integer = field.type, field.isAge { bucket = .age }
        }
        var (column, type) = (column, field.type)
        if type == .time {
            let region = kind.factColumns.first { $0.path.field == kind.field(role: .region)?.number }
            (column.clockRegion, column.storage, type) = (region?.name ?? "", .day, .day)
        }
        return QueryField(
            name: name, labels: kind.fieldLabels(at: name) ?? field.labels, column: column, type: type, bucket: bucket)
    }

    /// Returns true for a text that senders type, and that no form shows. It can name a person.
    package func isFreeText(of kind: CardKind, in edition: Edition) -> Bool {
        guard case .text = type, column != .sender else { return false }
        return !edition.shows(column, of: kind)
    }

    /// Returns the text by which a condition selects a group; empty for cards without the field.
    package func code(of value: FactValue) -> String {
        switch value {
        case .absent: ""
        case .text(let text): text
        case .integer(let number) where type == .flag: number == 0 ? "false" : "true"
        case .integer(let number):
            bucket?.code(holding: number) ?? (scale == 0 ? "\(number)" : Decimals.text(unscaled: number, scale: scale))
        }
    }

    package func label(of code: String, in edition: Edition, _ language: Language) -> String {
        if code.isEmpty { return FinishedReport.notStated[language] }
        switch type {
        case .flag: return Labels.word(for: code == "true")[language]
        case .settlement: return Int64(code).flatMap(edition.settlement)?.labels[language] ?? code
        case .code(let name):
            guard let list = edition.codeList(name), let label = list.code(code)?.labels[language] else { return code }
            return !list.isOpen ? label : "\(list.number(of: code)). \(label)"
        default: return code
        }
    }
}

/// Columns that every fact table has. No field can have these names.
extension FactColumn {
    package static let accountingDay = common("day", .day)
    package static let territory = common("territory", .text)
    package static let sender = common("sender", .text)
    package static let isLate = common("late", .integer)
    /// `SENDER/DOCUMENT`, by which other cards refer to a card.
    package static let cardName = common("name", .text)

    private static func common(_ name: String, _ storage: Storage) -> FactColumn {
        FactColumn(name: "." + name, path: FieldPath(field: 0), storage: storage)
    }
}

extension Edition {
    /// Returns true if analysts see the values of a column: as a breakdown of a form, or as the part of an article.
    package func shows(_ column: FactColumn, of kind: CardKind) -> Bool {
        if column == kind.articleParts || column.name == "articles_part" { return true }
        return forms.lazy.flatMap(\.indicators).flatMap(\.sources).contains { source in
            source.kind == kind.code
                && source.cuts.contains { if case .fact(_, let path) = $0 { path == column.path } else { false } }
        }
    }
}

extension Field {
    /// True for the age of a person, computed or written by the sender.
    package var isAge: Bool {
        if case .age? = computed { return true }
        return path.split { $0 == "." || $0 == "_" }.contains("age")
    }
}
