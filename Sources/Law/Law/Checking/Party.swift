/// The description of a person or an entity in one card. Linking compares these descriptions.
package struct PartyIdentity: Hashable, Sendable {
    package struct Name: Hashable, Sendable {
        package var surname: String
        package var name: String
        package var patronymic: String

        package init(surname: String, name: String, patronymic: String) {
            self.surname = surname
            self.name = name
            self.patronymic = patronymic
        }
    }

    /// The slot of its block in the entry.
    package var slot: UInt16
    package var isEntity: Bool
    package var iin: String?
    package var bin: String?
    /// The present name of a person; nil if the card has none.
    package var name: Name?
    package var previousNames: [Name]
    /// Names of an entity.
    package var entityNames: [String]
    package var birthDay: Day?
    package var documentNumbers: [String]
    package var sex: String?
    /// Birth dates that an official document has changed since.
    package var previousBirthDays: [Day]
    package var citizenship: String?
    package var birthCountry: String?
    package var deathDay: Day?
    /// True if the identity is not established, or known by the person's own words alone.
    package var isUnproven: Bool
    /// Facts that searches and comparisons read. The rules that join persons do not.
    package var details: [PersonDetail: Value] = [:]

    package init(slot: UInt16, isEntity: Bool) {
        self.slot = slot
        self.isEntity = isEntity
        previousNames = []
        entityNames = []
        documentNumbers = []
        previousBirthDays = []
        isUnproven = false
    }
}

extension PartyIdentity {
    /// The IIN, if it can be somebody's. Twelve zeros have a valid check digit.
    package var ownNumber: String? { iin.flatMap { $0.utf8.allSatisfy { $0 == UInt8(ascii: "0") } ? nil : $0 } }

    /// Numbers of identity documents, without texts such as "б/н" and "000000".
    package var paperNumbers: [PaperNumber] { documentNumbers.compactMap(PaperNumber.init) }

    /// Narrow keys of the identity documents, ascending. A filler has none. The citizenship tells their state.
    package var papers: [String] { Set(paperNumbers.filter { !$0.isFiller }.map(\.key)).sorted() }

    /// Wide keys of the identity documents, ascending. They find a card, and identify nobody.
    package var paperDigits: [String] { Set(paperNumbers.map(\.digits)).sorted() }

    /// Returns series and digits of an identity document. Returns nil for a text that is no number.
    package static func paper(_ text: String) -> String? { PaperNumber(text)?.key }

    /// Returns the wide key of an identity document. Returns nil for a text that is no number.
    package static func paperDigits(_ text: String) -> String? { PaperNumber(text)?.digits }
}

/// A term that finds a record. `text` is normalised, so equal terms have equal bytes.
///
/// Domains: `iin`, `bin`, `name` (folded `SURNAME|NAME`), `name+birth` (`SURNAME|NAME|2001-02-03`), `surname`,
/// `entity`, `document`, `plate`, and `KIND.path` for each key field.
package struct SearchTerm: Hashable, Sendable {
    package var domain: String
    package var text: String
    /// The slot of the block that contains the term; 0 for unsealed fields and free text.
    package var slot: UInt16

    package init(domain: String, text: String, slot: UInt16 = 0) {
        self.domain = domain
        self.text = text
        self.slot = slot
    }
}
