import Contract
import Law

/// Words for requests that need a second officer, and for their members. `names.txt` has the names.
enum ApprovalWords {
    /// Returns for whom a request waits, or how it has ended.
    static func state(of approval: ApprovalAnswer, _ visit: Visit) -> String {
        guard !approval.waits(for: visit) else { return visit(yourConsent) }
        let who =
            approval.isWaiting
            ? visit.name(of: .value, approval.role) : AuditedReadWords(visit).officer(approval.decidedBy)
        return visit.name(of: .approval, approval.state).capitalizedFirst + (who.isEmpty ? "" : ": " + who)
    }

    /// Returns the members of an object with their names. A list of objects is a table.
    ///
    /// - Parameter shown: members that the page shows in another way. The second officer is responsible for all others,
    ///   so a member without a name keeps its own.
    static func html(_ json: JSONValue, except shown: Set<String> = [], _ visit: Visit) -> HTML {
        var (lines, tables): ([HTML], [HTML]) = ([], [])
        for member in members(of: json, except: shown) {
            let name = visit.name(of: .member, member.name)
            if case .array(let elements) = member.value, case .object? = elements.first {
                tables.append(table(name, elements.map { members(of: $0) }, visit))
            } else if case let text = value(member.value, of: member.name, visit), !text.isEmpty {
                lines.append("<dt>\(name)</dt><dd>\(text)</dd>")
            }
        }
        return "\("<dl class=\"given\">\(lines)</dl>", if: !lines.isEmpty)\(tables)"
    }

    /// Returns the members of an object, and in place of an inner object its members.
    private static func members(of json: JSONValue, except shown: Set<String> = []) -> [JSONValue.Member] {
        guard case .object(let members) = json else { return [] }
        return members.filter { !shown.contains($0.name) }.flatMap { member in
            if case .object = member.value { self.members(of: member.value) } else { [member] }
        }
    }

    private static func table(_ name: String, _ rows: [[JSONValue.Member]], _ visit: Visit) -> HTML {
        var seen: Set<String> = []
        let columns = rows.joined().filter { $0.value != .null && seen.insert($0.name).inserted }.map(\.name)
        let lines: [HTML] = rows.map { row in
            let cells: [HTML] = columns.map { column in
                "<td>\(value(row.first { $0.name == column }?.value ?? .null, of: column, visit))</td>"
            }
            return "<tr>\(cells)</tr>"
        }
        return AuditedReadText.table(name, columns.map { CodeNames.name(.member, $0) }, lines, visit)
    }

    private static func value(_ json: JSONValue, of member: String, _ visit: Visit) -> HTML {
        switch json {
        case .null: return .empty
        case .bool(let flag): return "\(visit(Labels.word(for: flag)))"
        case .integer(let count) where member == "ttl_seconds":
            return "\(ClusterWords.duration(UInt64(clamping: count), visit))"
        case .integer, .number: return "\(json.line)"
        case .string(let text): return text.isEmpty ? .empty : words(text, of: member, visit)
        case .object: return html(json, visit)
        case .array(let elements):
            let values = elements.map { value($0, of: member, visit) }
            return values.dropFirst().reduce(values.first ?? .empty) { "\($0), \($1)" }
        }
    }

    private static func words(_ text: String, of member: String, _ visit: Visit) -> HTML {
        let words = AuditedReadWords(visit)
        return switch member {
        case "verb", "role": "\(visit.name(of: .value, text))"
        case "territory", "territories", "successor": "\(words.territory(text))"
        case "ground": "\(PersonalWords.ground(text, visit))"
        case "records", "keep_texts": words.record(text)
        case "kinds": "\(kinds([text], visit))"
        case "accounts": "\(entries([text], visit))"
        case "first_half_with": "\(words.officer(text))"
        case "expires": "\(words.moment(text))"
        case "warning", "extent_unknown": visit.language.sentence(Sentence(text))
        case _ where text.hasPrefix("-----BEGIN"): "<pre tabindex=\"0\">\(text)</pre>"
        default: "\(words.day(text))"
        }
    }

    /// Returns counts of cards such as `CR-1: 2` with the names of the cards.
    static func kinds(_ counts: [String], _ visit: Visit) -> String {
        named(counts) { ClerkWords(visit).kind($0).capitalizedFirst }
    }

    /// Returns counts of account entries such as `3 WANTED: 1` with the names of account and state.
    static func entries(_ counts: [String], _ visit: Visit) -> String {
        named(counts) { codes in
            let parts = codes.split(separator: " ").map(String.init)
            return parts.count == 2 ? AuditedReadWords(visit).entry(parts[1], of: parts[0]) : codes
        }
    }

    private static func named(_ counts: [String], by name: (String) -> String) -> String {
        counts.map { count in
            let parts = count.split(separator: ": ")
            return parts.count == 2 ? "\(name(String(parts[0]))) (\(parts[1]))" : count
        }.joined(separator: ", ")
    }

    private static let yourConsent = Labels(
        en: "Awaiting your approval", kk: "Сіздің келісіміңізді күтуде", ru: "Ждёт вашего согласия")
}

extension AuditedReadWords {
    /// Returns the short name of an account with the state of an entry.
    func entry(_ state: String, of type: String) -> String {
        (accountType(type)?.shortName(in: visit.language).capitalizedFirst ?? type) + " – "
            + self.state(state, of: type)
    }
}
