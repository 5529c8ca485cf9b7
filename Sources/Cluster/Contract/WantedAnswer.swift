/// Facts by which the cards of an account entry belong to the person of a question.
package struct CardTie: PlainAnswer, DescribedValue {
    package static let schema = Schema("CardTie", Self.self)

    /// True if the cards of the entry state an IIN or a BIN.
    package var statesNumber: Bool
    /// True if they state the number of an identity document.
    package var statesPaper: Bool
    /// The cards compared with the question.
    package var facts: ComparedFacts
    /// True if `facts` also compares them with other cards, which the question has found.
    @OptionalMember package var byOtherCards: Bool

    package init(statesNumber: Bool, statesPaper: Bool, facts: ComparedFacts, byOtherCards: Bool = false) {
        self.statesNumber = statesNumber
        self.statesPaper = statesPaper
        self.facts = facts
        self.byOtherCards = byOtherCards
    }

    /// True if the cards share a number or an identity document with the person. Otherwise a namesake fits, too.
    package var isByNumberOrPaper: Bool { facts.same.contains("number") || facts.same.contains("paper") }
}

/// Content of the card that has opened a search. It has no fact from another card about the person.
package struct SearchAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Search", Self.self)

    /// First day of the search.
    package var since: String
    /// True if the person is missing or out of touch, and hides from nobody.
    @OptionalMember package var isMissing: Bool = false
    /// True if the person was under 18 at the start of the search.
    @OptionalMember package var isMinor: Bool = false
    /// True if the search is open and its card says that the person is armed. In a conflict, any value counts.
    @OptionalMember package var isArmed: Bool = false
    /// Code of the list `wanted_measure` that the card states or implies. Without one, the officer asks the initiator.
    @OptionalMember package var measure: String? = nil
    /// Code of the list `wanted_ground`, or of `missing_kind` for a missing person.
    @OptionalMember package var ground: String? = nil
    /// Number of the case or of the enforcement.
    @OptionalMember package var caseNumber: String? = nil
    @OptionalMember package var searchCaseNumber: String? = nil
    /// Code of the list `measure_of_restraint`.
    @OptionalMember package var restraint: String? = nil
    /// Court that sanctioned the restraint.
    @OptionalMember package var restraintCourt: String? = nil
    /// Day of the sanction.
    @OptionalMember package var restraintDate: String? = nil
    @OptionalMember package var hasEscaped: Bool = false
    /// Day of the escape.
    @OptionalMember package var escapedOn: String? = nil
    /// Offences of the case, as codes of the list `article`.
    @OptionalMember package var articles: [String] = []
    /// Body to call: the initiator, or else the body in charge of the case, or else the sender of the card.
    @OptionalMember package var initiator: String? = nil
    /// Telephone of the initiator.
    @OptionalMember package var phone: String? = nil
    @OptionalMember package var name: String? = nil
    @OptionalMember package var birth: String? = nil
    @OptionalMember package var iin: String? = nil
    /// True if another card contradicts the state of the search.
    @OptionalMember package var isConflict: Bool = false
    /// Acts that block the person's data. Cases, offences, restraint, name, birth date and IIN are then left out.
    @OptionalMember package var disputedBy: [RestrictionAnswer] = []

    package init(since: String) { self.since = since }
}

/// The answer to "is this person wanted?". Commands, pages and `/v1` all begin with it.
package struct WantedAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Wanted", Self.self)

    /// The most urgent state comes first.
    package enum State: String, CaseIterable, MemberValue {
        case wanted
        /// A remark or a card stands against the search.
        case askFirst = "ask_first"
        /// The search can be about somebody else.
        case perhaps
        /// No open search is shown, but the answer has gaps, needs a name, or a conflict can hide a search.
        case unknown
        case noOpenSearch = "no_open_search"

        /// Order of the results for a list of persons, with nil for a line that was not checked. The first result
        /// clears nobody unless the whole list is clear.
        package static let listOrder: [State?] = [.wanted, .askFirst, .perhaps, nil, .unknown, .noOpenSearch]

        var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
    }

    /// Reason why an answer can lack a search.
    package enum Gap: String, CaseIterable, MemberValue {
        /// The personal data of some records cannot be read.
        case unreadable
        /// The centre derives the search registers again.
        case deriving
        /// Too many persons fit to compare all of them.
        case notCompared = "not_compared"
        /// More persons fit than the answer has. Clients must read it, because a centre can lag an upgrade.
        case cut
        /// The answer is about one person of a list, and another person of the list has an open search.
        case otherPerson = "other_person"
    }

    /// Open search of a person who was found, or of one who is perhaps the same.
    package struct Search: PlainAnswer {
        package var state: State
        /// Person who has the entry.
        package var subject: String
        package var entry: SubjectAnswer.Account
        /// True if the question fits only values that a correction has removed from the notice.
        @OptionalMember package var isByRemovedValue: Bool = false
        /// True if the question fits only values that a correction has replaced.
        @OptionalMember package var isByFormerValue: Bool = false
        /// Line of this search; only if the request names a language.
        @OptionalMember package var text: String? = nil
    }

    package var state: State
    /// The first line, in English unless the request names a language.
    @OptionalMember package var text: String? = nil
    /// True if any of `searches`, also a possible match, says that the person is armed.
    @OptionalMember package var isArmed: Bool = false
    /// Open searches, the most urgent first.
    package var searches: [Search]
    /// Number of persons with an open search who fit and are not in the answer. There can be more.
    @OptionalMember package var leftOut: UInt64 = 0
    @OptionalMember package var gaps: [Gap] = []
    /// Number of listed persons with an open search who do not fit the question.
    @OptionalMember package var wantedNamesakes: UInt64 = 0
    /// Number of territories that the centre has not heard from in the last hour.
    @OptionalMember package var silentTerritories: UInt64 = 0
    /// Territories with refused or lost entries. They are no `Gap`, because released clients reject an unknown one.
    @OptionalMember package var refusedTerritories: [String] = []
    /// Offices that are being closed. Their last cards can still arrive.
    @OptionalMember package var closingTerritories: [String] = []
    /// Records with conflicting values, except those that the first search names.
    @OptionalMember package var conflicts: [ConflictMark] = []
    /// Senders whose legacy registers are still being loaded.
    @OptionalMember package var openLoads: [String] = []
    /// True if a notice without an IIN can be about the holder of the IIN, whose name the centre does not know.
    @OptionalMember package var needsName: Bool = false
}

extension WantedAnswer {
    /// Creates the verdict that follows from these searches, and from what the check could not see.
    ///
    /// - Parameter searches: the likeliest first.
    package init(
        searches: [Search], leftOut: UInt64 = 0, gaps: [Gap] = [], conflicts: [ConflictMark] = [],
        openLoads: [String] = [], freshness: [FreshnessAnswer] = [], needsName: Bool = false
    ) {
        var numbers: Set<String> = []
        let searches = searches.sorted { $0.urgency < $1.urgency }.filter { numbers.insert($0.entry.number).inserted }
        let refused = freshness.filter(\.refused).map(\.territory)
        let closing = freshness.filter(\.closing).map(\.territory)
        let lacksLogs = !refused.isEmpty || !closing.isEmpty
        let canHideSearch = !gaps.isEmpty || needsName || lacksLogs || conflicts.contains(where: \.affectsWanted)
        self.init(
            state: searches.first?.state ?? (leftOut > 0 ? .perhaps : canHideSearch ? .unknown : .noOpenSearch),
            searches: searches)
        isArmed = searches.contains(where: \.isArmed)
        (self.leftOut, self.gaps, self.openLoads, self.needsName) = (leftOut, gaps, openLoads, needsName)
        self.conflicts = conflicts.filter { searches.first?.entry.conflicts.contains($0) != true }
        (refusedTerritories, closingTerritories) = (refused, closing)
        silentTerritories = UInt64(freshness.count { $0.isSilent && !$0.refused })
    }

    /// Creates the view for a reader who has picked one of the found persons.
    ///
    /// - Parameter chosen: nil for the centre's verdict on the whole question.
    package init(_ answer: PersonFindAnswer, about chosen: SubjectAnswer?) {
        // A response without a verdict clears nobody.
        let whole = answer.wanted ?? WantedAnswer(searches: [], gaps: [.notCompared])
        guard let chosen else {
            self = whole
            return
        }
        let removed = Set(whole.searches.filter(\.isByRemovedValue).map(\.entry.number))
        let own = chosen.accounts.filter(\.isOpenSearch).map { entry in
            Search(
                entry, of: chosen.subject, isMeant: true, isLinkedByAct: !chosen.bonds.isEmpty,
                isByRemovedValue: removed.contains(entry.number))
        }
        let possible = chosen.perhaps.flatMap { other in
            other.accounts.filter(\.isOpenSearch).map { Search($0, of: other.subject, isMeant: false) }
        }
        var gaps = whole.gaps
        if chosen.isPartlyCompared, !gaps.contains(.notCompared) { gaps.append(.notCompared) }
        if own.isEmpty, possible.isEmpty, !whole.searches.isEmpty || whole.leftOut > 0 { gaps.append(.otherPerson) }
        self.init(
            searches: own + possible, leftOut: chosen.searchesLeftOut, gaps: gaps,
            conflicts: Set(answer.conflicts + whole.conflicts).sorted { $0.record < $1.record },
            openLoads: answer.openLoads, freshness: answer.freshness, needsName: whole.needsName)
    }

    /// Creates the mark of a listed person. No search in it is more certain than in the verdict on the question.
    package init(_ answer: PersonFindAnswer, marking listed: SubjectAnswer) {
        let decided = answer.wanted?.searches ?? []
        self.init(
            searches: WantedAnswer(answer, about: listed).searches.map { search in
                var search = search
                let limit = decided.first { $0.entry.number == search.entry.number }?.state ?? .perhaps
                if limit.rank > search.state.rank { search.state = limit }
                return search
            })
    }

    /// True if the centre has and can read all data that it should have compared.
    package var isComplete: Bool {
        gaps.isEmpty && refusedTerritories.isEmpty && closingTerritories.isEmpty && !needsName
    }

    /// Creates the first line of one entry; nil if the entry is no open search.
    package init?(_ account: AccountAnswer) {
        guard account.isOpenSearch else { return nil }
        var entry = SubjectAnswer.Account(
            type: account.type, number: account.number, state: account.state, remarks: account.remarks)
        (entry.search, entry.tie, entry.grounds) = (account.search, account.tie, account.grounds)
        self.init(searches: [Search(entry, of: "", isMeant: true, isLinkedByAct: true)])
    }
}

extension WantedAnswer.Search {
    /// Decides how certain it is that an open search is about the person of a question.
    ///
    /// - Parameters:
    ///   - isMeant: false if `subject` only resembles the person of the question.
    ///   - isLinkedByAct: true if an official has linked cards of `subject`.
    package init(
        _ entry: SubjectAnswer.Account, of subject: String, isMeant: Bool, isLinkedByAct: Bool = false,
        isByRemovedValue: Bool = false, isByFormerValue: Bool = false
    ) {
        // Names and birth date join a card to a person. Another region of birth can still show a namesake, unless
        // an official has decided. One person can have two identity documents.
        let isContradicted = entry.tie.map { tie in
            !tie.isByNumberOrPaper && tie.byOtherCards && !isLinkedByAct && tie.facts.differs.contains { $0 != "paper" }
        }
        let isDoubted = entry.isDoubted || isByRemovedValue
        self.init(
            state: !isMeant || isContradicted == true ? .perhaps : isDoubted ? .askFirst : .wanted, subject: subject,
            entry: entry)
        (self.isByRemovedValue, self.isByFormerValue) = (isByRemovedValue, isByFormerValue)
    }

    package var isArmed: Bool { entry.search?.isArmed == true }

    /// Sorts by state, then by measure, then by fit. A notice without a measure can mean a detention.
    fileprivate var urgency: (Int, Int, Int) {
        let fit = entry.tie.map { 2 * ($0.facts.same.count - $0.facts.differs.count) + $0.facts.similar.count }
        let isUnstated = entry.search.map { $0.measure == nil && !$0.isMissing } == true
        return (state.rank, entry.search?.measure == WantedMeasure.detain ? 0 : isUnstated ? 1 : 2, -(fit ?? 0))
    }
}

extension PersonFindAnswer {
    /// Returns the answer with its verdict. Holders of the asked number come first, then persons with an open search.
    /// Entries keep their released order.
    package func answering(_ verdict: WantedAnswer) -> PersonFindAnswer {
        var (answer, wanted) = (self, verdict)
        let listed = subjects.flatMap { [($0.subject, $0.accounts)] + $0.perhaps.map { ($0.subject, $0.accounts) } }
        let searched = Set(listed.filter { $0.1.contains(where: \.isOpenSearch) }.map(\.0))
        wanted.wantedNamesakes = UInt64(searched.subtracting(verdict.searches.map(\.subject)).count)
        func place(_ subjects: [String]) -> Int {
            verdict.searches.firstIndex { subjects.contains($0.subject) } ?? .max
        }
        answer.subjects.sort { one, other in
            let places = [one, other].map { person -> (Int, Int, Int) in
                let isHolder = person.foundBy?.same.contains("number") == true
                return (isHolder ? 0 : 1, place([person.subject]), place(person.perhaps.map(\.subject)))
            }
            return places[0] < places[1]
        }
        for index in answer.subjects.indices {
            answer.subjects[index].perhaps.sort { place([$0.subject]) < place([$1.subject]) }
        }
        answer.wanted = wanted
        return answer
    }
}

extension SubjectAnswer.Account {
    /// True for an open entry of any account of wanted or missing persons.
    package var isOpenSearch: Bool { state == "WANTED" }

    fileprivate var isDoubted: Bool {
        let isDescriptive = !conflicts.isEmpty && !conflicts.contains(where: \.affectsWanted)
        func isHarmless(_ code: String) -> Bool {
            guard code != ConflictMark.code else { return isDescriptive }
            let own = grounds.filter { $0.code == code }
            return !own.isEmpty && own.allSatisfy { $0.hold?.affectsWanted == false }
        }
        return !remarks.allSatisfy(isHarmless) || search?.isConflict == true
    }
}

extension AccountAnswer {
    package var isOpenSearch: Bool { state == "WANTED" }
}

extension FreshnessAnswer {
    /// True if the centre has not heard from the territory in the last hour.
    package var isSilent: Bool { (ageSeconds ?? .max) > 3600 }
}
