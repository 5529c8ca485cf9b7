import Contract
import Law

/// Page with two similar records side by side, and the form for the decision about them.
struct ComparePage: LookPage {
    let path = "candidates/compare"
    let look = Contract.Operation.showRecord
    let operations: [Contract.Operation] = [.showRecord, .listCandidates]

    private static let numbers = ["first", "second"]

    /// Returns a button that compares a pair of a kept list for the same reasons.
    static func button(_ pair: [String], _ kept: KeptAnswers.Kept, _ visit: Visit) -> HTML {
        let fields = zip(numbers, pair).map { LookForm.hidden($0, $1) }
        let content: HTML = "\(fields)\(LookForm.sameReasons(kept))<button class=\"button\">\(visit(compare))</button>"
        return visit.form(to: ComparePage().path, content)
    }

    func title(_ visit: Visit) -> String { visit(Self.compare) }

    func fields(_ form: LookForm) -> HTML {
        form.row(Self.numbers[0], RecordComparison.first) + form.row(Self.numbers[1], RecordComparison.second)
    }

    func problems(_ visit: Visit) -> [LookProblem] {
        Self.numbers.filter { visit.field($0).isEmpty }.map { LookProblem($0, visit(Self.noNumber)) }
    }

    func ask(_ visit: Visit) async throws(ProblemAnswer) -> JSONValue {
        var records: [JSONValue] = []
        for name in Self.numbers {
            let number = ["number": visit.field(name)]
            records.append(try await visit.node.ask(look, names: number, query: LookQuery.of(visit), body: nil))
        }
        return .array(records)
    }

    func answer(_ kept: KeptAnswers.Kept, _ form: LookForm) throws(ContractError) -> HTML {
        let visit = form.visit
        let comparison = RecordComparison(records: try RecordAnswer.list(kept.answer), visit: visit)
        let part = Self.numbers.map(kept.field).joined(separator: "-")
        let decision = DecisionForm.html(part, CandidatesPage.choices, kept, form)
        let mayDecide = visit.may(.reviewCandidate)
        return "<section class=\"panel\">\(comparison.table)\(decision, if: mayDecide)</section>"
    }

    func decide(_ visit: Visit) async throws(ProblemAnswer) -> Labels { try await CandidatesPage().decide(visit) }

    static let compare = Labels(
        en: "Compare the records", kk: "Жазбаларды салыстыру", ru: "Сравнить записи")
    private static let noNumber = Labels(
        en: "Give the number of the record.", kk: "Жазбаның нөмірін көрсетіңіз.", ru: "Укажите номер записи.")
}

/// Table of the features by which records are similar. Features that agree are marked.
struct RecordComparison {
    let records: [RecordAnswer]
    let visit: Visit

    var table: HTML {
        let words = LookWords(visit)
        let numbers = records.map { record -> HTML in
            "<td>\(words.record(record.number ?? record.provisional))<br>\(words.kind(record.kind))</td>"
        }
        let head: HTML = "<tr><th scope=\"row\">\(visit(Self.record))</th>\(numbers)<td></td></tr>"
        let rows = visit.catalogue.edition(on: visit.today).likeness.features.compactMap(row)
        let heads: [Labels?] = [Self.feature, Self.first, Self.second, Self.agreement]
        return LookText.table(visit(Self.feature), heads, [head] + rows, visit)
    }

    private struct Side {
        var name = ""
        var text = "–"
        var values: [JSONValue] = []
    }

    /// Returns nil if neither record has the feature.
    private func row(_ feature: LikenessRules.Feature) -> HTML? {
        let sides = records.map { side($0, feature) }
        guard let name = sides.first?.name, sides.contains(where: { !$0.values.isEmpty }) else { return nil }
        let agree = sides.count == 2 && Self.agree(sides[0].values, sides[1].values, feature.comparison)
        let cells = sides.map { side -> HTML in "<td>\(side.text)</td>" }
        let mark = agree ? visit(Self.agrees) : ""
        return "<tr\(" class=\"lit\"", if: agree)><th scope=\"row\">\(name)</th>\(cells)<td>\(mark)</td></tr>"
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
    private static let feature = Labels(en: "Feature", kk: "Белгі", ru: "Признак")
    private static let agreement = Labels(en: "Agreement", kk: "Сәйкестік", ru: "Совпадение")
    private static let agrees = Labels(en: "agrees", kk: "сәйкес", ru: "совпадает")
}
