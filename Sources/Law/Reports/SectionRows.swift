import Law

/// The rows of a section, with a row for each code of its outlines, and the way from a card's codes to its rows.
struct SectionRows: Sendable {
    /// A test of the codes in one field.
    struct Choice: Sendable {
        enum Rule: Sendable {
            case oneOf(Set<String>)
            case noneOf(Set<String>)
            case absent
        }

        var path: FieldPath
        var rule: Rule

        fileprivate func holds(for codes: [String]) -> Bool {
            switch rule {
            case .oneOf(let own): codes.contains { own.contains($0) }
            case .noneOf(let own): !codes.contains { own.contains($0) }
            case .absent: codes.isEmpty
            }
        }

        fileprivate func test(_ binder: FactBinder) throws(FormDefect) -> FactTest {
            let column = try binder.column(path)
            return switch rule {
            case .oneOf(let own): .isOneOf(column, own.sorted().map(FactValue.text))
            case .noneOf(let own): .not(.isOneOf(column, own.sorted().map(FactValue.text)))
            case .absent: .not(.present(column))
            }
        }
    }

    /// The cards that give one number of a row in each column.
    struct Line: Sendable {
        var row: Int
        var role: SectionTable.Role
        var choices: [Choice]

        func test(_ binder: FactBinder) throws(FormDefect) -> FactTest {
            var test = FactTest.always
            for choice in choices { test = test.and(try choice.test(binder)) }
            return test
        }
    }

    /// The lines that one plan answers by grouping.
    struct Division: Sendable {
        let condition: Condition
        /// True if the lines also count the cards that stand beside the totals.
        let countsBeside: Bool
        fileprivate(set) var paths: [FieldPath] = []
        private(set) var lines: [Line] = []
        /// Positions of lines by the codes that their first choice demands. An outline has hundreds of lines.
        private var byCode: [String: [Int]] = [:]
        private var others: [Int] = []

        fileprivate init(condition: Condition, countsBeside: Bool) {
            self.condition = condition
            self.countsBeside = countsBeside
        }

        fileprivate mutating func add(_ line: Line) {
            if case .oneOf(let codes)? = line.choices.first?.rule {
                for code in codes { byCode[code, default: []].append(lines.count) }
            } else {
                others.append(lines.count)
            }
            lines.append(line)
        }

        /// Returns the lines in which a card counts.
        ///
        /// - Parameter values: the card's value in each of `paths`.
        func lines(ofCardWith values: some Sequence<FactValue>) -> [Line] {
            var codes: [FieldPath: [String]] = [:]
            // The value of a set is written as `,A,B,`.
            for case (let path, .text(let text)) in zip(paths, values) {
                codes[path] = text.split(separator: ",").map(String.init)
            }
            let possible = Set(others + codes.values.joined().flatMap { byCode[$0] ?? [] })
            return possible.map { lines[$0] }.filter { $0.choices.allSatisfy { $0.holds(for: codes[$0.path] ?? []) } }
        }
    }

    private(set) var all: [SectionTable.Row] = []
    private(set) var divisions: [Division] = []
    private let kind: CardKind
    private let edition: Edition

    /// Code of the row for cards without any code of an outline.
    private static let restCode = "OTHER"
    /// A plan has at most three groups, and the first is the territory.
    private static let pathsMost = 2

    init(_ section: FormSection, kind: CardKind, edition: Edition) {
        self.kind = kind
        self.edition = edition
        for rows in section.rows {
            switch rows {
            case .one(let row): add(row, depth: row.depth, within: nil)
            case .outline(let outline):
                // The form has no rows for articles of a former Code, so they count in the row for the rest.
                let list = edition.field(at: outline.path, of: kind)?.codeList.flatMap(edition.codeList)
                add(outline, codes: list.map { list in list.codes.filter { !list.isFormer($0.code) } } ?? [])
            }
        }
    }

    /// Adds the headings with their codes, then the row for the rest, then the codes without a heading.
    private mutating func add(_ outline: FormSection.Outline, codes: [Code]) {
        let sorted = codes.map { (code: $0, numbers: Self.numbers(in: $0.code)) }.sorted {
            $0.numbers == $1.numbers ? $0.code.code < $1.code.code : $0.numbers.lexicographicallyPrecedes($1.numbers)
        }
        let byWord = Dictionary(grouping: sorted.map(\.code)) { $0.attribute(outline.attribute).first ?? "" }
        let named = outline.headings.map(\.word)
        for word in named + byWord.keys.filter({ !$0.isEmpty && !named.contains($0) }).sorted() {
            guard let own = byWord[word] else { continue }
            let labels = outline.headings.first { $0.word == word }?.labels ?? Labels(en: word, kk: word, ru: word)
            all.append(.init(code: outline.attribute + " " + word, labels: labels, depth: 0))
            count(.figure, [Choice(path: outline.path, rule: .oneOf(Set(own.map(\.code))))])
            for code in own { add(code, of: outline, depth: 1) }
        }
        all.append(.init(code: Self.restCode, labels: outline.rest, depth: 0))
        count(.figure, [Choice(path: outline.path, rule: .noneOf(Set(codes.map(\.code))))])
        for code in byWord[""] ?? [] { add(code, of: outline, depth: 0) }
    }

    private mutating func add(_ code: Code, of outline: FormSection.Outline, depth: Int) {
        let choice = Choice(path: outline.path, rule: .oneOf([code.code]))
        let optional = outline.optionalFields[code.code]
        all.append(.init(code: code.code, labels: code.labels, depth: depth, optionalField: labels(of: optional)))
        count(.figure, [choice])
        // The row has no candidates, so it never becomes unknown.
        if let optional { count(.unstated, [choice, Choice(path: optional, rule: .absent)]) }
        for row in outline.parts[code.code] ?? [] { add(row, depth: depth + 1, within: choice) }
    }

    /// - Parameter parent: the code of an outline whose cards the row divides.
    private mutating func add(_ row: FormSection.Row, depth: Int, within parent: Choice?) {
        let optional = row.isOptional ? row.path : nil
        all.append(.init(code: row.code, labels: row.labels, depth: depth, optionalField: labels(of: optional)))
        let (outer, codes) = (parent.map { [$0] } ?? [], Set(row.codes))
        let own = row.path.map { [Choice(path: $0, rule: row.isNegated ? .noneOf(codes) : .oneOf(codes))] } ?? []
        count(.figure, outer + own, if: row.condition, countsBeside: parent != nil)
        guard let optional else { return }
        count(.candidates, outer, if: row.condition, countsBeside: parent != nil)
        count(
            .unstated, outer + [Choice(path: optional, rule: .absent)], if: row.condition, countsBeside: parent != nil)
    }

    /// Adds a line of the last row to the first division that has room for its fields.
    private mutating func count(
        _ role: SectionTable.Role, _ choices: [Choice], if condition: Condition = .always, countsBeside: Bool = true
    ) {
        let paths = choices.map(\.path)
        let place =
            divisions.firstIndex {
                $0.condition == condition && $0.countsBeside == countsBeside
                    && Set($0.paths + paths).count <= Self.pathsMost
            } ?? divisions.count
        if place == divisions.count { divisions.append(Division(condition: condition, countsBeside: countsBeside)) }
        for path in paths where !divisions[place].paths.contains(path) { divisions[place].paths.append(path) }
        divisions[place].add(Line(row: all.count - 1, role: role, choices: choices))
    }

    private func labels(of path: FieldPath?) -> Labels? { path.flatMap { edition.field(at: $0, of: kind) }?.labels }

    /// Returns the numbers in a code. They order articles as the law does: 99, 188, 188-1, 189.
    private static func numbers(in code: String) -> [Int] {
        code.split { !$0.isNumber }.compactMap { Int($0) }
    }
}
