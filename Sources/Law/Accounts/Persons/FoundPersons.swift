/// A person whom a search has found.
package struct FoundPerson: Hashable, Sendable {
    package var number: SubjectNumber
    package var open: OpenEntry
    /// The points of the card that fits best.
    package var points: Int
    package var fit: PersonFit
    /// True if a card of the person states the IIN of the question.
    package var hasNumber = false
    /// The subjects of somebody whom cards only mention; empty for a person whom a card describes.
    package var mentions: [SubjectNumber] = []

    package init(_ number: SubjectNumber, open: OpenEntry, points: Int = 0, fit: PersonFit = .none) {
        self.number = number
        self.open = open
        self.points = points
        self.fit = fit
    }

    /// The largest number of persons in an answer.
    package static let maxShown = 10

    /// True if the person fits and has an open entry. Points never remove such a person from an answer.
    package var isUrgent: Bool { fit > .none && open > .none }

    /// The open entry, if the person fits.
    package var urgency: OpenEntry { fit > .none ? open : .none }

    func best(with other: FoundPerson?) -> FoundPerson {
        guard let other else { return self }
        return FoundPerson(number, open: open, points: max(points, other.points), fit: max(fit, other.fit))
    }

    fileprivate func isLikelier(than other: FoundPerson) -> Bool {
        if hasNumber != other.hasNumber { return hasNumber }
        if points != other.points { return points > other.points }
        if open != other.open { return open > other.open }
        return fit != other.fit ? fit > other.fit : number < other.number
    }
}

/// Everybody whom a search has found, and the choice of those whom an answer lists.
package struct FoundPersons: Sendable {
    /// Open searches first, then convictions, then other open entries, then the likeliest.
    package let all: [FoundPerson]
    /// True if somebody who fits may be missing, because there were too many to compare.
    package let isPartlyCompared: Bool
    /// True if only some of those were compared who share two words of the name and cannot fit.
    private let isCut: Bool
    private let isQuestion: Bool
    /// Mentions that fit a known person and are attached to nobody, the closest first.
    package private(set) var unattached: [SubjectNumber] = []

    package init(others: [FoundPerson], unattached: [SubjectNumber] = [], isPartlyCompared: Bool) {
        self.unattached = unattached
        all = Self.byUrgency(others)
        self.isPartlyCompared = isPartlyCompared
        (isCut, isQuestion) = (false, false)
    }

    /// Leaves out those who agree in a whole fact less than the best one, unless they are urgent or fit closely.
    package init(asked found: [FoundPerson], isPartlyCompared: Bool = false, isCut: Bool = false) {
        let least = (found.filter(\.mentions.isEmpty).map(\.points).max() ?? .min / 2) - SoughtPerson.agreeing
        all = Self.byUrgency(found.filter { $0.isUrgent || $0.fit == .close || $0.points >= least })
        self.isPartlyCompared = isPartlyCompared
        self.isCut = isCut
        isQuestion = true
    }

    /// The persons of an answer, and what it leaves out.
    package struct Choice: Sendable {
        package var shown: [FoundPerson]
        package var leftOut: [FoundPerson]
        /// True if more persons match than are shown, also if their number is unknown.
        package var isCut: Bool

        package var searchesLeftOut: Int { leftOut.count { $0.urgency == .search } }
    }

    /// Returns the most urgent persons. The answer to a question also has the likeliest person, so that wanted
    /// namesakes do not hide the holder of an IIN. It lists open searches first, and then the likeliest.
    package func choice(of limit: Int) -> Choice {
        var (shown, leftOut) = (Array(all.prefix(limit)), Array(all.dropFirst(limit)))
        if isQuestion {
            if let best = leftOut.indices.min(by: { leftOut[$0].isLikelier(than: leftOut[$1]) }), !shown.isEmpty,
                shown.allSatisfy({ leftOut[best].hasNumber && !$0.hasNumber || leftOut[best].points > $0.points })
            {
                leftOut.append(shown.removeLast())
                shown.append(leftOut.remove(at: best))
            }
            shown.sort { one, other in
                let (isWanted, isOtherWanted) = (one.urgency == .search, other.urgency == .search)
                return isWanted != isOtherWanted ? isWanted : one.isLikelier(than: other)
            }
        }
        return Choice(shown: shown, leftOut: leftOut, isCut: isCut || isPartlyCompared || !leftOut.isEmpty)
    }

    private static func byUrgency(_ found: [FoundPerson]) -> [FoundPerson] {
        found.sorted { $0.urgency != $1.urgency ? $0.urgency > $1.urgency : $0.isLikelier(than: $1) }
    }
}
