/// `GET /v1/desk`: the work that waits for the officer who asks, as counts. It names no record and no person.
package struct DeskAnswer: PlainAnswer, DescribedValue {
    package static let schema = Schema("Desk", Self.self)

    /// Kind of work, with the name that answers give it.
    package enum Work: String, Hashable, Sendable, CaseIterable {
        /// Requests of other officers that need this officer's consent.
        case approvals
        /// Proceedings in which the officer's role decides, and whose last day has passed.
        case lateProceedings = "late-proceedings"
        /// The same whose last day is today or the next working day.
        case dueProceedings = "due-proceedings"
        /// Cards of which something does not count until a correction or a confirmation.
        case heldCards = "held-cards"
        /// Undecided entries for which a certificate waits.
        case standings = "undecided-standings"
        /// Fields with several different values.
        case discrepancies
        /// Questions whether two persons are one.
        case persons
        /// Pairs of persons with an open search, also those who are only perhaps the same.
        case searchPairs = "search-pairs"
        /// Requests of wanted persons for a certificate in the last 30 days.
        case wantedApplicants = "wanted-applicants"
        /// Open searches whose limitation has passed.
        case passedLimitations = "passed-limitations"
        /// Persons whose cards were one person until a migration divided them.
        case dividedPersons = "divided-persons"
        /// Account entries whose state new rules have changed in the last month.
        case changedAccounts = "changed-accounts"
        /// Blocks of personal data about which an officer should have decided.
        case lateBlocks = "late-blocks"
        /// Open findings of the centre that need work.
        case findings
        /// Report forms whose due day has passed.
        case lateForms = "late-forms"
        /// Published reports whose figures differ from the present cards.
        case changedForms = "changed-forms"
        /// Years whose public holidays no edition has, although they begin soon or have begun.
        case missingHolidays = "missing-holidays"
        /// Code lists that end soon or have ended, such as the monthly calculation index.
        case endingLists = "ending-lists"
        /// Senders whose last certificate ends soon or has ended.
        case senderCertificates = "sender-certificates"
        /// Electronic collections for which a recipient waits.
        case collections = "waiting-collections"
        /// Territories whose node has no connection to the centre.
        case territories = "silent-territories"
        /// Nodes of the centre that cannot be reached or report a fault.
        case members = "failed-members"
        /// Warnings of the cluster check, such as a certificate that ends soon.
        case warnings

        /// Operation that an officer with this work may use.
        private var operation: Operation {
            switch self {
            case .approvals: .decideApproval
            case .lateProceedings, .dueProceedings: .listProceedings
            case .heldCards: .listHeld
            case .standings: .decideStanding
            case .discrepancies: .listDiscrepancies
            case .persons, .searchPairs, .dividedPersons: .decidePersons
            case .wantedApplicants: .listApplicants
            case .passedLimitations: .listLimitations
            case .changedAccounts: .listAccounts
            case .lateBlocks: .changePersonal
            case .findings: .correctRecord
            case .lateForms: .listDueReports
            case .changedForms: .placeReport
            case .missingHolidays, .endingLists: .enactEdition
            case .senderCertificates: .registerSender
            case .collections: .changeCollections
            case .territories, .members: .showStatus
            case .warnings: .checkCluster
            }
        }

        /// - Parameter role: nil for a system account, which can have all work.
        package func isWork(of role: OfficerRole?) -> Bool {
            role.map { AccessTable.grant(of: operation, for: $0) != nil } ?? true
        }
    }

    /// Waiting work of one kind. Work that the node cannot count has no line.
    package struct Line: PlainAnswer {
        /// Name of a `Work`.
        package var work: String
        /// Number of waiting cases, at most `most`.
        package var count: UInt64
        /// True if more cases wait than were counted, or if the node has examined only a part.
        package var isMore: Bool
        /// Day since which the oldest case waits, such as `2026-03-03`; null if it is not known.
        package var since: String?

        /// Largest number of cases that a node counts.
        package static let most = 1_000

        /// - Parameter count: number of cases. Above `most`, it only says that there are more.
        package init(_ work: Work, count: Int, since: String?, isPartial: Bool = false) {
            self.work = work.rawValue
            self.count = UInt64(min(count, Self.most))
            isMore = isPartial || count > Self.most
            self.since = since
        }
    }

    package var lines: [Line]

    package init(lines: [Line]) { self.lines = lines }
}
