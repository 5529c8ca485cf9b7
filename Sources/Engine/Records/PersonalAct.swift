package import Basics

/// An order of the centre about the personal data of one person: it restricts the data, lifts a restriction, destroys
/// the data, or bars their destruction for a time (Law 94-V Art. 18, 24, 25).
///
/// An order names records and slots, never keys. So it also covers later corrections, copies that arrive through other
/// territories, and files that were restored from a backup.
package struct PersonalAct: Hashable, Sendable {
    package enum Verb: UInt8, Hashable, Sendable, CaseIterable {
        /// Restricts the data: hides them in every response. Statistics do not change.
        case block = 1
        case unblock = 2
        /// Makes restricted data permanently unreadable. Each node deletes the keys once this order is on its disk.
        case destroy = 3
        /// Bars the destruction of records until a day.
        case hold = 4
        case release = 5

        /// The name of the order in the audit log.
        package var action: String {
            switch self {
            case .block: "personal.blocked"
            case .unblock: "personal.unblocked"
            case .destroy: "personal.destroyed"
            case .hold: "personal.held"
            case .release: "personal.released"
            }
        }
    }

    /// Audit log action by which a territory confirms that it has deleted its keys for the data of a restriction case.
    /// The entry's `position` is the case number.
    package static let erasedAction = "personal.erased"

    /// The data of one person in one record.
    package struct Part: Hashable, Sendable {
        package var record: RecordID
        /// The slot of the encrypted block; 0 for free text.
        package var slot: UInt16
        package var scope: Scope
        /// Place of an element that a correction has replaced in a list of persons. The order then restricts the former
        /// data of the person, and not what the correction has written. Nil in all other parts.
        package var former: UInt16?

        package init(record: RecordID, slot: UInt16, scope: Scope = .record, former: UInt16? = nil) {
            self.record = record
            self.slot = slot
            self.scope = scope
            self.former = former
        }

        /// The basis and purpose that an officer typed for an audited read.
        package static func reasons(of look: LogAddress) -> Part {
            Part(record: .none, slot: 0, scope: .entry(look))
        }

        /// The audited read whose reasons the part names; nil for data in a record.
        package var look: LogAddress? {
            if record == .none, case .entry(let at) = scope { at } else { nil }
        }
    }

    /// The entries of a record in which a slot belongs to the person. In a list of persons, each document numbers its
    /// elements independently, so the slot alone does not identify the person.
    package enum Scope: Hashable, Sendable {
        case record
        /// The documents that open the record. They are copies of one document.
        case openings
        case entry(LogAddress)

        /// The scope as one number: 0, 1 or the address.
        package var packed: Int64 {
            switch self {
            case .record: 0
            case .openings: 1
            case .entry(let at): at.packed
            }
        }

        package init(packed: Int64) {
            switch packed {
            case 0: self = .record
            case 1: self = .openings
            default: self = .entry(LogAddress(packed: packed))
            }
        }

        /// Returns true if the slot belongs to the person in the entry at this address.
        package func includes(_ at: LogAddress, opens: Bool) -> Bool {
            switch self {
            case .record: true
            case .openings: opens
            case .entry(let own): own == at
            }
        }
    }

    package var verb: Verb
    /// The number of the restriction case, counted from 1. `block` and `hold` open a case; the other verbs continue it.
    package var number: UInt32
    /// The data concerned. Only `block` and `hold` name them. A destruction adds the reasons of
    /// audited reads that name the person.
    package var parts: [Part]
    /// The code of the legal ground, such as `94-V/25/2/8`. Names and reasons are in the claim's card, in encrypted
    /// form.
    package var ground: String
    /// The day on which the centre decided.
    package var day: Day
    /// The last day of a hold.
    package var until: Day?
    /// Entries of the centre's log about searches that name the person and found nobody. Only a destruction has them.
    /// Searches that found the person are known to every voter.
    package var looks: [EntryIndex]

    package init(
        _ verb: Verb, number: UInt32, parts: [Part] = [], ground: String, day: Day, until: Day? = nil,
        looks: [EntryIndex] = []
    ) {
        self.verb = verb
        self.number = number
        self.parts = parts
        self.ground = ground
        self.day = day
        self.until = until
        self.looks = looks
    }
}
