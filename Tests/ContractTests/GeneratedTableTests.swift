import Contract
import Law
import Sheets
import TestSupport
import Testing

/// Proves for generated workbooks that each filled cell is in an accepted card, or is named to the clerk.
@Suite struct GeneratedTableTests {
    private static let catalogue = Result { try Catalogue.embedded() }

    @Test func eachFilledCellIsInACardOrIsNamed() throws {
        let catalogue = try Self.catalogue.get()
        var counts: [String: Int] = [:]
        for seed in UInt64(1)...150 {
            let table = GeneratedTable(seed: seed)
            let outcome = try Outcome(of: table, catalogue)
            for row in table.rows {
                for (column, cell) in row.cells.sorted(by: { $0.key < $1.key }) {
                    let fate = outcome.fate(of: cell, column: column, in: row)
                    #expect(fate != nil, "seed \(seed), row \(row.line), column \(column): \(cell) is lost")
                    counts[fate ?? "", default: 0] += 1
                }
                // No card is accepted without a row that belongs to it.
                if let first = row.continues, outcome.cards[first] != nil {
                    let isWhole = row.cells.allSatisfy { outcome.fate(of: $1, column: $0, in: row) == "joined" }
                    #expect(isWhole, "seed \(seed): half of the card in row \(first) is accepted")
                }
            }
        }
        for fate in ["stored", "joined", "refused", "row left out", "column left out"] {
            #expect(counts[fate, default: 0] >= 20, "\(counts)")
        }
    }
}

/// A sheet of offences with the rows, columns and cells that offices add to such a table.
private struct GeneratedTable {
    struct Cell {
        var markup: String
        /// The value that a card must have for the cell; nil if it has no right value, or is only a part of a card.
        var value: Value?
    }

    struct Row {
        var line: Int
        var cells: [Int: Cell]
        var isHidden = false
        /// The line of the card to which the row belongs.
        var continues: Int?
        var isMerged = false
    }

    static let headings = [
        "doc_id", "articles", "registration_no", "damage.amount", "victims_count", "act_from", "victim_minor",
        "sender_unit", "", "Remarks", "priority",
    ]
    private static let constants = [
        ("kind", "NEW"), ("branch", "CRIM"), ("unit", "OFFENCE"), ("sender_subject", "POL-KZ-75"),
        ("official", "Сейтқали Б."), ("settlement", "1526384"), ("event_date", "2026-12-14"),
        ("doc_date", "2026-12-15"), ("region", "KZ-75"), ("confidentiality", "SERVICE"), ("ground", "1"),
        ("case_no", "267500031000001"), ("reported_at", "2026-12-14T18:40:00+05:00"),
        ("registered_at", "2026-12-15T09:15:00+05:00"), ("severity", "MEDIUM"), ("act_to", "2026-12-14"),
        ("damage.currency", "KZT"),
    ]
    private static let formats = ["dd.mm.yyyy", "mmm-yy", "&quot;FA&quot;0000000", "0.00", "0%", "h:mm"]
    /// Cells that give no value to any field of a card.
    private static let wrong = [
        "><f>1+1</f><v>0</v>", " t=\"e\"><v>#N/A</v>", " s=\"2\"><v>46357</v>", " s=\"6\"><v>0.5</v>",
        " t=\"b\"><v>2</v>", " s=\"1\"><v>1985</v>",
    ]

    private(set) var rows: [Row] = []
    private var dice: Dice

    init(seed: UInt64) {
        dice = Dice(seed: seed)
        var (line, above) = (2, Optional(2))
        rows = [Row(line: 2, cells: card(2))]
        for _ in 0..<7 {
            line += 1
            let choice = roll(12)
            var row = Row(line: line, cells: choice < 6 ? card(line) : [:])
            switch choice {
            case 0: row.isHidden = true
            case 1: row.cells[0] = rows[0].cells[0]
            case 2: row.cells[2 + roll(6)] = Cell(markup: Self.wrong[roll(Self.wrong.count)])
            case 3...5: break
            case 6...9:
                guard let above else { continue }
                let article = Cell(markup: Self.text("190 ч.1").markup, value: .text("CC-190"))
                row.cells = choice == 9 ? [7: Self.text("rest \(line)")] : [1: article]
                (row.continues, row.isHidden, row.isMerged) = (above, roll(6) == 0, roll(2) == 0)
            case 10: row.cells = [0: Self.text("Итого"), 3: Cell(markup: "><v>5</v>")]
            default: row.cells = [0: Self.text("Checked \(line)")]
            }
            above = choice < 6 ? line : nil
            rows.append(row)
        }
    }

    private mutating func roll(_ sides: Int) -> Int { Int.random(in: 0..<sides, using: &dice) }

    private static func text(_ text: String) -> Cell {
        Cell(markup: " t=\"inlineStr\"><is><t>\(text)</t></is>", value: .text(text))
    }

    private mutating func card(_ line: Int) -> [Int: Cell] {
        let mask = Cell(markup: " s=\"3\"><v>12345\(line)</v>", value: .text("FA012345\(line)"))
        let sum = Value.decimal(unscaled: Int64(line * 100 + 38), scale: 2)
        let day = Day(year: 2026, month: 12, day: line)
        var cells: [Int: Cell] = [
            0: Self.text("id-\(line)"), 1: Cell(markup: Self.text("188 ч.2").markup, value: .text("CC-188")),
            2: roll(2) == 0 ? mask : Self.text("r-\(line)"),
            3: Cell(markup: roll(2) == 0 ? " s=\"4\"><v>\(line).375</v>" : "><v>\(line).38</v>", value: sum),
            4: Cell(markup: "><v>\(line)</v>", value: .integer(Int64(line))),
            5: Cell(markup: roll(2) == 0 ? " s=\"1\"><v>\(46356 + line)</v>" : " t=\"d\"><v>\(day.text)</v>"),
            6: Cell(markup: " t=\"b\"><v>\(roll(2) == 0 ? "1" : "true")</v>", value: .flag(true)),
            7: Self.text("unit \(line)"),
        ]
        cells[5]?.value = .day(day)
        for column in 8...10 where roll(4) == 0 { cells[column] = Self.text("remark \(line)") }
        return cells
    }

    var bytes: [UInt8] {
        func markup(_ cells: [Int: Cell], rest: [String], line: Int, isHidden: Bool = false) -> String {
            let all = Self.headings.indices.map { cells[$0] } + rest.map { Self.text($0) }
            let cells = all.map { $0.map { "<c\($0.markup)</c>" } ?? "<c/>" }.joined()
            return "<row r=\"\(line)\" hidden=\"\(isHidden)\">\(cells)</row>"
        }
        let head = Dictionary(uniqueKeysWithValues: Self.headings.enumerated().map { ($0, Self.text($1)) })
        var sheet = #"<cols><col min="11" max="11" hidden="1"/></cols><sheetData>"#
        sheet += markup(head, rest: Self.constants.map(\.0), line: 1)
        for row in rows {
            let rest = row.cells.count > 2 ? Self.constants.map(\.1) : []
            sheet += markup(row.cells, rest: rest, line: row.line, isHidden: row.isHidden)
        }
        let merged = rows.filter(\.isMerged).map { "<mergeCell ref=\"A\($0.line - 1):A\($0.line)\"/>" }
        var built = BuiltWorkbook()
        built.sheets = [sheet + "</sheetData><mergeCells>\(merged.joined())</mergeCells>"]
        built.workbook += #"<calcPr fullCalcOnLoad="1"/>"#
        let formats = Self.formats.enumerated().map { "<numFmt numFmtId=\"\(170 + $0)\" formatCode=\"\($1)\"/>" }
        let styles = Self.formats.indices.map { "<xf numFmtId=\"\(170 + $0)\"/>" }
        built.styles = "<numFmts>\(formats.joined())</numFmts><cellXfs><xf/>\(styles.joined())</cellXfs>"
        return built.bytes
    }
}

/// The accepted cards of a table, and the words that the clerk reads.
private struct Outcome {
    private(set) var cards: [Int: CheckedDocument] = [:]
    /// Messages by the line of a refused card.
    private var refusals: [Int: String] = [:]
    private let remarks: [String]

    init(of table: GeneratedTable, _ catalogue: Catalogue) throws {
        let tables = DocumentReader.Tables(catalogue: catalogue, kind: "CR-1", areCertain: false)
        let file = try LoadedFile(table.bytes, tables, language: .en)
        remarks = file.remarks.sentences(in: .en)
        var checker = Checker(catalogue: catalogue)
        let now = Day(year: 2026, month: 12, day: 16).firstMillisecond
        let context = CheckContext(territory: nil, receivedMilliseconds: now)
        for batch in file.batches {
            for (range, source) in batch.chunk.lines {
                switch checker.check(Array(batch.chunk.bytes[range]), in: context) {
                case .accepted(let card): cards[source.line] = card
                case .refused(let problems): Issue.record("A right card is refused: \(problems)")
                }
            }
            for reject in batch.rejects {
                refusals[reject.source.line] = reject.problems.map(\.message).joined()
                if case .accepted = checker.check(reject.document, in: context) {
                    Issue.record("A refused document is accepted when it is sent again: \(reject.problems)")
                }
            }
        }
    }

    /// Returns what has become of a cell; nil if the cell is lost or has another value.
    func fate(of cell: GeneratedTable.Cell, column: Int, in row: GeneratedTable.Row) -> String? {
        func isListed(after words: String) -> Bool {
            remarks.contains { remark in
                remark.hasPrefix("Sheet «Лист1»: ") && remark.contains(words)
                    && remark.dropFirst(15).split { !$0.isNumber }.contains("\(row.line)")
            }
        }
        let first = row.continues ?? row.line
        if refusals[first] != nil { return "refused" }
        if isListed(after: "are left out") { return "row left out" }
        let heading = GeneratedTable.headings[column]
        if heading.isEmpty { return isListed(after: "The column I is left out") ? "column left out" : nil }
        if remarks.contains(where: { $0.contains("«\(heading)» is left out") }) { return "column left out" }
        guard let card = cards[first], let field = card.kind.field(path: heading) else { return nil }
        let isStored = card.valuesByField[field.number].contains { stored in
            guard case .group(let members) = stored.value else { return stored.value == cell.value }
            return members.contains { $0.value == cell.value }
        }
        return !isStored ? nil : row.continues == nil ? "stored" : "joined"
    }
}
