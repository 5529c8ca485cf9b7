import Accounts
import CentreState
import Contract
import Law
import NodeBase

/// Decides from standings alone which entries a certificate lists, and whether it must wait.
struct CertificateDecision {
    let audience: Audience
    let audiences: Audiences

    /// Gaps that leave only the day of expiry open. Any other gap puts the conviction itself in doubt.
    private static let expiryGaps: Set<StandingGap.Reason> = [
        .noPenalty, .noRelease, .noExecution, .severity, .againstLife, .age, .offenceDay, .exemption, .replacement,
        .escape,
        .additionalPenalty, .otherCase,
    ]

    var includesEnded: Bool { audiences.shows(.endedConviction, to: audience) }

    func reads(register type: String) -> Bool { audiences.registers(of: audience)?.contains(type) != false }

    /// True if the certificate can list an entry in this stored state, or waits for its end.
    func canDepend(onType type: String, state: String) -> Bool {
        let entryClass = audiences.entryClass(type: type, state: state, isOver: false)
        return audiences.shows(entryClass, in: type, to: audience)
            || audiences.delays(audience, by: entryClass, in: type)
    }

    /// True if the certificate waits for the final decision in this case. An officer can have found that decision.
    func awaitsEnd(of entry: EntryStanding) -> Bool {
        audiences.delays(audience, by: entry.entryClass, in: entry.account.scope.type)
            && entry.standing?.isEnded != true
    }

    /// Returns the gaps of an entry that an officer must close before the certificate.
    func gaps(of entry: EntryStanding) -> [StandingGap] {
        // An old open case can have ended in a conviction that no card reports.
        guard reads(register: entry.account.scope.type), entry.isShown(to: audience) || entry.kind != .penalty else {
            return []
        }
        return entry.gapsOfAnyOffence.filter { !(includesEnded && Self.expiryGaps.contains($0.reason)) }
    }

    func undecided(in person: PersonStandings) -> [EntryStanding] { person.entries.filter { !gaps(of: $0).isEmpty } }

    func listed(in person: PersonStandings) -> [EntryStanding] {
        person.entries.filter { $0.isShown(to: audience) && gaps(of: $0).isEmpty }
    }

    /// True if these entries give anything but a clean certificate.
    func isAffected(by entries: [EntryStanding]) -> Bool {
        entries.contains { $0.isShown(to: audience) || !gaps(of: $0).isEmpty || awaitsEnd(of: $0) }
    }

    /// Returns the articles of a listed case that have expired, or that belong to another register.
    func omittedArticles(of entry: EntryStanding, in person: PersonStandings) -> Set<Value> {
        let kept = entry.offences.filter { includesEnded || !$0.standing.isEnded }.map(\.article)
        guard !kept.isEmpty else { return [] }
        return Set((person[entry.source.text] ?? entry).offences.map(\.article)).subtracting(kept)
    }

    /// True if a namesake's entries would change the certificate, were both one person. A later crime of one can
    /// prolong a conviction of the other, although each has ended on its own.
    ///
    /// - Parameter joined: standings of the entries of both, computed as those of one person.
    func differs(_ own: PersonStandings, from joined: PersonStandings) -> Bool {
        joined.entries.contains { entry in
            guard let alone = own[entry.account.number.text] else { return isAffected(by: [entry]) }
            return isAffected(by: [entry]) != isAffected(by: [alone])
                || gaps(of: entry).isEmpty != gaps(of: alone).isEmpty
                || omittedArticles(of: entry, in: joined) != omittedArticles(of: alone, in: own)
        }
    }
}
