import Contract
import Law

/// Records side by side.
struct RecordComparison {
    let records: [RecordAnswer]
    let visit: Visit

    /// Reads records, each in a look of its own.
    ///
    /// - Parameters:
    ///   - numbers: each with the field of the form that a problem is about.
    ///   - reasons: basis and purpose for the journal.
    static func ask(
        _ numbers: [(field: String, number: String)], reasons: [String: String], _ visit: Visit
    ) async throws(ProblemAnswer) -> RecordComparison {
        var records: [RecordAnswer] = []
        for (field, number) in numbers {
            do throws(ProblemAnswer) {
                let record: RecordAnswer = try await visit.node.ask(
                    .showRecord, names: ["number": number], query: reasons)
                records.append(record)
            } catch {
                var problem = error
                problem.field = field
                throw problem
            }
        }
        return RecordComparison(records: records, visit: visit)
    }

    /// Features by which cards of different kinds are similar. Features that agree are marked.
    /// Cards without such features show all values.
    var features: HTML {
        let rows = visit.catalogue.edition(on: visit.today).likeness.features.compactMap(row)
        return rows.isEmpty ? values : table(rows)
    }

    /// Table with every value of the records. Values that differ are marked.
    var values: HTML {
        let views = records.map { ClerkWords(visit).view(of: $0) }
        var paths: [String] = []
        for case .object(let members) in records.map(\.fields) {
            for member in members where !paths.contains(member.name) { paths.append(member.name) }
        }
        let rows = paths.map { path -> SideBySide.Row in
            let values = records.map { $0.fields[path] }
            let cells: [HTML] = zip(values, views).map { value, view in
                "\(value.map { view?.text($0, at: path) ?? $0.line } ?? "")"
            }
            let name = views.compactMap { $0?.name(of: path) }.first { $0 != path } ?? path
            return .init(name: name, cells: cells, mark: Set(values).count > 1 ? SideBySide.differs : nil)
        }
        return table(rows)
    }

    private func table(_ rows: [SideBySide.Row]) -> HTML {
        let words = AuditedReadWords(visit)
        let numbers = records.map { $0.number ?? $0.provisional }
        let cards: [HTML] = zip(numbers, records).map { "\(words.record($0))<br>\(words.kind($1.kind))" }
        let heads = records.indices.map { visit(Self.record) + " \($0 + 1)" }
        return SideBySide(heads: heads, rows: [.init(name: visit(Self.record), cells: cards)] + rows).html(visit)
    }

    private struct Side {
        var name = ""
        var text = ""
        var values: [JSONValue] = []
    }

    /// Returns nil if neither record has the feature.
    private func row(_ feature: LikenessRules.Feature) -> SideBySide.Row? {
        let sides = records.map { side($0, feature) }
        guard let name = sides.first?.name, sides.contains(where: { !$0.values.isEmpty }) else { return nil }
        let agree = sides.count == 2 && Self.agree(sides[0].values, sides[1].values, feature.comparison)
        return .init(name: name, cells: sides.map { "\($0.text)" }, mark: agree ? SideBySide.agrees : nil)
    }

    private func side(_ record: RecordAnswer, _ feature: LikenessRules.Feature) -> Side {
        let words = ClerkWords(visit)
        guard let kind = words.edition(of: record.kind).kind(record.kind), let view = words.view(of: record) else {
            return Side()
        }
        let fields = (feature.fields[record.kind] ?? []).compactMap { kind.field($0) }
        var side = Side(name: fields.map { view.name(of: $0.path) }.joined(separator: ", "))
        var texts: [String] = []
        for field in fields {
            guard let value = record.fields[field.path], value != .null else { continue }
            texts.append(view.text(value, at: field.path))
            if case .string(let code) = value, feature.unknown.contains(code) { continue }
            side.values.append(value)
        }
        if !texts.isEmpty { side.text = texts.joined(separator: feature.comparison == .range ? " – " : "; ") }
        return side
    }

    /// True if two records have equal codes, ranges with a common part, or a common word.
    private static func agree(
        _ first: [JSONValue], _ second: [JSONValue], _ comparison: LikenessRules.Comparison
    ) -> Bool {
        switch comparison {
        case .same: return !first.isEmpty && first == second
        case .range:
            guard let first = range(first), let second = range(second) else { return false }
            return first.overlaps(second)
        case .order: return false
        case .words: return !self.words(first).isDisjoint(with: self.words(second))
        }
    }

    private static func range(_ values: [JSONValue]) -> ClosedRange<Int64>? {
        let numbers = values.compactMap { value -> Int64? in
            if case .integer(let number) = value { number } else { nil }
        }
        return numbers.min().flatMap { least in numbers.max().map { least...$0 } }
    }

    private static func words(_ values: [JSONValue]) -> Set<String> {
        let text = values.map(\.line).joined(separator: " ").lowercased()
        return Set(text.split { !$0.isLetter }.filter { $0.count > 2 }.map(String.init))
    }

    static let first = Labels(en: "First record", kk: "Бірінші жазба", ru: "Первая запись")
    static let second = Labels(en: "Second record", kk: "Екінші жазба", ru: "Вторая запись")
    static let record = Labels(en: "Record", kk: "Жазба", ru: "Запись")
}
