import Contract
import Law

/// Turns the text of a rule or a refusal into a sentence for people.
///
/// The catalogue writes these texts for programs and commands, too, so they name fields by paths and cards by codes.
/// Pages show the names in their place. Texts between « and » are typed values or names, and stay as they are.
struct PlainWords {
    private let edition: Edition
    private let language: Language
    /// Kinds that the text is about. A path that they lack is looked up in all other kinds.
    private let kinds: [CardKind]

    init(_ edition: Edition, _ language: Language, about kinds: [CardKind] = []) {
        self.edition = edition
        self.language = language
        self.kinds = kinds
    }

    init(_ visit: Visit, about kinds: [String] = []) {
        let edition = visit.catalogue.edition(on: visit.today)
        self.init(edition, visit.language, about: kinds.compactMap { edition.kind($0) })
    }

    func sentence(_ text: String) -> String { CardRemarks.sentence(pieces(of: text).map(\.text).joined()) }

    /// Returns what is wrong and what to do.
    func sentences(of problem: DocumentProblemAnswer) -> String {
        // A file must have the code of a kind, so this remedy spells it.
        let remedy = problem.code == Self.unknownKind ? spelling(problem.remedy) : sentence(problem.remedy)
        return [sentence(problem.message), remedy].filter { !$0.isEmpty }.joined(separator: " ")
    }

    private static let unknownKind = "V001"

    private func spelling(_ text: String) -> String {
        text.split(separator: " ").contains { edition.kind(String($0)) != nil }
            ? CardRemarks.sentence(text) : sentence(text)
    }

    /// Returns a sentence in which the names of the kind's own fields lead to their controls.
    func linked(_ text: String) -> HTML {
        var pieces = pieces(of: text).filter { !$0.text.isEmpty }
        guard let last = pieces.last?.text.last else { return .empty }
        pieces[0].text = pieces[0].text.capitalizedFirst
        let parts = pieces.map { piece -> HTML in
            guard let path = piece.path else { return "\(piece.text)" }
            return "<a href=\"#\(CardForm.id(path))\">\(piece.text)</a>"
        }
        return "\(parts)\(".", if: !".?!".contains(last))"
    }

    private struct Piece {
        var text: String
        /// Path of the field that the piece names, if the text is about its kind.
        var path: String?
    }

    private func pieces(of text: String) -> [Piece] {
        let isInCode = { (letter: Character) in
            letter.isASCII && (letter.isLetter || letter.isNumber || "_.-/".contains(letter))
        }
        let clauses = text.replacing("\"\(FieldWords.unknown)\"", with: Self.quoted(FieldWords.notKnown[language]))
            .split(separator: "; ", omittingEmptySubsequences: false)
        // Later clauses can be for users of commands.
        let kept = clauses.prefix(1) + clauses.dropFirst().filter { !$0.contains("`") && !$0.contains(" --") }
        var rest = kept.joined(separator: "; ")[...]
        var pieces: [Piece] = []
        while let first = rest.first {
            var part = rest.prefix { !isInCode($0) && $0 != "«" }
            if first == "«" {
                part = rest.firstIndex(of: "»").map { rest[...$0] } ?? rest
            } else if first.isASCII, first.isLetter {
                part = rest.prefix(while: isInCode)
                while let last = part.last, ".-/".contains(last) { part.removeLast() }
                rest = rest.dropFirst(part.count)
                pieces.append(name(of: String(part), before: &rest))
                continue
            } else if part.isEmpty {
                part = first.isNumber ? rest.prefix(while: isInCode) : rest.prefix(1)
            }
            pieces.append(Piece(text: String(part)))
            rest = rest.dropFirst(part.count)
        }
        return pieces
    }

    /// Returns the name for a Latin word, or the word itself.
    ///
    /// - Parameter rest: text after the word. Loses the name in brackets that can follow a code.
    private func name(of word: String, before rest: inout Substring) -> Piece {
        if let kind = edition.kind(word) {
            // The name of the empty form, under which an officer finds the card.
            let name = edition.presentation.of(kind).name ?? kind.labels
            return Piece(text: Self.quoted(name[language].capitalizedFirst))
        }
        if word.contains(where: \.isUppercase) { return Piece(text: code(word, before: &rest) ?? word) }
        // An English word, such as "region", can be a path by chance.
        guard language != .en || word.contains("_") || word.contains(".") || word == OfficerRole.dpo.rawValue else {
            return Piece(text: word)
        }
        if let labels = (kinds + edition.kinds).lazy.compactMap({ $0.fieldLabels(at: word) }).first {
            let isOwn = kinds.first?.field(path: word) != nil
            return Piece(text: Self.quoted(labels[language].capitalizedFirst), path: isOwn ? word : nil)
        }
        let role = word == Proceeding.sender ? Self.sender : OfficerRole(rawValue: word)?.labels
        return Piece(text: role?[language] ?? word)
    }

    private func code(_ word: String, before rest: inout Substring) -> String? {
        guard !word.contains(where: \.isLowercase) else { return nil }
        let found = edition.codeLists.compactMap { list in list.code(word).map { (list, $0.labels[language]) } }
        if let (list, name) = found.first(where: { rest.hasPrefix(" (\($0.1))") }) {
            // People know an article by its number.
            guard list.numberPrefix.isEmpty else { return list.short(word) }
            rest = rest.dropFirst(name.count + 3)
            return Self.quoted(name)
        }
        // Short capitals, such as IIN, are words of the text.
        return word.count > 4 && word.allSatisfy(\.isLetter) ? found.first.map { Self.quoted($0.1) } : nil
    }

    private static func quoted(_ name: String) -> String { "«" + name + "»" }

    private static let sender = Labels(en: "sender", kk: "жіберуші", ru: "отправитель")
}
