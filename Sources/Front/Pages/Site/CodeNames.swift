package import Contract
package import Law

/// Names and texts of codes that nodes send, in `names.txt`.
///
/// A line has codes, and their name in English, Kazakh and Russian. The first line of a group is its kind.
enum CodeNames {
    enum Kind: String {
        /// Action of a journal entry.
        case action
        /// Operation that needs a second officer, the state of its request, and the request's members and their values.
        case request, approval, member, value
        /// File of an edition, or a member in it.
        case edition
        /// State or role of a node, or state of a territory.
        case node
        /// State of a record, act of a document, and reason why a step of a proceeding does not count.
        case record, act, step
        /// Act that brings a proceeding into a state. The code has both: `REQUEST.REFUSED`.
        case decision
        /// Title of a problem, and the next step.
        case problem, remedy
        /// Short name of a special account.
        case account
    }

    /// Returns nil if the code is unknown.
    static func known(_ kind: Kind, _ code: String) -> Labels? { all[kind.rawValue + " " + code] }

    /// Returns the name of a code. An unknown code is its own name.
    static func name(_ kind: Kind, _ code: String) -> Labels {
        known(kind, code) ?? Labels(en: code, kk: code, ru: code)
    }

    private static let all: [String: Labels] = {
        var names: [String: Labels] = [:]
        var kind: Substring = ""
        for line in PageFile.text("names.txt").split(separator: "\n") {
            let parts = line.split(separator: " | ").map(String.init)
            guard parts.count == 4 else {
                kind = line
                continue
            }
            for code in parts[0].split(separator: " ") {
                names["\(kind) \(code)"] = Labels(en: parts[1], kk: parts[2], ru: parts[3])
            }
        }
        return names
    }()
}

extension Visit {
    /// Returns the name of a code. An unknown code is its own name.
    func name(of kind: CodeNames.Kind, _ code: String) -> String { self(CodeNames.name(kind, code)) }
}

extension OfficerRole {
    /// Name of the role, shown beside the officer's name.
    package var labels: Labels { CodeNames.name(.value, rawValue) }
}

extension AccountType {
    /// Returns the name for a table. An account that an edition has added or renamed keeps its full name, because a
    /// short name fits only the text of the law in this program.
    package func shortName(in language: Language) -> String {
        let isKnown = Self.embedded.contains { $0.code == code && $0.labels[language] == labels[language] }
        guard isKnown, let short = CodeNames.known(.account, code) else { return labels[language] }
        return short[language]
    }

    private static let embedded = (try? Catalogue.embedded())?.newest.accountTypes ?? []
}
