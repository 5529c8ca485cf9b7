package import Law

/// The name, birth date and papers by which somebody looks for a person. Persons are ranked by how well they fit.
package struct SoughtPerson: Sendable {
    private enum Place { case surname, name, father }

    private struct Part: Sendable {
        var place: Place
        /// The word as a surname or first name, and as a father's name.
        var word: StatedIdentity.Word
        var father: StatedIdentity.Word
        var isInitial: Bool
    }

    private var parts: [Part] = []
    private var birth: StatedIdentity.Birth?
    private var papers: [UInt64]

    /// Points of a fact that agrees.
    fileprivate static let agreeing = 5
    /// Points of a paper. A paper finds alone, so its bearer is shown beside namesakes without it.
    private static let ofPaper = 15

    /// - Parameters:
    ///   - hash: the function with which the stored subjects were made.
    package init(_ party: PartyIdentity, hash: ([UInt8]) -> UInt64) {
        let name = party.name ?? PartyIdentity.Name(surname: "", name: "", patronymic: "")
        for (place, text) in [(Place.surname, name.surname), (.name, name.name), (.father, name.patronymic)] {
            let words = Names.words(text)
            let initials = text.split { $0.isWhitespace || $0 == "-" || $0 == "." }.map(String.init).filter {
                $0.count == 1 && $0.contains(where: \.isLetter)
            }
            for word in words + initials {
                parts.append(
                    Part(
                        place: place, word: StatedIdentity.Word(Names.spell(word), hash: hash),
                        father: StatedIdentity.Word(Names.father(word), hash: hash), isInitial: word.count == 1))
            }
        }
        birth = party.birthDay.map { StatedIdentity.Birth($0, hash: hash) }
        papers = PersonFacts(party).map { StatedIdentity($0, hash: hash).papers } ?? []
    }

    /// Returns a measure of how well a subject fits: 5 points for each word that is the same, 4 if it stands in another
    /// place of the name, 3 if it is nearly the same, 5 for the birth date. Facts that differ cost 3 points.
    package func points(for said: StatedIdentity) -> Int {
        var points = 0
        for part in parts {
            let own = part.place == .surname ? said.surnames : part.place == .name ? said.names : said.fathers
            if part.isInitial {
                if !own.isEmpty { points += own.contains { $0.initial == part.word.initial } ? 1 : -1 }
                continue
            }
            let names = said.surnames + said.names + said.nameParts
            let isSame =
                (part.place == .father ? own : []).contains { $0.key == part.father.key }
                || (part.place == .father ? [] : own).contains { $0.key == part.word.key }
            let isElsewhere =
                names.contains { $0.key == part.word.key }
                || said.fathers.contains { $0.key == part.father.key }
            func isSimilar(_ one: StatedIdentity.Word, _ word: StatedIdentity.Word) -> Bool {
                one.sound == word.sound || one.isNearly(word)
            }
            if isSame {
                points += Self.agreeing
            } else if isElsewhere {
                points += 4
            } else if names.contains(where: { isSimilar($0, part.word) })
                || said.fathers.contains(where: { isSimilar($0, part.father) })
            {
                points += 3
            } else if !own.isEmpty {
                points -= 3
            }
        }
        if papers.contains(where: said.papers.contains) { points += Self.ofPaper }
        guard let birth, !said.births.isEmpty else { return points }
        if said.births.contains(birth) { return points + Self.agreeing }
        return points + (said.births.contains { $0.year == birth.year } ? 1 : -3)
    }

    /// True if somebody with these points agrees in almost everything. Then a search by two words without the birth
    /// date would only find worse ones.
    package func isFound(with points: Int) -> Bool {
        let facts = parts.count { !$0.isInitial } + (birth == nil ? 0 : 1)
        return points >= Self.agreeing * facts + (papers.isEmpty ? 0 : Self.ofPaper) - 2
    }
}

extension StatedIdentity {
    /// Keys of the number and the papers. Each finds a person alone.
    package var numberKeys: [PersonTie] { (number.map { [PersonTie.number($0)] } ?? []) + papers.map(PersonTie.paper) }
}

extension PersonComparison {
    /// True if both sides state the fact.
    package func states(_ fact: PersonFact) -> Bool { (same + similar + different).contains(fact) }

    /// True if somebody whom a search has found can be the person of the question. A search also finds, for example,
    /// people with another first name who have the same surname and birthday.
    package var canBeSought: Bool {
        func agrees(_ fact: PersonFact) -> Bool { same.contains(fact) || similar.contains(fact) }
        if agrees(.number) || agrees(.paper) { return true }
        guard !different.contains(.name) else { return false }
        let (surname, father) = (agrees(.surname), agrees(.patronymic))
        if surname && father { return true }
        // A person's only name can stand in either field.
        let hasOnlyName = !states(.surname) && agrees(.name)
        return (surname || father || hasOnlyName) && !different.contains(.birth)
    }
}

/// A person whom a search has found.
package struct FoundPerson: Hashable, Sendable {
    package var number: SubjectNumber
    /// The points of the subject that fits best.
    package var points: Int
    package var hasOpenSearch: Bool

    package init(number: SubjectNumber, points: Int, hasOpenSearch: Bool) {
        self.number = number
        self.points = points
        self.hasOpenSearch = hasOpenSearch
    }

    /// The largest number of persons in an answer.
    package static let maxShown = 10
    /// Points of one fact. Who has so many less than the best one is not shown.
    package static let nearPoints = SoughtPerson.agreeing

    /// Returns the persons to show, the likeliest first, and the number of those who fit as well but are left out.
    /// Persons who agree in a whole fact less than the best one are not shown.
    package static func likeliest(_ found: [FoundPerson]) -> (shown: [FoundPerson], leftOut: Int) {
        guard let best = found.map(\.points).max() else { return ([], 0) }
        let near = found.filter { $0.points >= best - nearPoints }.sorted {
            if $0.points != $1.points { return $0.points > $1.points }
            if $0.hasOpenSearch != $1.hasOpenSearch { return $0.hasOpenSearch }
            return $0.number < $1.number
        }
        return (Array(near.prefix(maxShown)), max(0, near.count - maxShown))
    }
}
