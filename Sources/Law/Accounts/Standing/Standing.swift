package import Law

/// The legal force of a conviction or a penalty on one day. It is computed when an entry is read, and never stored.
package enum Standing: Hashable, Sendable {
    case serving(isInCustody: Bool)
    /// In force after the sentence. `until` is the last day; the earliest one if the facts allow several.
    case atLiberty(until: Day)
    /// `since` is the first day without the conviction.
    case ended(since: Day, EndGround)
    /// An officer must decide.
    case undecided([StandingGap])

    package enum EndGround: String, Hashable, Sendable, CaseIterable {
        /// The term of the law has passed.
        case term
        case misdemeanour
        /// The court imposed no penalty, or exempted the person from it.
        case noPenalty = "no_penalty"
        /// A card reports the end.
        case card
        /// An officer decided.
        case decision
    }

    package var isEnded: Bool { if case .ended = self { true } else { false } }

    /// The facts that an officer must establish; empty for a decided standing.
    package var gaps: [StandingGap] { if case .undecided(let gaps) = self { gaps } else { [] } }

    /// Returns the standing on a day of a term with this last day.
    package static func term(until last: Day, on day: Day, ground: EndGround = .term) -> Standing {
        day <= last ? .atLiberty(until: last) : .ended(since: last.adding(days: 1), ground)
    }
}

/// The standing of one case, and of each offence in it. Offences expire separately (Criminal Code, Art. 79(6)).
package struct CaseStanding: Hashable, Sendable {
    package struct Offence: Hashable, Sendable {
        /// The element of the card's `articles`.
        package var article: Value
        /// Code of the article, such as `CC-188`.
        package var code: String
        /// Marks that the offence has or can have, such as that of corruption.
        package var marks: Set<String>
        /// True if the verdict states no mark, and the catalogue does not know the article.
        package var hasUnknownMarks = false
        package var standing: Standing
    }

    package var standing: Standing
    /// Empty if no readable card names the articles, or if the case has no conviction.
    package var offences: [Offence]
    /// The earliest last day that the law's term allows, if the penalty and the severity are known.
    package var earliestLastDay: Day?

    package init(standing: Standing, offences: [Offence] = [], earliestLastDay: Day? = nil) {
        self.earliestLastDay = earliestLastDay
        self.standing = standing
        self.offences = offences
    }

    /// Returns the standing of the offences with one of these marks; that of the case if no offence has one.
    package func standing(ofMarks marks: Set<String>) -> Standing {
        Standing.longest(offences.filter { !$0.marks.isDisjoint(with: marks) }.map(\.standing)) ?? standing
    }
}

extension Standing {
    /// Returns the standing of several offences together. An offence in force decides, whatever the others lack.
    static func longest(_ standings: [Standing]) -> Standing? {
        func order(_ standing: Standing) -> (Int, Int32) {
            switch standing {
            case .ended(let since, .misdemeanour): (0, since.number)
            case .ended(let since, _): (1, since.number)
            case .undecided: (2, 0)
            case .atLiberty(let until): (3, until.number)
            case .serving(let isInCustody): (4, isInCustody ? 1 : 0)
            }
        }
        let longest = standings.max { order($0) < order($1) }
        if case .undecided? = longest { return .needing(standings.flatMap(\.gaps)) }
        return longest
    }

    /// Returns an undecided standing that lists each gap once.
    static func needing(_ gaps: [StandingGap]) -> Standing {
        var listed: Set<StandingGap> = []
        return .undecided(gaps.filter { listed.insert($0).inserted })
    }
}
