import Accounts
import CentreState
import Contract
import Law
import Records

/// Standings of all register entries of one person on one day.
struct PersonStandings {
    var entries: [EntryStanding]

    /// - Parameter number: number of an entry, such as `1/2026/00000123`.
    subscript(number: String) -> EntryStanding? { entries.first { $0.account.number.text == number } }
}

/// Register entry with its legal effect on one day.
struct EntryStanding {
    var account: StoredAccount
    var entry: AccountEntry
    /// An undecided conviction has the class `convictionInForce`, so readers must test `isUndecided` first.
    var entryClass: EntryClass
    /// Nil for an entry that has none, such as a search or an acquittal.
    var standing: Standing?
    /// Offences of the case that belong to this register. Each can expire separately.
    var offences: [CaseStanding.Offence] = []
    /// Earliest last day that the law's term allows.
    var earliestLastDay: Day?
    /// Number of the officer's decision on which the standing rests.
    var decision: String?
    /// Entry whose cards give the standing: this one, or that of the same case in the register of convictions.
    var source: AccountNumber
    var kind: StandingAnswer.Kind
    let audiences: Audiences
    /// For a stand-in: the conviction that can belong to this register, although its cards lack the mark.
    var unmarked: StoredAccount?

    var gaps: [StandingGap] { standing?.gaps ?? [] }
    var isUndecided: Bool { if case .undecided = standing { true } else { false } }
    var answer: StandingAnswer? {
        var answer = standing.map { StandingAnswer($0, of: kind, decision: decision) }
        if unmarked != nil, entryClass == .cleared { answer?.ground = StandingAnswer.otherOffenceGround }
        return answer
    }

    func isShown(to audience: Audience) -> Bool {
        audiences.shows(entryClass, in: account.scope.type, to: audience)
    }
}

extension StandingAnswer {
    init(_ standing: Standing, of kind: Kind, decision: String? = nil) {
        switch standing {
        case .serving(let isInCustody):
            self.init(kind, .serving)
            inCustody = isInCustody
        case .atLiberty(let last):
            self.init(kind, .atLiberty)
            until = last.text
        case .ended(let first, let reason):
            self.init(kind, .ended)
            (since, ground) = (first.text, reason.rawValue)
        case .undecided(let gaps):
            self.init(kind, .undecided)
            missing = gaps.map { gap in
                Gap(
                    reason: gap.reason.rawValue, card: gap.card.map { ConfirmedNumber($0).text }, field: gap.path,
                    words: Labels(en: gap.words(in: .en), kk: gap.words(in: .kk), ru: gap.words(in: .ru)))
            }
        }
        self.decision = decision
    }
}
