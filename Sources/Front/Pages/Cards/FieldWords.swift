package import Contract
package import Law
import Reports

/// Writes values of a card's fields as people read them, with the words of the catalogue.
package struct FieldWords: Sendable {
    package let edition: Edition
    package let visit: Visit
    /// Region whose clocks show times; nil for the present time of the country.
    var region: String?

    /// Returns the text of a value as `/v1` answers it. A value that the catalogue does not know stays as it is.
    package func text(_ value: JSONValue, of field: Field) -> String {
        switch value {
        case .null: return "–"
        case .array(let elements):
            var element = field
            element.isSet = false
            return elements.isEmpty ? "–" : elements.map { text($0, of: element) }.joined(separator: "; ")
        case .object(let members):
            let texts = members.compactMap { member -> String? in
                guard let part = field.members.first(where: { $0.path == member.name }) else { return nil }
                let value = text(member.value, of: part)
                return isNamed(part, by: field) ? value : name(part) + ": " + value
            }
            return texts.joined(separator: ", ")
        case .bool(let flag): return visit(flag ? Self.yes : Self.no)
        case .integer(let integer): return number(integer, of: field)
        case .number(let digits): return text(.string(digits), of: field)
        case .string(let text): return written(text, of: field)
        }
    }

    /// True if the name of a list also says what this part of its elements is, such as the article in `Articles`.
    private func isNamed(_ part: Field, by list: Field) -> Bool {
        guard part == list.members.first, part.requirement == .required else { return false }
        switch part.type {
        case .text, .code: return true
        default: return false
        }
    }

    /// Returns a field's name, with its first letter as a capital.
    package func name(_ field: Field) -> String { visit(field.labels).capitalizedFirst }

    private func number(_ integer: Int64, of field: Field) -> String {
        switch field.type {
        case .settlement: edition.settlement(integer).map { visit($0.labels) } ?? String(integer)
        default: visit.number(Int(integer))
        }
    }

    private func written(_ text: String, of field: Field) -> String {
        if field.unknownAllowed, text == Self.unknown { return visit(Self.notKnown) }
        switch field.role {
        case .form: return edition.kind(text).map { text + " " + visit($0.labels).capitalizedFirst } ?? text
        case .sender: return ClerkWords(visit).sender(text)
        case .official: return AuditedReadWords(visit).officer(text)
        // A card that an officer typed has the body as the unit of the sender.
        case nil where field.isOfAct && field.codeList == nil && field.requirement == .required:
            return ClerkWords(visit).sender(text)
        default: break
        }
        switch field.type {
        case .code(let list): return edition.codeList(list).map { code(text, in: $0) } ?? text
        case .day: return visit.day(text)
        case .time: return Self.moment(text).map { Day.typed(milliseconds: $0, in: region) } ?? text
        case .decimal: return amount(text)
        case .text where edition.proceedings.contains(where: { $0.site?.field == field.path }):
            return FigureAddress.worded(text, in: edition, visit.language)
        default: return text
        }
    }

    /// Returns the meaning of a code, after its number if people know it by that.
    private func code(_ code: String, in list: CodeList) -> String {
        guard let found = list.code(code) else { return code }
        let meaning = visit(found.labels).capitalizedFirst
        let search = CodeSearch(list: list, day: visit.today)
        return search.isNumbered ? search.short(code) + " " + meaning : meaning
    }

    /// Returns `185 000,50` for `185000.50`.
    private func amount(_ text: String) -> String {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        guard let whole = Int(parts[0]), parts.count <= 2 else { return text }
        let mark = visit.language == .en ? "." : ","
        let sign = whole == 0 && text.hasPrefix("-") ? "\u{2212}" : ""
        return sign + visit.number(whole) + (parts.count == 2 ? mark + parts[1] : "")
    }

    /// Reads a time of an answer, which is always in UTC: `2026-03-02T13:40:00Z`.
    static func moment(_ text: String) -> UInt64? {
        guard let time = try? Spelling.time(text), time >= 0 else { return nil }
        return UInt64(time)
    }

    /// Value of a field whose content the sender could not find out.
    static let unknown = "unknown"
    static let notKnown = Labels(en: "not known", kk: "белгісіз", ru: "неизвестно")
    static let yes = Labels(en: "Yes", kk: "Иә", ru: "Да")
    static let no = Labels(en: "No", kk: "Жоқ", ru: "Нет")
}

extension String {
    /// The text with a capital first letter. Labels of the catalogue begin with a small one.
    package var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
}
