/// The terms after which convictions end (Criminal Code, Art. 79, 89), and the meaning of the codes that they read.
package struct ConvictionTerms: Hashable, Sendable {
    /// A term after a prison sentence. The first row that fits an offence applies.
    package struct Row: Hashable, Sendable {
        package var severities: Set<String>
        /// True if the row is only for persons under `adultAge` at the offence.
        package var isForMinors: Bool
        /// True if the row is only for crimes against life or health.
        package var isAgainstLife: Bool
        /// First and last day of the offences to which the row applies.
        package var from: Day?
        package var to: Day?
        package var months: Int
        package var basis: Basis
    }

    package enum Penalty: String, Hashable, Sendable, CaseIterable {
        case prison
        /// Prison without an end.
        case life
        /// A milder penalty that is served in custody.
        case arrest
        case milder
    }

    /// The meaning of an event in the course of a sentence.
    package enum Event: String, Hashable, Sendable, CaseIterable {
        case served
        /// An early release that can come on any day, such as a pardon.
        case released
        /// An early release that needs a served part of the sentence.
        case paroled
        /// Either an early release or an exemption from the penalty.
        case exempted
        case replaced
        case revoked
        case conditional
        case deferred
        case escaped
        case arrived
        /// A change of the verdict, which can shorten the sentence.
        case changed
        /// Any other event that only a sentenced person can have.
        case continued
        /// A report that the conviction's term has passed.
        case spent
        /// The end of the conviction for a reason that can come on any day.
        case ended
        /// The end of the conviction, because the act is no crime any more.
        case decriminalised
    }

    /// Code of the register whose entries are criminal cases.
    package var register: String
    /// States of that register with a conviction that no card has ended.
    package var convictedStates: Set<String>
    /// States of that register with a conviction that a card has ended.
    package var endedStates: Set<String>
    /// Kind of the card with a court act.
    package var verdictKind: String
    /// Kind of the card with an event of a sentence.
    package var noticeKind: String
    /// The severities, the mildest first.
    package var severities: [String]
    /// Severities that leave no conviction.
    package var misdemeanours: Set<String>
    package var rows: [Row]
    package var adultAge: Int
    /// Articles whose crimes are always against life or health.
    package var againstLife: Set<String>
    /// Articles whose crimes never are.
    package var notAgainstLife: Set<String>
    package var penalties: [String: Penalty]
    package var events: [String: Event]
    /// Months without a card after which an open case goes to an officer.
    package var silenceMonths: Int
    /// Months without a card after which a penalty without a length, such as a fine, goes to an officer.
    package var executionMonths: Int
    /// The shortest probation of a minor.
    package var minorProbationMonths: Int
    /// The longest additional penalty that is not for life.
    package var additionalMonths: Int

    /// Returns the months from the end of a prison sentence to the end of the conviction; nil if no row fits.
    package func months(severity: String, isMinor: Bool, isAgainstLife: Bool, committed day: Day) -> Int? {
        rows.first { row in
            row.severities.contains(severity) && (isMinor || !row.isForMinors) && (isAgainstLife || !row.isAgainstLife)
                && (row.from ?? day) <= day && day <= (row.to ?? day)
        }?.months
    }

    /// The days on which another row can begin to apply.
    package var turningDays: [Day] { rows.flatMap { [$0.from, $0.to?.adding(days: 1)].compactMap(\.self) } }
}

extension Catalogue {
    /// Returns the terms in force on a day. An edition without valid terms takes those of an earlier edition, or else
    /// those of the program.
    package func convictionTerms(on day: Day) -> ConvictionTerms {
        let begun = editions.prefix { $0.from <= edition(on: day).from }
        if let terms = begun.reversed().lazy.compactMap(\.convictionTerms).first { return terms }
        guard let own = (try? Catalogue.embedded())?.edition(on: day).convictionTerms else {
            preconditionFailure("the built-in law has no terms of convictions")
        }
        return own
    }
}
