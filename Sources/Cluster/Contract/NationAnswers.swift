/// Last entry of one territory that an answer takes into account.
package struct FreshnessAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Freshness", Self.self)

    package var territory: String
    /// Number of entries of the territory's current author that the centre holds.
    package var frontier: UInt64
    /// Seconds since the last message of the territory; null before the first one, and while `refused`.
    package var ageSeconds: UInt64?
    /// True if the centre lacks entries of the territory: it refuses them, or they were lost and have not come back.
    @OptionalMember package var refused: Bool = false
    /// True if the office is being closed, and its last cards can still arrive.
    @OptionalMember package var closing: Bool = false

    package init(
        territory: String, frontier: UInt64, ageSeconds: UInt64?, refused: Bool = false, closing: Bool = false
    ) {
        self.closing = closing
        self.territory = territory
        self.frontier = frontier
        self.ageSeconds = ageSeconds
        self.refused = refused
    }

    /// Avoids the cost of `Codable`, because each wanted check encodes all territories.
    package var json: JSONValue {
        var members: [JSONValue.Member] = [
            .init("territory", .string(territory)), .init("frontier", .count(frontier)),
            .init("age_seconds", ageSeconds.map { .count($0) } ?? .null),
        ]
        if refused { members.append(.init("refused", .bool(true))) }
        if closing { members.append(.init("closing", .bool(true))) }
        return .object(members)
    }
}

/// `POST /v1/persons/find`.
package struct PersonFindAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("PersonFindAnswer", Self.self)

    /// The centre's verdict. Clients decide nothing themselves.
    @OptionalMember package var wanted: WantedAnswer? = nil
    package var freshness: [FreshnessAnswer]
    /// Persons with an open search come first.
    package var subjects: [SubjectAnswer]
    /// True if more subjects match than the answer has.
    @OptionalMember package var isCut: Bool
    /// Number of persons who fit as well as the last one shown, as far as the centre has compared them.
    @OptionalMember package var leftOut: UInt64
    /// Percentage of entries whose accounts follow the rules in force; nil if all do.
    @OptionalMember package var derivedPercent: UInt64?
    /// True if the search registers already follow the rules in force, while other registers are still derived.
    @OptionalMember package var areSearchesDerived: Bool = false
    /// Number of persons with an open search among those who are left out.
    @OptionalMember package var searchesLeftOut: UInt64 = 0
    /// True if too many persons fit to compare all of them.
    @OptionalMember package var isPartlyCompared: Bool = false
    /// Number of records whose personal data the centre cannot read; nil if there are none.
    @OptionalMember package var unreadRecords: UInt64? = nil
    /// Records with conflicting values that are about a found person, or that match the query by one of these values.
    @OptionalMember package var conflicts: [ConflictMark] = []
    /// Senders whose legacy registers are still being loaded. Their remaining cards can be about the person.
    @OptionalMember package var openLoads: [String] = []

    private enum CodingKeys: String, CodingKey {
        case wanted, freshness, subjects, isCut = "is_cut", leftOut = "left_out", derivedPercent, searchesLeftOut
        case isPartlyCompared, unreadRecords, conflicts, openLoads, areSearchesDerived = "searches_derived"
    }

    package init(
        freshness: [FreshnessAnswer], subjects: [SubjectAnswer], isCut: Bool = false, leftOut: UInt64 = 0,
        derivedPercent: UInt64? = nil
    ) {
        self.leftOut = leftOut
        self.derivedPercent = derivedPercent
        self.freshness = freshness
        self.subjects = subjects
        self.isCut = isCut
    }
}

package struct SubjectAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Subject", Self.self)

    package struct Record: PlainAnswer {
        /// The confirmed number if it is known, otherwise the provisional one.
        package var number: String
        package var kind: String
        package var territory: String
        /// Acts that hide personal data of the record.
        @OptionalMember package var restrictions: [RestrictionAnswer]

        package init(number: String, kind: String, territory: String, restrictions: [RestrictionAnswer] = []) {
            self.number = number
            self.kind = kind
            self.territory = territory
            self.restrictions = restrictions
        }
    }

    package struct Account: PlainAnswer {
        package var type: String
        package var number: String
        package var state: String
        /// Last day of an entry that ends by itself, such as a ban.
        @OptionalMember package var until: String?
        /// Day on which the entry ended.
        @OptionalMember package var ended: String? = nil
        /// Codes of rules that say what stands against an open entry, such as a search whose reason is gone.
        @OptionalMember package var remarks: [String]
        /// The same remarks, each with the fact and the day on which it rests.
        @OptionalMember package var grounds: [RemarkAnswer] = []
        /// Present effect of a conviction or a penalty. `state` is only the last fact that a card reports.
        @OptionalMember package var standing: StandingAnswer? = nil
        /// Substance of the entry.
        @OptionalMember package var substance: SubstanceAnswer? = nil
        /// Facts by which the cards of an open entry belong to the person of the question.
        @OptionalMember package var tie: CardTie? = nil
        /// The card of an open search.
        @OptionalMember package var search: SearchAnswer? = nil

        package init(type: String, number: String, state: String, until: String? = nil, remarks: [String] = []) {
            self.type = type
            self.number = number
            self.state = state
            self.until = until
            self.remarks = remarks
        }
    }

    /// Another person who is perhaps the same. Only an official can decide it.
    package struct Perhaps: PlainAnswer {
        package var subject: String
        /// Facts that both persons' cards state alike, such as `surname` and `birth`.
        package var same: [String]
        /// Names with a wrong letter or in exchanged places.
        @OptionalMember package var similar: [String]
        /// Facts that speak against one person.
        package var differs: [String]
        package var accounts: [Account]

        package init(subject: String, facts: ComparedFacts, accounts: [Account]) {
            self.subject = subject
            (same, differs) = (facts.same, facts.differs)
            similar = facts.similar
            self.accounts = accounts
        }

        package var facts: ComparedFacts { ComparedFacts(same: same, similar: similar, differs: differs) }
    }

    /// Number that `person link` takes. It says nothing about the person.
    package var subject: String
    /// Subjects that an act has linked with it.
    package var linked: [String]
    package var iin: String?
    package var bin: String?
    /// Names of the subject, the current one first.
    package var names: [String]
    /// True if the subject was found only by another spelling of the name, such as Юсуп for Жүсіп, or if the search had
    /// a birth date and no record states one.
    @DefaultedMember package var isOtherSpelling: Bool
    package var birth: String?
    package var records: [Record]
    package var accounts: [Account]
    /// Pairs of these subjects that acts have linked. Only these links can be undone.
    @OptionalMember package var bonds: [SubjectPair]
    /// Facts by which the query has found the subject; nil if none were compared.
    @OptionalMember package var foundBy: ComparedFacts?
    /// Other persons who are perhaps the same, those with open account entries first.
    @OptionalMember package var perhaps: [Perhaps]
    /// True if too many others have the same name and birth date to compare all of them, or to show all with open
    /// account entries.
    @OptionalMember package var hasTooManyNamesakes: Bool
    /// Number of persons with an open search who are perhaps the same, and whom `perhaps` cannot hold.
    @OptionalMember package var searchesLeftOut: UInt64 = 0
    /// True if the question identifies the person: by a number or a paper, or by name and birth date.
    @OptionalMember package var isCertain: Bool = false
    /// True if the person shares only a part of the question, and contradicts the rest.
    @OptionalMember package var isSomebodyElse: Bool = false
    /// True if the person fits the question only with a mistake. Searches in `perhaps` then count only for a reader who
    /// picks this person.
    @OptionalMember package var isApproximate: Bool = false
    /// True if too many others are like this person to compare all of them.
    @OptionalMember package var isPartlyCompared: Bool = false
    /// Acts that block the person. The answer then leaves out names, records, and all entries but open searches.
    @OptionalMember package var blocks: [RestrictionAnswer] = []

    private enum CodingKeys: String, CodingKey {
        case subject, linked, iin, bin, names, isOtherSpelling = "is_other_spelling", birth, records, accounts, bonds
        case foundBy = "found_by", perhaps, hasTooManyNamesakes = "has_too_many_namesakes", searchesLeftOut
        case isCertain, isSomebodyElse, isApproximate, isPartlyCompared, blocks
    }

    package init(
        subject: String, linked: [String] = [], bonds: [SubjectPair] = [], iin: String?, bin: String?, names: [String],
        isOtherSpelling: Bool = false, birth: String?, records: [Record], accounts: [Account],
        foundBy: ComparedFacts? = nil, perhaps: [Perhaps] = []
    ) {
        self.foundBy = foundBy
        self.perhaps = perhaps
        hasTooManyNamesakes = false
        self.isOtherSpelling = isOtherSpelling
        self.subject = subject
        self.linked = linked
        self.bonds = bonds
        self.iin = iin
        self.bin = bin
        self.names = names
        self.birth = birth
        self.records = records
        self.accounts = accounts
    }

    /// Creates an answer that tells only which acts block the person.
    package init(subject: String, blockedBy acts: [RestrictionAnswer]) {
        self.init(subject: subject, iin: nil, bin: nil, names: [], birth: nil, records: [], accounts: [])
        blocks = acts
    }
}

/// Facts about persons that were compared: `number`, `paper`, `surname`, `name`, `patronymic`, `birth`, `sex`,
/// `citizenship`, `birth_country`, `birth_region`, `birth_place`, `birth_year`, `initials`, `fingerprints`, `death` and
/// `own_words`. Facts that one side does not state are missing.
package struct ComparedFacts: PlainAnswer, DescribedValue {
    package static let schema = Schema("ComparedFacts", Self.self)

    package var same: [String]
    /// Names in another spelling, with a wrong letter, or in another place of the name.
    package var similar: [String]
    package var differs: [String]

    package init(same: [String], similar: [String] = [], differs: [String] = []) {
        self.same = same
        self.similar = similar
        self.differs = differs
    }
}

/// Element of `GET /v1/accounts`. `GET /v1/accounts/{type}/{number}` returns it with its history.
package struct AccountAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Account", Self.self)

    package struct Change: PlainAnswer {
        package var state: String
        /// First day of the state (UTC+5).
        package var day: String
        /// Number of the document that justifies the state.
        package var basis: String

        package init(state: String, day: String, basis: String) {
            self.state = state
            self.day = day
            self.basis = basis
        }
    }

    package var type: String
    package var number: String
    package var state: String
    /// Name and IIN or BIN as the cards of this entry state them; empty if the account has no subject.
    package var subject: String
    /// Numbers of the documents that justify the entry.
    package var basis: [String]
    /// Changes of the state, oldest first.
    package var history: [Change]
    /// True if a card contradicts the state, so that an official must compare the documents.
    @DefaultedMember package var isConflict: Bool
    /// Percentage of entries whose accounts follow the rules in force; nil if all do.
    @OptionalMember package var derivedPercent: UInt64?
    /// State before the last change of the rules, in a list of the entries that it has changed. Empty if there was no
    /// entry. `state` is empty if there is none any more.
    @OptionalMember package var formerState: String?
    /// Number of a person to whom that change has moved cards. Such an element has no entry, and an empty `number`.
    @OptionalMember package var person: String? = nil
    /// Number of the person to whom these cards belonged before.
    @OptionalMember package var formerPerson: String? = nil
    /// Last day of an entry that ends by itself, such as a ban.
    @OptionalMember package var until: String?
    /// Day on which the entry ended.
    @OptionalMember package var ended: String? = nil
    /// Codes of rules that say what stands against an open entry, such as a search whose reason is gone.
    @OptionalMember package var remarks: [String]
    /// The same remarks, each with the fact and the day on which it rests.
    @OptionalMember package var grounds: [RemarkAnswer] = []
    /// Present effect of a conviction or a penalty. `state` is only the last fact that a card reports.
    @OptionalMember package var standing: StandingAnswer? = nil
    /// Substance of the entry.
    @OptionalMember package var substance: SubstanceAnswer? = nil
    /// Acts that block the person of the entry. The answer then has nothing else but an open search.
    @OptionalMember package var blocks: [RestrictionAnswer]
    /// The card of a search.
    @OptionalMember package var search: SearchAnswer? = nil
    /// Facts that the entry's cards share with the person's other cards. Only in one entry whose cards have no number.
    @OptionalMember package var tie: CardTie? = nil
    /// Name and IIN of the person on those other cards.
    @OptionalMember package var tiedTo: String? = nil
    /// Territory of the card that opened the entry, and the first day of the entry. Only in a list with details.
    @OptionalMember package var territory: String? = nil
    @OptionalMember package var opened: String? = nil
    /// Number of records whose personal data the centre cannot read; nil if there are none.
    @OptionalMember package var unreadRecords: UInt64? = nil

    package init(
        type: String, number: String, state: String, subject: String, basis: [String], history: [Change] = [],
        isConflict: Bool = false, derivedPercent: UInt64? = nil
    ) {
        formerState = nil
        until = nil
        remarks = []
        blocks = []
        self.derivedPercent = derivedPercent
        self.type = type
        self.number = number
        self.state = state
        self.subject = subject
        self.basis = basis
        self.history = history
        self.isConflict = isConflict
    }

    package init(type: String = "", number: String = "", blockedBy acts: [RestrictionAnswer]) {
        self.init(type: type, number: number, state: "", subject: "", basis: [])
        blocks = acts
    }
}

/// `GET /v1/accounts/count`: number of open entries for each account type, in the catalogue's order: `{"1":n,"3":n,…}`.
///
/// `derived_percent` stands beside the types only if the caller asks for it, because clients can take every member for
/// a type.
package struct AccountCountAnswer: ContractValue {
    package struct Count: Hashable, Sendable {
        package var type: String
        package var count: UInt64

        package init(type: String, count: UInt64) {
            self.type = type
            self.count = count
        }
    }

    package var counts: [Count]
    /// Percentage of entries whose accounts follow the rules in force; nil if all do.
    package var derivedPercent: UInt64?

    package init(counts: [Count], derivedPercent: UInt64? = nil) {
        self.counts = counts
        self.derivedPercent = derivedPercent
    }

    private static let derivedPercent = "derived_percent"

    package init(json: JSONValue) throws(ContractError) {
        guard case .object(let members) = json else { throw ContractError("An object is expected.") }
        counts = []
        for member in members {
            guard case .integer(let count) = member.value, count >= 0 else {
                throw ContractError(field: member.name, "A whole number is expected.")
            }
            guard member.name != Self.derivedPercent else {
                derivedPercent = UInt64(count)
                continue
            }
            counts.append(Count(type: member.name, count: UInt64(count)))
        }
    }

    package var json: JSONValue {
        let percent = derivedPercent.map { [JSONValue.Member(Self.derivedPercent, .count($0))] } ?? []
        return .object(counts.map { .init($0.type, .count($0.count)) } + percent)
    }
}

extension AccountCountAnswer: DescribedValue {
    package static let schema = Schema("AccountCount", .table(.count))
}
