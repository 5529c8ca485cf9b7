/// `POST /v1/personal/plan`: where the data of a person are.
package struct PersonalPlanRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("PersonalPlanRequest", Self.self)

    @OptionalMember package var iin: String?
    @OptionalMember package var bin: String?
    /// Subject of the person, needed if several have this number, or if the person has none.
    @OptionalMember package var subject: UInt64?
    /// Number of a matter, to see whose data it restricts.
    @OptionalMember package var matter: UInt64?
    /// Numbers of records, if the person has no number.
    @OptionalMember package var records: [String]
    /// True to search the texts of all other records, too. One answer has a part of them.
    @OptionalMember package var searchesAll: Bool
    /// True to list the records that hold free text in clear, instead of the data of a person. One answer has a part.
    @OptionalMember package var listsClearTexts: Bool = false
    /// Place from which such a search continues: `next` of the answer before.
    @OptionalMember package var after: String?
    package var basis: String
    package var purpose: String

    private enum CodingKeys: String, CodingKey {
        case iin, bin, subject, matter, records, searchesAll = "search_all", listsClearTexts = "clear_texts"
        case after, basis, purpose
    }

    package init(
        iin: String? = nil, bin: String? = nil, subject: UInt64? = nil, matter: UInt64? = nil, records: [String] = [],
        searchesAll: Bool = false, after: String? = nil, basis: String, purpose: String
    ) {
        self.subject = subject
        self.matter = matter
        self.searchesAll = searchesAll
        self.after = after
        self.iin = iin
        self.bin = bin
        self.records = records
        self.basis = basis
        self.purpose = purpose
    }
}

/// Block or destruction that hides personal data of a record. A destruction has matter 0, and neither act nor date:
/// the claim of a person names these, and must not lead to the record.
package struct RestrictionAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Restriction", Self.self)

    /// Number of the matter.
    package var matter: UInt64
    /// `blocked` or `destroyed`.
    package var state: String
    /// Number and date of the act.
    package var act: String
    package var date: String

    package init(matter: UInt64, state: String, act: String, date: String) {
        self.matter = matter
        self.state = state
        self.act = act
        self.date = date
    }
}

package struct PersonalPlanAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("PersonalPlan", Self.self)

    package struct Record: PlainAnswer {
        package var number: String
        /// Empty if the caller must not see what a blocked person has to do with.
        package var kind: String
        package var territory: String
        /// True if the card also describes others. Its free text is closed with the person's data.
        package var namesOthers: Bool
        /// True if the card does not describe the person, and only its free text names the person.
        @DefaultedMember package var isTextOnly: Bool
        /// True for a claim or a consent of the person. It stays readable unless a block names its number.
        @DefaultedMember package var isClaim: Bool
        package var restrictions: [RestrictionAnswer]
        /// Free texts in which names or numbers of persons were found.
        package var texts: [PersonalTextAnswer]
        /// Fields whose free text is stored in clear. An act hides it in answers, but it stays in the
        /// files of the nodes.
        @OptionalMember package var clearTexts: [String] = []

        package init(
            number: String, kind: String, territory: String, namesOthers: Bool, isTextOnly: Bool = false,
            isClaim: Bool = false, restrictions: [RestrictionAnswer], texts: [PersonalTextAnswer] = []
        ) {
            self.number = number
            self.kind = kind
            self.territory = territory
            self.namesOthers = namesOthers
            self.isTextOnly = isTextOnly
            self.isClaim = isClaim
            self.restrictions = restrictions
            self.texts = texts
        }

        /// True if others can have a right to what a text says.
        package var hasOthersInText: Bool {
            isTextOnly || texts.contains { $0.isOfOthers || $0.names(PersonalTextAnswer.other) }
        }
    }

    /// Person or organisation whom the records describe. While the data are blocked, only officers who decide about
    /// them see it.
    package struct Person: PlainAnswer {
        /// Number that `subject` takes in a request.
        package var subject: String
        package var names: [String]
        /// IIN or BIN.
        package var number: String?
        package var birth: String?
        package var records: [String]
        /// Entries in special accounts that have not ended.
        package var accounts: [SubjectAnswer.Account]
        /// Subjects that are perhaps the same person. An act does not reach them.
        @OptionalMember package var perhaps: [String] = []
        /// Cards about somebody else that state this person's number or paper. An act does not reach them.
        @OptionalMember package var misused: [String] = []

        package init(
            subject: String, names: [String], number: String?, birth: String?, records: [String],
            accounts: [SubjectAnswer.Account]
        ) {
            self.subject = subject
            self.names = names
            self.number = number
            self.birth = birth
            self.records = records
            self.accounts = accounts
        }

        /// Numbers of the open searches for the person.
        package var searches: [String] { accounts.filter { $0.state == "WANTED" }.map(\.number) }
    }

    /// Persons whom the request can mean. An act concerns one of them.
    @OptionalMember package var persons: [Person] = []
    /// True if `misused` can lack cards, because only the newest ones about others were compared.
    @DefaultedMember package var areMisusedCut = false
    /// Number of records that the centre cannot read in full. They can be about the person, too. Absent if there are
    /// none.
    @OptionalMember package var unreadRecords: UInt64? = nil
    package var records: [Record]
    /// Acts that block the person, if the caller does not decide about blocks. `records` then lacks those that the
    /// request has not named.
    @OptionalMember package var blocks: [RestrictionAnswer] = []
    /// True if only the texts of the first records were read. A query that names the others reads theirs.
    @DefaultedMember package var areTextsCut: Bool
    /// Number of records whose texts a search of all texts has examined for this answer.
    @DefaultedMember package var searched: UInt64
    /// Place from which the search continues; nil at its end.
    package var next: String?

    package init(records: [Record], areTextsCut: Bool = false, searched: UInt64 = 0, next: String? = nil) {
        self.records = records
        self.areTextsCut = areTextsCut
        self.searched = searched
        self.next = next
    }

    /// Adds the next part of a search of all texts.
    package mutating func add(_ part: PersonalPlanAnswer) {
        persons += part.persons
        areMisusedCut = areMisusedCut || part.areMisusedCut
        unreadRecords = part.unreadRecords ?? unreadRecords
        records += part.records
        blocks += part.blocks.filter { !blocks.contains($0) }
        areTextsCut = areTextsCut || part.areTextsCut
        searched += part.searched
        next = part.next
    }
}

/// `POST /v1/personal` and `POST /v1/personal/holds`.
package struct PersonalChangeRequest: PlainRequest, DescribedValue {
    package static let schema = Schema("PersonalChangeRequest", Self.self)

    /// `block`, `unblock`, `destroy`, `correct`; for holds `hold` or `release`.
    package var verb: String
    /// Number of the matter that the act continues.
    @OptionalMember package var matter: UInt64?
    /// The person or the records, for a block or a hold.
    @OptionalMember package var iin: String?
    @OptionalMember package var bin: String?
    /// Subject of the person, needed if several have this number, or if the person has none.
    @OptionalMember package var subject: UInt64?
    @OptionalMember package var records: [String]
    /// Code of the legal ground, such as `94-V/25/2/8`.
    @OptionalMember package var ground: String?
    /// Last day of a hold.
    @OptionalMember package var until: String?
    /// Numbers of records whose free text stays after a block, without the person's names and numbers.
    @OptionalMember package var keptTexts: [String]
    /// Change of one record, for the verb `correct`. The values before it are blocked, to be destroyed.
    @OptionalMember package var correction: CorrectionRequest?
    /// True to destroy the data of all persons in `records`, because the storage term of these records has ended.
    @OptionalMember package var isExpired: Bool
    @OptionalMember package var isDryRun: Bool
    package var act: ActFields

    private enum CodingKeys: String, CodingKey {
        case verb, matter, iin, bin, subject, records, ground, until, keptTexts = "keep_texts", correction, isExpired,
            isDryRun, act
    }

    package init(
        verb: String, matter: UInt64? = nil, iin: String? = nil, bin: String? = nil, subject: UInt64? = nil,
        records: [String] = [], ground: String? = nil, until: String? = nil, keptTexts: [String] = [],
        correction: CorrectionRequest? = nil, isExpired: Bool = false, isDryRun: Bool = false, act: ActFields
    ) {
        self.subject = subject
        self.isExpired = isExpired
        self.keptTexts = keptTexts
        self.correction = correction
        self.verb = verb
        self.matter = matter
        self.iin = iin
        self.bin = bin
        self.records = records
        self.ground = ground
        self.until = until
        self.isDryRun = isDryRun
        self.act = act
    }
}

/// Block or hold of personal data, and how far each holder has carried out a block or a destruction.
package struct PersonalMatterAnswer: PlainAnswer, DescribedValue, RepeatableAnswer {
    package static let schema = Schema("PersonalMatter", Self.self)

    /// Node of the centre, or territory, that held the data.
    package struct Holder: PlainAnswer {
        package var name: String
        /// `done`, `waiting`, `offline`; or `closed` for a closed body, whose node can no longer do it.
        package var state: String

        package init(name: String, state: String) {
            self.name = name
            self.state = state
        }
    }

    /// Node with a backup of keys that opens the destroyed data.
    package struct KeyBackup: PlainAnswer {
        package var node: String
        /// Time of the node's oldest backup of keys; nil if its program does not tell.
        package var madeAt: String?

        package init(node: String, madeAt: String?) {
            self.node = node
            self.madeAt = madeAt
        }
    }

    package var matter: UInt64
    /// `blocked`, `unblocked`, `destroyed`, `held` or `released`.
    package var state: String
    package var ground: String
    /// Last act of the matter, with the day of the decision.
    package var act: String
    package var date: String
    package var until: String?
    /// Last day to decide about blocked data: the next working day (Law 94-V Art. 25(2)(8)). Nil in other states.
    package var due: String?
    /// Records of the matter, without those whose data any matter has destroyed.
    package var records: [String]
    /// Number of records that `records` lacks, because data are blocked and the caller does not decide about blocks.
    @OptionalMember package var recordsLeftOut: UInt64 = 0
    /// Number of records that `records` lacks, because their data are destroyed.
    @OptionalMember package var destroyedRecords: UInt64 = 0
    /// Number of persons and organisations whose data the matter restricts. Lists omit this and the next two members.
    @OptionalMember package var persons: UInt64? = nil
    /// Card kinds with the number of their records, such as `CR-2: 1`.
    @OptionalMember package var kinds: [String]? = nil
    /// Open account entries of these persons by type and state, such as `3 WANTED: 1`.
    @OptionalMember package var accounts: [String]? = nil
    /// Matter whose person these cards are about. They arrived after its act, and are blocked until a decision. Absent
    /// if one of the two matters is destroyed.
    @OptionalMember package var follows: UInt64? = nil
    /// Matters with such later cards of this one.
    @OptionalMember package var later: [UInt64] = []
    /// True if the centre cannot recognise the persons on new cards, because the destruction kept no keyed hashes.
    @OptionalMember package var areNewCardsUnknown: Bool = false
    /// True if earlier looks can still name the persons, because a destruction reaches only a limited number.
    @OptionalMember package var areLooksLeft: Bool = false
    /// True while the centre keeps keyed hashes of the destroyed persons, to recognise cards from before the act.
    @OptionalMember package var areFingerprintsKept: Bool = false
    /// Nodes that can still deliver such cards.
    @OptionalMember package var awaitedNodes: [String] = []
    /// Nodes in use with a backup of keys from before the destruction.
    @OptionalMember package var oldKeyBackups: [KeyBackup] = []
    @OptionalMember package var isRepeat: Bool = false
    /// Nodes of the centre, then territories. For blocked data only territories; empty in other states.
    package var holders: [Holder]
    /// True if every node of the centre has deleted the keys, and if every territory has, too.
    package var isDestroyedAtCentre: Bool
    package var isDestroyedEverywhere: Bool

    package init(
        matter: UInt64, state: String, ground: String, act: String, date: String, until: String?,
        due: String? = nil, records: [String], holders: [Holder] = [], isDestroyedAtCentre: Bool = false,
        isDestroyedEverywhere: Bool = false
    ) {
        self.matter = matter
        self.state = state
        self.ground = ground
        self.act = act
        self.date = date
        self.until = until
        self.due = due
        self.records = records
        self.holders = holders
        self.isDestroyedAtCentre = isDestroyedAtCentre
        self.isDestroyedEverywhere = isDestroyedEverywhere
    }
}
