import JSON
import Law

/// The columns of a table for cards of one kind: their fields, and their places in a document. All rows share it.
final class CardColumns: Sendable {
    final class Column: Sendable {
        let path: String
        /// Nil if the card has no such field.
        let field: Field?
        let target: CellRule.Target
        /// The set to which the column gives elements.
        let set: Field?
        /// For a member of a set: the number of its element, and its name. `articles.2.code` gives 2 and `code`.
        let member: (element: Int, name: String)?
        /// The list of articles, if the column has articles.
        let articles: CodeList?
        /// The first day of the edition with that list.
        private let day: Day

        fileprivate init(_ path: String, of kind: CardKind?, in edition: Edition) {
            self.path = path
            day = edition.from
            if let set = kind?.fields.first(where: { $0.isSet && path.hasPrefix($0.path + ".") }) {
                let name = path.dropFirst(set.path.count + 1)
                let parts = name.split(separator: ".", maxSplits: 1)
                let number = parts.count == 2 ? Int(parts[0]) : nil
                let member = (element: number ?? 1, name: String(number == nil ? name : parts[1]))
                (self.set, self.member, field) = (set, member, set.members.first { $0.path == member.name })
            } else {
                field = kind?.field(path: path)
                (set, member) = (field?.isSet == true ? field : nil, nil)
            }
            target = CellRule.Target(field)
            let coded = field?.type == .group ? field?.firstRequired : field
            articles = coded?.codeList.flatMap(edition.codeList).flatMap { $0.numberPrefix.isEmpty ? nil : $0 }
        }

        /// Returns the code of the article that a text gives by its number or by words of its title.
        func article(reading text: some StringProtocol) -> String? {
            let text = Blanks.trimmed(String(text))
            return articles?.citation(reading: text, on: day)?.code ?? articles?.code(reading: text, on: day)
        }
    }

    /// A member of a document with the columns that give its value, or with its own members.
    struct Member: Sendable {
        let name: Substring
        /// The name as JSON, with its colon.
        let key: [UInt8]
        /// Single column, or all columns of a set.
        var columns: [Int] = []
        var members: [Member] = []
    }

    /// Nil for a column that is no field.
    let all: [Column?]
    let members: [Member]
    let idColumn: Int?
    let senderColumn: Int?
    let hasKindColumn: Bool
    let currencies: CodeList?

    /// No field lies deeper in a document.
    private static let depthLimit = 8

    /// - Parameter paths: the field of each column.
    init(_ paths: [String?], of kind: CardKind?, in edition: Edition) {
        all = paths.map { $0.map { Column($0, of: kind, in: edition) } }
        var members: [Member] = []
        for case (let index, let column?) in all.enumerated() {
            let path = column.set?.path ?? column.path
            let names = path.split(separator: ".", maxSplits: Self.depthLimit, omittingEmptySubsequences: false)
            Self.insert(index, at: names[...], into: &members)
        }
        self.members = members
        idColumn = all.firstIndex { $0?.field?.role == .documentID }
        senderColumn = all.firstIndex { $0?.field?.role == .sender }
        hasKindColumn = paths.contains("form_code")
        currencies = edition.codeList("currency")
    }

    private static func insert(_ column: Int, at names: ArraySlice<Substring>, into members: inout [Member]) {
        guard let name = names.first else { return }
        let place = members.firstIndex { $0.name == name } ?? members.count
        if place == members.count {
            members.append(Member(name: name, key: Array((JSONWriting.quoted(String(name)) + ":").utf8)))
        }
        if names.count == 1 {
            members[place].columns.append(column)
        } else {
            insert(column, at: names.dropFirst(), into: &members[place].members)
        }
    }
}

extension Field {
    /// The member that a cell gives if its column is the whole set: the code of an article.
    var firstRequired: Field? { members.first { $0.requirement == .required } }
}
