import Contract
import Law
import Pages
import Terminal

/// Names of codes in the user's language. People see both code and name; programs get only the codes.
struct Names {
    let catalogue: Catalogue
    let language: Language

    init(_ catalogue: Catalogue, _ language: Language) {
        self.catalogue = catalogue
        self.language = language
    }

    /// Reads the catalogue of the node.
    init(_ words: WordsOption, _ connection: Connection) async throws {
        self.init(try await EditionFolder.editions(connection), words.language)
    }

    /// Words about searches and remarks.
    var wanted: WantedWords { WantedWords(catalogue, language, on: today) }

    /// Returns code and name, such as `CR-1 Criminal offence registered`.
    func kind(_ code: String) -> String {
        named(code, newest { $0.kind(code)?.labels })
    }

    func code(_ code: String, in list: String) -> String {
        named(code, newest { $0.codeList(list)?.code(code)?.labels })
    }

    /// Returns the rule from the newest edition that has it.
    func rule(_ code: String) -> Rule? { newest { $0.rule(code) } }

    /// Returns the law's full name of an account type; empty for an unknown type.
    func account(_ type: String) -> String {
        accountType(type)?.labels[language] ?? ""
    }

    /// Returns the name of an account type for a table; empty for an unknown type.
    func shortAccount(_ type: String) -> String {
        accountType(type)?.shortName(in: language) ?? ""
    }

    /// Returns name and code of a state, such as `accused (ACCU)`.
    func state(_ code: String, of type: String) -> String {
        let labels = newest { edition in
            edition.accountTypes.last { $0.code == type }?.states.first { $0.code == code }?.labels
        }
        return labels.map { "\($0[language]) (\(code))" } ?? code
    }

    /// Returns name and code of the entry's state, with a warning if a card contradicts the state. Of a blocked person,
    /// it returns the acts.
    func state(of account: AccountAnswer) -> String {
        guard account.blocks.isEmpty else { return RestrictionText.text(account.blocks) }
        let state = state(
            account.state, of: account.type, account.until, account.ended, account.standing, account.remarks,
            account.grounds)
        return account.isConflict ? state + "; " + language.word("a card disagrees: compare the documents") : state
    }

    /// Returns name and code of the state of a person's entry, as `state(of:)` does for an entry alone.
    func state(of account: SubjectAnswer.Account) -> String {
        state(
            account.state, of: account.type, account.until, account.ended, account.standing, account.remarks,
            account.grounds)
    }

    /// Returns a line for each fact that an officer needs to decide a standing.
    func gaps(_ standing: StandingAnswer?) -> [String] { (standing?.missing ?? []).map { $0.words(in: language) } }

    /// Returns name and code of a state with the day on which the entry ended, or its last day, its standing and
    /// its remarks.
    ///
    /// - Parameter remarks: codes of rules.
    private func state(
        _ code: String, of type: String, _ until: String?, _ ended: String?, _ standing: StandingAnswer?,
        _ remarks: [String], _ grounds: [RemarkAnswer]
    ) -> String {
        let day = ended.map { ", \($0)" } ?? until.map { " … \($0)" } ?? ""
        let words = (standing.map { [$0.words(in: language)] } ?? []) + wanted.remarks(remarks, grounds)
        return ([state(code, of: type) + day] + words).joined(separator: "; ")
    }

    /// Returns what an account entry is about: values of its cards with their names, then the amounts.
    func about(_ substance: SubstanceAnswer?) -> String {
        guard let substance else { return "" }
        let facts = substance.cards.flatMap { card in
            pairs(card.fields, of: card.kind).map { path, value in
                "\(newest { $0.kind(card.kind)?.field(path: path)?.labels }?[language] ?? path): \(value)"
            }
        }
        let sums = substance.sums.flatMap { sum in
            [("due", sum.due), ("paid", sum.paid), ("left", sum.left)].map { word, amount in
                "\(language.word(word)): \(amount) \(sum.currency)"
            }
        }
        return (facts + sums).map(DisplayText.printable).joined(separator: "; ")
    }

    /// Returns the codes of all states that entries of this account type can have; for nil, of all account types.
    func states(of type: String?) -> [String] {
        let types = catalogue.editions.reversed().flatMap(\.accountTypes).filter { type == nil || $0.code == type }
        return types.flatMap(\.states).map(\.code) + [AccountType.cancelledState]
    }

    /// Returns the account type in force today, or else the last one of the newest edition that has it.
    func accountType(_ code: String) -> AccountType? {
        catalogue.edition(on: today).accountType(code, on: today)
            ?? newest { edition in edition.accountTypes.last { $0.code == code } }
    }

    /// Returns path and text of each field of a record.
    ///
    /// - Parameter region: region of the record, if the fields can lack it.
    func pairs(_ fields: JSONValue, of kind: String, in region: String? = nil) -> [(path: String, value: String)] {
        guard case .object(let members) = fields else { return [] }
        let path = newest { $0.kind(kind)?.field(role: .region)?.path }
        let region = members.first { $0.name == path }.map { FieldText.text($0.value) } ?? region
        return members.map { ($0.name, value($0.value, at: $0.name, of: kind, in: region)) }
    }

    /// - Parameter region: region of the record, whose clocks show times of earlier years.
    func value(_ value: JSONValue, at path: String, of kind: String, in region: String?) -> String {
        text(value, newest { $0.kind(kind)?.field(path: path) }, region)
    }

    private func text(_ value: JSONValue, _ field: Field?, _ region: String?) -> String {
        switch value {
        case .array(let elements): return elements.map { text($0, field, region) }.joined(separator: ", ")
        case .object(let members):
            return members.map { member in
                "\(member.name) \(text(member.value, field?.members.first { $0.path == member.name }, region))"
            }.joined(separator: " ")
        case .bool(let flag): return Labels.word(for: flag)[language]
        default: break
        }
        let plain = FieldText.text(value)
        switch field?.type {
        case .code(let list): return code(plain, in: list)
        case .settlement: return named(plain, Int64(plain).flatMap { id in newest { $0.settlement(id)?.labels } })
        case .time: return LocalTime.ofCard(plain, in: region)
        default: return plain
        }
    }

    private func named(_ code: String, _ labels: Labels?) -> String {
        guard let name = labels?[language], !name.isEmpty, name != code else { return code }
        return "\(code) \(name)"
    }

    /// Searches the newest edition first, so that a code that an edition removed keeps its name.
    private func newest<Value>(_ find: (Edition) -> Value?) -> Value? {
        catalogue.editions.reversed().lazy.compactMap(find).first
    }
}
