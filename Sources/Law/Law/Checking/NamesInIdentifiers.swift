extension DocumentCheck {
    /// D001: an identifier or a reference contains the surname or the IIN of a person on the card. A destruction of the
    /// person would leave it there.
    ///
    /// A card that is stored with such a value must stay usable. So `supersedes` is not checked, an amendment answers
    /// only for its own id, and a card that ends a record can refer to it by any id.
    func namesInIdentifiers(_ values: Values, _ problems: inout [Problem]) {
        guard !plan.persons.isEmpty else { return }
        var typed: [(text: String, path: String, isReference: Bool)] = []
        if let field = plan.kind.field(plan.envelope.documentID), let id = values.text(field.number) {
            typed.append((id, field.path, false))
        }
        for (field, path) in plan.identifiers where act == .new {
            for case .text(let text) in field.values(in: values) { typed.append((text, path, false)) }
        }
        for (field, path) in plan.references where act == .new && !plan.kind.onlyMentions {
            for case .text(let text) in field.values(in: values) {
                // The parts are a sender and an id. The number of a record has more of them.
                let parts = text.split(separator: "/")
                if parts.count == 2 { typed.append((String(parts[1]), path, true)) }
            }
        }
        typed.removeAll { !NamedIdentifier.canName($0.text) }
        guard !typed.isEmpty else { return }
        let codes = [values.text(plan.envelope.sender) ?? "", plan.kind.code]
        let persons = plan.kind.parties(in: values).filter { !$0.isEntity }
        for (text, path, isReference) in typed {
            if problems.contains(where: { $0.path == path && $0.severity == .error }) { continue }
            let identifier = NamedIdentifier(text, besides: codes)
            guard persons.contains(where: identifier.names) else { continue }
            var problem = edition.problem("D001", path: path)
            problem.message = Self.namesPerson
            problem.remedy = isReference ? Self.referByNumber : Self.leaveNameOut
            problems.append(problem)
        }
    }

    private static let namesPerson = Labels(
        en: "the field contains the surname or the IIN of a person on the card",
        kk: "өрісте карточкадағы адамның тегі немесе ЖСН-і бар",
        ru: "поле содержит фамилию или ИИН лица из карточки")

    private static let leaveNameOut = Labels(
        en: "write a number without them: this field remains when the person's data are destroyed",
        kk: "нөмірді оларсыз жазыңыз: адамның деректері жойылғанда бұл өріс қалады",
        ru: "укажите номер без них: это поле остаётся после уничтожения данных лица")

    private static let referByNumber = Labels(
        en: "write the number that the node gave the other card: this field is stored unencrypted forever",
        kk: "торап басқа карточкаға берген нөмірді жазыңыз: бұл өріс шифрланбайды және өшірілмейді",
        ru: "укажите номер, который узел дал другой карточке: это поле навсегда остаётся открытым")
}

/// An identifier that a sender has typed, as search keys. A short surname occurs in ordinary codes by chance, so the
/// shorter it is, the more it must stand alone.
struct NamedIdentifier {
    /// Keys of the texts between digits.
    private let stretches: [String]
    /// Keys of the words. A capital after a small letter begins a word.
    private let words: [String]
    private let digits: String

    /// Lengths of a surname's key from which it counts as a whole word, at the start of a word, and anywhere.
    private static let least = (word: 3, start: 5, anywhere: 6)

    /// Returns false for most identifiers, which have neither a word nor as many digits as an IIN.
    static func canName(_ text: String) -> Bool {
        var (letters, digits) = (0, 0)
        for byte in text.utf8 {
            letters = byte >= 0x80 || (byte | 0x20) &- 97 < 26 ? letters + 1 : 0
            if byte &- 48 <= 9 { digits += 1 }
            if letters >= least.word || digits >= 12 { return true }
        }
        return false
    }

    /// - Parameter codes: texts whose words name no person in an identifier, such as the code of the sender.
    init(_ text: String, besides codes: [String]) {
        let ordinary = codes.flatMap(Self.words).map { $0.lowercased() }
        digits = String(text.filter(\.isNumber))
        stretches = text.split(whereSeparator: \.isNumber).flatMap { Self.keys(String($0)) }
        words = Self.words(text).map { $0.lowercased() }
            .filter { !ordinary.contains($0) && !$0.allSatisfy(\.isHexDigit) }.flatMap(Self.keys)
    }

    func names(_ person: PartyIdentity) -> Bool {
        if let number = person.ownNumber, Self.occurs(number, in: digits) { return true }
        return (person.allNames + (person.documentName.map { [$0] } ?? [])).contains { name in
            let surnames = Names.words(name.surname).flatMap(Self.keys)
            let given = Names.words(name.name).flatMap(Self.keys)
            return surnames.contains { surname in
                has(surname) || given.contains { hasAnywhere(surname + $0) || hasAnywhere($0 + surname) }
            }
        }
    }

    private func has(_ key: String) -> Bool {
        hasAnywhere(key) || (key.count >= Self.least.word && words.contains(key))
            || (key.count >= Self.least.start && words.contains { $0.hasPrefix(key) })
    }

    private func hasAnywhere(_ key: String) -> Bool {
        key.count >= Self.least.anywhere && stretches.contains { Self.occurs(key, in: $0) }
    }

    private static func occurs(_ part: String, in text: String) -> Bool {
        text.utf8.indices.contains { text.utf8[$0...].starts(with: part.utf8) }
    }

    private static func keys(_ text: String) -> [String] {
        let own = Names.fold(text)
        return [own] + NameSpellings.keys(of: text).filter { $0 != own }
    }

    private static func words(_ text: String) -> [String] {
        var words = [""]
        for letter in text {
            if !letter.isLetter || (letter.isUppercase && words.last?.last?.isLowercase == true) { words.append("") }
            if letter.isLetter { words[words.count - 1].append(letter) }
        }
        return words.filter { !$0.isEmpty }
    }
}
