package import Law
package import Records

/// The data of one merged record from which accounts are derived.
package struct AccountRecord: Sendable {
    package var kind: String
    /// `SENDER/DOCUMENT` of the document that opened the record. Reference fields of other cards use this name.
    package var reference: String
    /// The day (UTC+5) on which the centre applied the record.
    package var accounted: Day
    /// Own day of a card from an earlier register; nil for other cards.
    package var legacyDay: Day?
    package var values: Values
    /// The slots of the record's persons and entities, ascending.
    package var slots: [UInt16]

    package init(kind: String, reference: String, accounted: Day, values: Values, slots: [UInt16]) {
        self.kind = kind
        self.reference = reference
        self.accounted = accounted
        self.values = values
        self.slots = slots
    }
}

/// Values of a record before a correction.
package struct ReplacedVersion: Equatable, Sendable {
    package var values: Values
    /// Stamp of the entry that gave the record these values.
    package var from: Stamp
    /// Stamp of the next entry.
    package var until: Stamp

    package init(values: Values, from: Stamp, until: Stamp) {
        self.values = values
        self.from = from
        self.until = until
    }
}

/// A statement of one record about an account, before the subjects of its persons are known.
package struct AccountClaim: Hashable, Sendable {
    package enum Who: Hashable, Sendable {
        /// The person or entity in this slot of the record.
        case slot(UInt16)
        case nobody
        case everyone
        /// The subjects of the record with this name.
        case partiesOf(String)
    }

    package var scope: AccountScope
    package var effect: AccountEvent.Effect
    package var state: String
    package var who: Who
    package var day: Day
    package var until: Day?
    package var act: Day?
    package var named: NamedCard?
    /// Later cards that cause the claim together.
    package var followUps: [FollowUp] = []
    /// The penalty whose execution the later card reports. The last day of the entry follows from that card's day.
    package var execution: PenaltyExecution?
    /// Stamp of the first version of the record that opened the entry; nil for a record without corrections.
    package var opened: Stamp?
    /// Stamp of the correction after which the record made the claim no longer. The entry is cancelled since then.
    package var withdrawn: Stamp?
    /// True if the record now opens the entry for the parties of another card or for another slot.
    package var isOfOthers = false

    /// A condition on another card. The claim counts only if the centre has applied the card with this name and the
    /// condition holds. If the condition is optional, the claim also counts while the centre lacks the card.
    package struct NamedCard: Hashable, Sendable {
        package var name: String
        package var kind: String
        package var condition: Condition
        package var isOptional: Bool
        var penalty: PenaltyTerms?

        /// Returns the standing of a card that satisfies the condition with these values.
        package func holding(_ values: Values, in context: ConditionContext) -> Standing {
            penalty?.execution(of: values, in: context).map(Standing.imposes) ?? .holds
        }

        package enum Standing: Hashable, Sendable {
            case holds
            /// The condition holds, and the card imposes the penalty whose execution the claim reports.
            case imposes(PenaltyExecution)
            /// The condition held until the card was corrected or cancelled. An entry that rests on it is cancelled.
            case held(until: Stamp)
            case fails
        }
    }
}

/// The key of account entries that belong together: the account type, and a record or a value such as a case number.
package struct AccountScope: Hashable, Comparable, Sendable {
    package var type: String
    /// `=` with the reference of the record that opens the entry, or `#` with the value of a key field.
    package var key: String

    package init(type: String, key: String) {
        self.type = type
        self.key = key
    }

    package static func < (left: AccountScope, right: AccountScope) -> Bool {
        left.type == right.type
            ? left.key.utf8.lexicographicallyPrecedes(right.key.utf8)
            : left.type.utf8.lexicographicallyPrecedes(right.type.utf8)
    }
}

/// The effect of one record on the entries of one scope.
package struct AccountEvent: Hashable, Sendable {
    package enum Effect: UInt8, Hashable, Sendable, CaseIterable {
        case open = 1
        case change = 2
        case end = 3
        /// Undoes an end. The entry returns to its earlier state. Only a court act can resume what a court act ended.
        case resume = 4
        /// Ends the entry, even after a conviction.
        case terminate = 5
        /// Ends the entry, because the court act is about another offence. No `resume` undoes that.
        case exclude = 6
        /// Sets a conviction aside.
        case annul = 7
        /// Ends the entry until a later card of the scope names the person again.
        case leave = 8
        /// Tells how the sentence of a convicted person goes on outside prison, or that it is over. The term of a ban
        /// that waits for the release begins.
        case release = 9
        /// Tells that a convicted person is in prison again. The term of a ban pauses.
        case imprison = 10
        /// States the first and the last day of a ban's term, if the term did not wait for the release.
        case term = 11
        /// States the last day of a ban if the person must serve the sentence in prison after all.
        case probation = 12
        /// Changes the sentence of a convicted person, and not the state. `until` is the new last day of a ban.
        case amend = 13
        /// States the new last day of a sentence in `until`. Without it, the day of the release is unknown.
        case reschedule = 14
        /// Has the effect of `leave`, but never ends a conviction.
        case strike = 15
    }

    package enum Concerns: Hashable, Sendable {
        case subject(SubjectNumber)
        /// No person: the entry is about an event or a thing.
        case nobody
        /// The subjects of all entries in the scope.
        case everyone
    }

    package var scope: AccountScope
    package var effect: Effect
    package var state: String
    package var concerns: Concerns
    package var day: Day
    /// The last day of the entry if it ends by itself.
    package var until: Day?
    /// The confirmed number of the record.
    package var basis: Serial
    /// The position among the events of the record in this scope, from 1.
    package var part: UInt16
    package var stamp: Stamp
    package var isCancelled: Bool
    /// The day of the court act that the record reports; nil for other events. The newest act of an entry decides.
    package var act: Day?

    package init(
        scope: AccountScope, effect: Effect, state: String, concerns: Concerns, day: Day, until: Day?, basis: Serial,
        part: UInt16, stamp: Stamp, isCancelled: Bool, act: Day? = nil
    ) {
        self.scope = scope
        self.effect = effect
        self.state = state
        self.concerns = concerns
        self.day = day
        self.until = until
        self.basis = basis
        self.part = part
        self.stamp = stamp
        self.isCancelled = isCancelled
        self.act = act
    }
}
