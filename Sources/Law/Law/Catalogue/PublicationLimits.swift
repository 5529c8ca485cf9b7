/// Conditions on a person in the public list, and the facts that the list shows (Convicted Rules, para. 101-108).
///
/// Fields are named by their paths, because the limits also apply to cards and proposals of other editions.
package struct PublicationLimits: Hashable, Sendable {
    /// Test of one coded field.
    package struct CodeTest: Hashable, Sendable {
        /// Nil for a card of any kind.
        package var kind: String?
        package var path: String
        package var codes: Set<String>

        package func holds(over values: Values, of kind: CardKind) -> Bool {
            guard self.kind ?? kind.code == kind.code, let field = kind.field(path: path) else { return false }
            return codes.contains { values.all.contains(FieldValue(field: field.number, value: .text($0))) }
        }
    }

    /// Limit in years, and the field that states the age.
    package struct Age: Hashable, Sendable {
        package var years: Int
        package var path: String
    }

    /// The victim was younger than this.
    package var victim: Age
    /// The offender was at least this old.
    package var offender: Age
    /// Age at which a person leaves the list.
    package var lastAge: Int
    /// Field with the day on which a court act comes into force.
    package var inForce: String
    package var mark: CodeTest
    /// Cards that report the death of their person.
    package var deaths: [CodeTest]
    /// Cards that report custody before trial. A later card with another code in such a field reports its end.
    package var custody: [CodeTest]
    /// States of register entries that report a death.
    package var deadStates: Set<String>
    /// Flag of the proposal by which officers attest that the case was terminated because of insanity.
    package var insanity: String
    /// States of the entry in which that flag counts.
    package var terminatedStates: Set<String>
    /// Fields of the proposal that form the residence.
    package var residence: [String]
    /// Field of the residence with the number of an apartment building. The others must contain no such number.
    package var building: String
    /// Words for a house or a flat, in lower case.
    package var dwellingWords: Set<String>

    /// True if a field of the residence seems to name a house or flat. "8 Марта" does not, but "Абая 12" does.
    package func namesDwelling(_ text: String, at path: String) -> Bool {
        let text = text.lowercased()
        if text.split(whereSeparator: { !$0.isLetter }).contains(where: { dwellingWords.contains(String($0)) }) {
            return true
        }
        // "12/1" is the number of one building. Any other second number is that of a flat.
        if path == building {
            return text.split { !$0.isNumber && $0 != "/" }.count > 1 || text.count { $0 == "/" } > 1
        }
        return text.split { ",;(".contains($0) }.contains { part in
            // A letter after the number names a part of the house.
            let words = part.split { !$0.isLetter && !$0.isNumber }
            return words.last { $0.count > 1 || $0.allSatisfy(\.isNumber) }?.contains(where: \.isNumber) ?? false
        }
    }
}

extension Catalogue {
    /// Returns the limits in force on a day. An edition without them takes those of the nearest or the built-in one.
    package func publicationLimits(on day: Day) -> PublicationLimits? {
        func stated(_ edition: Edition) -> PublicationLimits? {
            edition.proceedings.compactMap { $0.publication?.limits }.first
        }
        return find(on: day, stated) ?? (try? Catalogue.embedded())?.find(on: day, stated)
    }
}
