package import Contract
package import Law

/// Texts in the controls of a card's form.
///
/// A control has the path of its field as its name. For a member of a set of groups, the name also has the number of
/// the element: `set.0.member`. The box "not known" is a control of its own, so that a text beside it is kept.
package struct TypedCard: Hashable, Sendable {
    private var texts: [String: [String]] = [:]

    package init() {}

    package init(form: [FormField]) {
        for field in form where field.file == nil {
            // Each text is looked up in long code lists. One text too many is enough for the node to refuse the card.
            guard texts[field.name, default: []].count <= Self.elementsMost else { continue }
            texts[field.name, default: []].append(Self.plain(field.text))
        }
        for (name, word) in texts where name.hasSuffix(Self.word) {
            let control = String(name.dropLast(Self.word.count))
            let guess = texts.removeValue(forKey: Self.guessBox(of: control))
            texts[name] = nil
            // A radio button cannot be released. So another text, typed after the choice, counts instead of the choice.
            if let guess, [word[0], ""].contains(self[control]) { texts[control] = guess }
        }
    }

    /// Returns a text without spaces at its ends. Browsers send every line end as CR and LF.
    private static func plain(_ text: String) -> String {
        String(text.trimmed.map { $0 == "\r\n" || $0 == "\r" ? "\n" : $0 })
    }

    /// The first text of a control; empty if there is none.
    package subscript(name: String) -> String {
        get { texts[name]?.first ?? "" }
        set { texts[name] = [newValue] }
    }

    /// Returns the texts of the controls with this name, such as ticked boxes.
    package func all(_ name: String) -> [String] { texts[name] ?? [] }

    /// Bytes of all texts.
    var size: Int { texts.reduce(0) { $1.value.reduce($0 + $1.key.utf8.count) { $0 + $1.utf8.count } } }

    /// The texts of all controls, by their names.
    var json: JSONValue {
        .object(texts.sorted { $0.key < $1.key }.map { .init($0.key, .texts($0.value)) })
    }

    init(json: JSONValue) {
        guard case .object(let members) = json else { return }
        for member in members {
            guard case .array(let all) = member.value else { continue }
            texts[member.name] = all.compactMap { text -> String? in
                if case .string(let text) = text { text } else { nil }
            }
        }
    }

    package func isUnknown(_ name: String) -> Bool {
        self[name] == "?" || !self[Self.unknownBox(of: name)].isEmpty
    }

    static func unknownBox(of name: String) -> String { name + "~unknown" }

    /// Name of the choice between codes that a typed word can mean. The chosen code replaces the word.
    static func guessBox(of name: String) -> String { name + guess }

    /// Name of the hidden field with the typed word for which the codes were found.
    static func guessedWord(of name: String) -> String { name + word }

    private static let guess = "~guess"
    private static let word = "~word"

    /// True if any control of the field has a text.
    package func hasValue(_ field: Field) -> Bool {
        guard field.type == .group else { return isUnknown(field.path) || all(field.path).contains { !$0.isEmpty } }
        let prefix = field.path + "."
        return texts.contains { $0.key.hasPrefix(prefix) && $0.value.contains { !$0.isEmpty } }
    }

    // MARK: Sets

    /// Returns the numbers of a set's elements, ascending. They can have gaps after an element was removed.
    package func elements(of set: Field) -> [Int] {
        let prefix = set.path + "."
        let numbers = texts.keys.compactMap { name -> Int? in
            guard name.hasPrefix(prefix) else { return nil }
            return Int(name.dropFirst(prefix.count).prefix { $0 != "." })
        }
        return Set(numbers).filter { (0..<Self.elementsMost).contains($0) }.sorted()
    }

    /// Documents with more elements in a set are refused.
    private static let elementsMost = 256

    /// Adds an empty element to a set.
    mutating func add(to set: Field) {
        guard set.type == .group, let member = set.members.first else {
            texts[set.path, default: [""]].append("")
            return
        }
        let number = (elements(of: set).last ?? -1) + 1
        texts["\(set.path).\(number).\(member.path)"] = [""]
    }

    /// Removes an element by the beginning of its controls' names, such as `set.1`.
    mutating func remove(_ element: String) {
        texts = texts.filter { !$0.key.hasPrefix(element + ".") }
    }

    /// Moves part and point of an article such as `188 ч.2` to their own controls, unless those have another text.
    mutating func separateArticles(of kind: CardKind, in edition: Edition) {
        for set in kind.fields where set.type == .group {
            let articles = set.members.filter { $0.codeList.flatMap(edition.codeList)?.numberPrefix.isEmpty == false }
            for number in articles.isEmpty ? [] : elements(of: set) {
                let start = "\(set.path).\(number)."
                for article in articles {
                    guard let list = article.codeList.flatMap(edition.codeList),
                        let written = list.citation(reading: self[start + article.path], on: edition.from)
                    else { continue }
                    let details = [("part", written.part), ("point", written.point)].filter { !$0.1.isEmpty }
                    let isFree = details.allSatisfy { path, text in
                        set.members.contains { $0.path == path } && ["", text].contains(self[start + path])
                    }
                    guard isFree else { continue }
                    self[start + article.path] = list.short(written.code)
                    for (path, text) in details { self[start + path] = text }
                }
            }
        }
    }

    /// Takes over the texts that another card has and this one lacks.
    mutating func fill(from other: TypedCard) {
        texts.merge(other.texts) { own, _ in own }
    }

    /// Returns only the controls of some fields.
    func only(_ fields: [Field]) -> TypedCard {
        var card = TypedCard()
        for field in fields {
            for (name, texts) in texts where Self.isControl(name, of: field) { card.texts[name] = texts }
        }
        return card
    }

    /// Returns the texts that a record keeps when its persons are destroyed: facts in clear, and numbers of cases.
    func withoutPersons(of kind: CardKind) -> TypedCard {
        let sealed = Set(kind.fields.filter { $0.placement != .clear }.map(\.path))
        var card = self
        card.texts = texts.filter { name, _ in
            // `set.0.member` and `set~seen` belong to the field `set`.
            let path = name.prefix { $0 != "~" }.split(separator: ".").prefix { Int($0) == nil }
            return !sealed.contains(path.joined(separator: "."))
        }
        return card
    }

    private static func isControl(_ name: String, of field: Field) -> Bool {
        name == field.path || name == unknownBox(of: field.path)
            || field.type == .group && name.hasPrefix(field.path + ".")
    }

    mutating func set(_ name: String, to all: [String]) { texts[name] = all }

    /// Takes over the texts of another card's control and of its box "not known", if it has them.
    mutating func take(_ name: String, from source: String, of other: TypedCard) {
        for (own, their) in [(name, source), (Self.unknownBox(of: name), Self.unknownBox(of: source))] {
            if let all = other.texts[their] { texts[own] = all }
        }
    }
}

// MARK: Reading stored values

extension TypedCard {
    /// Writes values of `/v1` as a clerk would type them.
    ///
    /// - Parameter values: a document, or the values of a record by dotted path.
    package init(values: JSONValue, of kind: CardKind, in language: Language) {
        let region = Self.region(in: values, of: kind)
        for field in kind.fields {
            guard let value = Self.value(in: values, at: field.path) else { continue }
            if field.type == .time, case .string(let text) = value, let moment = FieldWords.moment(text) {
                self[field.path] = Day.typed(milliseconds: moment, in: region)
            } else {
                write(value, of: field, to: field.path, language)
            }
        }
    }

    /// Returns the region of a card, whose clocks show its times.
    static func region(in values: JSONValue, of kind: CardKind) -> String? {
        guard let path = kind.field(role: .region)?.path, case .string(let code)? = value(in: values, at: path) else {
            return nil
        }
        return code
    }

    private static func value(in values: JSONValue, at path: String) -> JSONValue? {
        if let value = values[path] { return value }
        var value: JSONValue? = values
        for name in path.split(separator: ".") { value = value?[String(name)] }
        return value
    }

    private mutating func write(_ value: JSONValue, of field: Field, to name: String, _ language: Language) {
        guard case .array(let elements) = value else {
            if field.unknownAllowed, value == .string(FieldWords.unknown) {
                self[Self.unknownBox(of: name)] = FieldWords.unknown
            } else if let text = Self.text(value, of: field, language) {
                self[name] = text
            }
            return
        }
        guard field.type == .group else {
            set(name, to: elements.compactMap { Self.text($0, of: field, language) })
            return
        }
        for (number, element) in elements.enumerated() {
            for member in field.members {
                guard let value = element[member.path] else { continue }
                write(value, of: member, to: "\(name).\(number).\(member.path)", language)
            }
        }
    }

    private static func text(_ value: JSONValue, of field: Field, _ language: Language) -> String? {
        switch value {
        case .null, .array, .object: return nil
        case .bool(let flag): return flag ? "true" : "false"
        case .integer(let integer): return String(integer)
        case .number(let digits): return digits
        case .string(let text):
            switch field.type {
            case .day: return Day(text: text)?.typed ?? text
            case .decimal: return language == .en ? text : withComma(text)
            case .flag: return Spelling.flag(text).map { $0 ? "true" : "false" } ?? plain(text)
            default: return plain(text)
            }
        }
    }
}

extension TypedCard {
    /// Returns `185000,50` for `185000.50`. `5.000` keeps its point, because the node refuses `5,000`: this can also
    /// mean five thousand.
    private static func withComma(_ text: String) -> String {
        let written = String(text.map { $0 == "." ? "," : $0 })
        return (try? Spelling.number(written)) == nil ? text : written
    }
}

extension Day {
    /// The day as a clerk types it: `17.12.2026`.
    package var typed: String { text.split(separator: "-").reversed().joined(separator: ".") }

    /// Returns a moment by the clocks of a region, as a clerk types it: `17.12.2026 16:40`. The offset from UTC follows
    /// if the country had two of them that day: `10.05.2023 00:10 +06:00`.
    package static func typed(milliseconds: UInt64, in region: String?) -> String {
        let moment = Int64(milliseconds)
        let hours = RegionTime.hours(at: moment, in: region)
        let minutes = (moment / 60_000 + hours * 60) % (24 * 60)
        let clock = [minutes / 60, minutes % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }
        let day = RegionTime.day(of: moment, in: region)
        let offset = day < Spelling.oneOffsetSince ? " +0\(hours):00" : ""
        return day.typed + " " + clock.joined(separator: ":") + offset
    }
}
