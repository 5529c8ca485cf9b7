import Law

/// The rows of a section, with a row for each code of its outlines, and the way from a card's codes to its rows.
struct SectionRows: Sendable {
    /// The rows that read the same field.
    struct Division: Sendable {
        /// Nil for the rows that count all cards.
        let path: FieldPath?
        /// True if the rows also count the cards that stand beside the totals.
        let countsBeside: Bool
        fileprivate var rowsByCode: [String: [Int]] = [:]
        /// Rows that count a card with none of these codes.
        fileprivate var negated: [(row: Int, codes: Set<String>)] = []

        /// Returns the positions of the rows in which a card counts.
        func rows(ofCardWith codes: [String]) -> Set<Int> {
            Set(codes.flatMap { rowsByCode[$0] ?? [] } + negated.filter { $0.codes.isDisjoint(with: codes) }.map(\.row))
        }

        /// Returns the test for the cards of a row; nil for a row of another division.
        func test(ofRow row: Int, in column: FactColumn?) -> FactTest? {
            if let codes = negated.first(where: { $0.row == row })?.codes {
                return column.map { .not(.isOneOf($0, codes.map(FactValue.text))) } ?? .always
            }
            let codes = rowsByCode.filter { $0.value.contains(row) }.keys
            return codes.isEmpty ? nil : column.map { .isOneOf($0, codes.map(FactValue.text)) }
        }
    }

    private(set) var all: [SectionTable.Row] = []
    private(set) var divisions: [Division] = []

    /// Code of the row for cards without any code of an outline.
    private static let restCode = "OTHER"

    init(_ section: FormSection, kind: CardKind, edition: Edition) {
        for rows in section.rows {
            switch rows {
            case .one(let row):
                add(
                    .init(code: row.code, labels: row.labels, depth: row.depth), codes: row.codes,
                    isNegated: row.isNegated, to: division(by: row.path, countsBeside: false))
            case .outline(let outline):
                let set = kind.field(outline.path.field)
                let field = outline.path.member.map { number in set?.members.first { $0.number == number } } ?? set
                // The form has no rows for articles of a former Code, so they count in the row for the rest.
                let list = field?.codeList.flatMap(edition.codeList)
                add(outline, codes: list.map { list in list.codes.filter { !list.isFormer($0.code) } } ?? [])
            }
        }
    }

    /// Adds the headings with their codes, then the row for the rest, then the codes without a heading.
    private mutating func add(_ outline: FormSection.Outline, codes: [Code]) {
        let division = division(by: outline.path, countsBeside: true)
        let sorted = codes.map { (code: $0, numbers: Self.numbers(in: $0.code)) }.sorted {
            $0.numbers == $1.numbers ? $0.code.code < $1.code.code : $0.numbers.lexicographicallyPrecedes($1.numbers)
        }
        let byWord = Dictionary(grouping: sorted.map(\.code)) { $0.attribute(outline.attribute).first ?? "" }
        let named = outline.headings.map(\.word)
        for word in named + byWord.keys.filter({ !$0.isEmpty && !named.contains($0) }).sorted() {
            guard let own = byWord[word] else { continue }
            let labels = outline.headings.first { $0.word == word }?.labels ?? Labels(en: word, kk: word, ru: word)
            let heading = SectionTable.Row(code: outline.attribute + " " + word, labels: labels, depth: 0)
            add(heading, codes: own.map(\.code), to: division)
            for code in own { add(code, depth: 1, to: division) }
        }
        let rest = SectionTable.Row(code: Self.restCode, labels: outline.rest, depth: 0)
        add(rest, codes: codes.map(\.code), isNegated: true, to: division)
        for code in byWord[""] ?? [] { add(code, depth: 0, to: division) }
    }

    private mutating func add(_ code: Code, depth: Int, to division: Int) {
        add(.init(code: code.code, labels: code.labels, depth: depth), codes: [code.code], to: division)
    }

    private mutating func add(_ row: SectionTable.Row, codes: [String], isNegated: Bool = false, to division: Int) {
        if isNegated {
            divisions[division].negated.append((all.count, Set(codes)))
        } else {
            for code in codes { divisions[division].rowsByCode[code, default: []].append(all.count) }
        }
        all.append(row)
    }

    /// Returns the position of a division, and adds the division if it is new.
    private mutating func division(by path: FieldPath?, countsBeside: Bool) -> Int {
        if let known = divisions.firstIndex(where: { $0.path == path && $0.countsBeside == countsBeside }) {
            return known
        }
        divisions.append(Division(path: path, countsBeside: countsBeside))
        return divisions.count - 1
    }

    /// Returns the numbers in a code. They order articles as the law does: 99, 188, 188-1, 189.
    private static func numbers(in code: String) -> [Int] {
        code.split { !$0.isNumber }.compactMap { Int($0) }
    }
}
