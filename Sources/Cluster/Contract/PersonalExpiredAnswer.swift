/// `GET /v1/personal/expired`: records whose storage term has ended. It names no person.
package struct PersonalExpiredAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("PersonalExpired", Self.self)

    package struct Record: PlainAnswer {
        package var number: String
        package var kind: String
        /// Last day of the storage term.
        package var expired: String
        /// `ready`; or the reason why the data stay: `blocked`, `held`, `claim` (a person disputes them), `search`
        /// (a search is open), `case` (another record of the same case stays), `large-case` (one act cannot destroy all
        /// records of the case).
        package var state: String
        /// Number of the block or the hold.
        package var matter: UInt64?
        /// Other record of the same case that must stay, or the open claim.
        package var other: String?
        /// Other records of the same cases. They are destroyed together with this one, or not at all.
        package var together: [String]

        package static let ready = "ready"

        package init(
            number: String, kind: String, expired: String, state: String, matter: UInt64? = nil, other: String? = nil,
            together: [String] = []
        ) {
            self.number = number
            self.kind = kind
            self.expired = expired
            self.state = state
            self.matter = matter
            self.other = other
            self.together = together
        }
    }

    package var records: [Record]
    /// Number of storage terms in force. Without any, nothing expires.
    package var terms: UInt64
    /// Place of the next page; nil on the last one.
    package var next: String?

    package init(records: [Record], terms: UInt64, next: String?) {
        self.records = records
        self.terms = terms
        self.next = next
    }
}

/// Expired records that one act can destroy. Records of one case are chosen together.
package struct ExpiredBatch {
    package private(set) var records: [String] = []
    /// True if ready records did not fit.
    package private(set) var isFull = false

    package init() {}

    package mutating func add(_ page: [PersonalExpiredAnswer.Record]) {
        for record in page where record.state == PersonalExpiredAnswer.Record.ready {
            let new = ([record.number] + record.together).filter { !records.contains($0) }
            if records.count + new.count <= Limits.expiredRecords { records += new } else { isFull = true }
        }
    }
}
