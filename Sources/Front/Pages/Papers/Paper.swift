import Law

/// Sheet that an office prints: a card, a letter, a certificate, a report form. It has one language, and is shown as a
/// page (`html`) or written as a workbook (`workbook`).
struct Paper {
    enum Block {
        case heading(String)
        case text(String)
        /// Line that introduces the lines below it.
        case lead(String)
        /// Sentence that limits the figures.
        case warning(String)
        /// Short lines in small letters, such as the names of numbered columns.
        case legend([String])
        case table(PaperTable)
    }

    /// Further sheet after the signature. It is a tab of the workbook.
    struct Annex {
        var tab: String
        var blocks: [Block]
    }

    var language: Language
    var title: String
    /// Body that the letterhead names; empty for the authorised body.
    var office = ""
    /// Lines at the left below the letterhead, such as number and date.
    var references: [String] = []
    /// Lines at the right below the letterhead, such as the addressee.
    var addressee: [String] = []
    var subtitles: [String] = []
    var blocks: [Block] = []
    /// Lines of the signature; empty for a paper that nobody signs.
    var signer: [String] = []
    var annexes: [Annex] = []
    /// True for sheets that lie on their long side.
    var isWide = false

    var letterhead: [String] {
        [Self.country[language], (office.isEmpty ? OfficialPaper.anyOffice[language] : office).capitalizedFirst]
    }

    /// Foot of each page of a workbook. `esep.css` has the same words for the pages of a browser.
    static let pageNumber = Labels(
        en: "Page {page} of {pages}", kk: "Бет {page}, барлығы {pages}", ru: "Страница {page} из {pages}")
    private static let country = Labels(
        en: "Republic of Kazakhstan", kk: "Қазақстан Республикасы", ru: "Республика Казахстан")
}

/// Table of a paper. The first cell of a row names the row.
struct PaperTable {
    struct Column {
        var name: String
        /// Heading above this column and its neighbours of the same group; empty if there is none.
        var group = ""
    }

    struct Cell {
        /// Content as people read it.
        var text: String
        /// Number that a workbook stores in place of the text.
        var amount: Amount?
        /// True for a figure, also for the sign of an unknown one.
        var isFigure = false
        /// URL to which the cell links on a web page.
        var link: String?
    }

    struct Row {
        /// A single cell is a heading over the whole width.
        var cells: [Cell]
        var isStrong = false
    }

    /// Heading and the number of columns and rows that it covers.
    struct Head {
        var text: String
        var width = 1
        var depth = 1
    }

    /// Columns with their headings; empty for a table of names and values.
    var columns: [Column] = []
    var rows: [Row] = []

    var width: Int { columns.isEmpty ? 2 : columns.count }

    /// Returns the letters that a column needs: for its longest figure, and for the longest word of its heading.
    func letters(inColumn place: Int) -> Int {
        let cells = rows.filter { $0.cells.count > max(1, place) }.map { $0.cells[place] }
        let words = cells.filter { !$0.isFigure }.map(\.text) + columns.dropFirst(place).prefix(1).map(\.name)
        let lengths =
            words.flatMap { $0.split(separator: " ") }.map(\.count) + cells.filter(\.isFigure).map(\.text.count)
        return lengths.max() ?? 0
    }

    /// Rows of headings. In the second row, nil stands for a place that a heading of the first row covers.
    var heads: [[Head?]] {
        guard columns.contains(where: { !$0.group.isEmpty }) else {
            return columns.isEmpty ? [] : [columns.map { Head(text: $0.name) }]
        }
        var first: [Head] = []
        for (place, column) in columns.enumerated() {
            if column.group.isEmpty {
                first.append(Head(text: column.name, depth: 2))
            } else if place > 0, columns[place - 1].group == column.group {
                first[first.count - 1].width += 1
            } else {
                first.append(Head(text: column.group))
            }
        }
        return [first, columns.map { $0.group.isEmpty ? nil : Head(text: $0.name) }]
    }
}

extension Visit {
    /// Returns the cell of a figure; a dash if it is not known.
    func cell(_ figure: Amount?) -> PaperTable.Cell { .init(text: amount(figure), amount: figure, isFigure: true) }

    /// Returns the cell of a change in percent, with its sign.
    func cell(change percent: Amount?) -> PaperTable.Cell {
        .init(text: percent.map(change) ?? amount(nil), amount: percent, isFigure: true)
    }
}
