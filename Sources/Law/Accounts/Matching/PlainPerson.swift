package import Law

/// A decrypted statement or question about a person or an organisation, prepared for comparison. It depends on ICU,
/// so it decides only whom an answer shows, and nothing that voters store.
package struct PlainPerson: Sendable {
    /// The most words in one field that are all compared.
    package static let maxWords = PlainName.maxTerms / 2
    /// The most letters of one word that are all compared.
    package static let maxLetters = SoundDistance.maxSounds
    /// Previous names, names of an organisation, and identity documents that count.
    private static let maxValues = 64

    /// The IIN or BIN.
    package let number: String?
    package let isEntity: Bool
    let names: [PlainName]
    let initials: PlainInitials
    /// True if the person has one name, and the other field says so: `Suharjono -`.
    private let hasSingleName: Bool
    let birth: PlainBirth
    let papers: [PaperNumber]
    /// Hashes of the names of an organisation. A question with only a surname can mean an organisation, too.
    let entityNames: [UInt64]
    let sex: String?
    let citizenship: String?

    /// - Parameter year: the year of birth, if a question has no date.
    package init(_ party: PartyIdentity, year: Int? = nil) {
        (number, isEntity) = (party.isEntity ? party.bin : party.ownNumber, party.isEntity)
        var present = party.isEntity ? Self.soleTrader(in: party) : party.name
        var initials = PlainInitials()
        if var name = present {
            initials = PlainInitials(removingFrom: &name)
            present = name
        }
        self.initials = initials
        let others = party.isEntity ? [] : [party.documentName].compactMap(\.self) + party.previousNames
        let all = (present.map { [$0] } ?? []) + others.prefix(Self.maxValues)
        names = PlainName.divisions(of: all).filter { !$0.terms.isEmpty || !initials.isEmpty }
        let isFilled = present.map { !$0.surname.isEmpty && !$0.name.isEmpty } ?? false
        hasSingleName = isFilled && initials.isEmpty && Self.wordCount(of: names) == 1
        birth = PlainBirth(party, year: year)
        papers = Array(party.paperNumbers.prefix(Self.maxValues))
        let alone = party.name.flatMap { $0.name.isEmpty && $0.patronymic.isEmpty ? [$0.surname] : nil } ?? []
        entityNames = (party.isEntity ? Array(party.entityNames.prefix(Self.maxValues)) : alone).map(EntityName.key)
            .filter { !$0.isEmpty }.map(UInt64.init(hashing:))
        sex = party.sex == "U" ? nil : party.sex
        citizenship = party.citizenship
    }

    /// Returns the name of the person whom an organisation's name means: `ИП Ким Олег`.
    private static func soleTrader(in party: PartyIdentity) -> PartyIdentity.Name? {
        party.entityNames.prefix(maxValues).compactMap(EntityName.soleTrader).first.map {
            PartyIdentity.Name(surname: $0, name: "", patronymic: "")
        }
    }

    /// Removes all words from the cache that persons share. Call it after a destruction.
    package static func forgetWords() { PlainWord.emptyCache() }

    /// The number of surname, first name and patronymic that can be compared. Initials do not count.
    package var wordCount: Int { Self.wordCount(of: names) }

    private static func wordCount(of names: [PlainName]) -> Int {
        names.reduce(0) { most, name in
            max(most, (name.has(.surname) ? 1 : 0) + (name.has(.name) ? 1 : 0) + (name.has(.patronymic) ? 1 : 0))
        }
    }

    /// True if the facts are enough to fit a card.
    package var isSearchable: Bool {
        if number != nil || !papers.isEmpty || isEntity && !entityNames.isEmpty { return true }
        return hasSingleName || wordCount > 1 || wordCount == 1 && (birth.isStated || !initials.isEmpty)
    }

    /// Returns how well a card fits this question. Different IINs are not considered: `WatchList` knows those of all
    /// cards.
    package func fit(_ card: PlainPerson) -> PersonFit {
        if number != nil && number == card.number { return .close }
        if card.isEntity, entityNames.contains(where: card.entityNames.contains) { return .loose }
        if card.isEntity, card.names.isEmpty { return .none }
        let paper = paperAgreement(with: card)
        if paper == .same { return .close }
        let born = birth.agreement(with: card.birth)
        let isByDigits =
            paper == .near && (hasTellingDigits(of: card) || born != .different || !hasOtherName(than: card))
        var best = isByDigits || born != .different && sharesSingleName(with: card) ? PersonFit.loose : .none
        // Without an agreeing birth, two words must agree. Most candidates end here, before any distance is measured.
        if born <= .missing, initials.isEmpty, card.initials.isEmpty, !hasTwoWords(relatedTo: card) { return best }
        let isOtherSex = sex != nil && card.sex != nil && sex != card.sex
        // Only beside the same date can other facts outweigh another surname.
        forEachAgreement(with: card, leastOfSurname: born >= .firstOfYear ? 0 : WordLikeness.weak) { agreement in
            best = max(best, agreement.fit(birth: born, isOtherSex: isOtherSex))
        }
        // The date in an IIN only suggests a match.
        return best == .close && birth.stated.agreement(with: card.birth.stated) < .firstOfYear ? .loose : best
    }

    /// Compares the identity documents. Only a number that is no filler, of the same state, is `.same`.
    func paperAgreement(with card: PlainPerson) -> SoughtPerson.Agreement {
        guard !papers.isEmpty, !card.papers.isEmpty else { return .missing }
        if !isOfOtherState(than: card),
            papers.contains(where: { own in !own.isFiller && card.papers.contains { $0.key == own.key } })
        {
            return .same
        }
        return papers.contains { own in card.papers.contains { $0.digits == own.digits } } ? .near : .different
    }

    /// False for the digits of a filler or of another state's document, which strangers share.
    private func hasTellingDigits(of card: PlainPerson) -> Bool {
        !isOfOtherState(than: card)
            && papers.contains { own in
                !own.isFiller && card.papers.contains { !$0.isFiller && $0.digits == own.digits }
            }
    }

    private func isOfOtherState(than card: PlainPerson) -> Bool {
        citizenship != nil && card.citizenship != nil && citizenship != card.citizenship
    }

    private func hasTwoWords(relatedTo card: PlainPerson) -> Bool {
        names.contains { own in card.names.contains(where: own.hasTwoWords(relatedTo:)) }
    }

    private func hasOtherName(than card: PlainPerson) -> Bool {
        bestAgreement(with: card).map { [$0.surname, $0.name].contains { $0?.isSimilar == false } } ?? false
    }

    /// True if the card has the one name of this question, and no other.
    private func sharesSingleName(with card: PlainPerson) -> Bool {
        guard hasSingleName, card.wordCount == 1, let best = bestAgreement(with: card) else { return false }
        return (best.surname ?? best.name)?.anchored ?? 0 >= WordLikeness.strong
    }

    /// Calls `body` for each division of both names, also with surname and first name exchanged.
    ///
    /// - Parameter leastOfSurname: agreements with a less similar surname are omitted, which saves most comparisons.
    func forEachAgreement(with card: PlainPerson, leastOfSurname: Int = 0, _ body: (NameAgreement) -> Void) {
        for own in names {
            for theirs in card.names {
                for isCrossed in [false, true] {
                    func likeness(of place: PlainName.Place, to other: PlainName.Place) -> WordLikeness? {
                        let words = own.likeness(of: place, to: theirs, in: other)
                        guard initials[place] | card.initials[other] != 0, words?.isSimilar != true else {
                            return words
                        }
                        let (one, two) = (initials[place], card.initials[other])
                        let (ownFirst, theirFirst) = (one | own.initials(in: place), two | theirs.initials(in: other))
                        if one & theirFirst != 0 || two & ownFirst != 0 {
                            return WordLikeness(percent: WordLikeness.strong, isInitial: true)
                        }
                        // A card's initial of a first name or patronymic is too unreliable to hide a notice.
                        let differs = ownFirst != 0 && theirFirst != 0 && (one != 0 && two == 0 || other == .surname)
                        return words ?? (differs ? WordLikeness(isInitial: true) : nil)
                    }
                    let surname = likeness(of: .surname, to: isCrossed ? .name : .surname)
                    guard surname?.percent ?? .max >= leastOfSurname else { continue }
                    let name = likeness(of: .name, to: isCrossed ? .surname : .name)
                    let patronymic = likeness(of: .patronymic, to: .patronymic)
                    // An exchange that compares no word would hide a contradiction.
                    if isCrossed, surname == nil, name == nil { continue }
                    body(NameAgreement(surname: surname, name: name, patronymic: patronymic, isCrossed: isCrossed))
                }
            }
        }
    }
}
