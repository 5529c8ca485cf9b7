/// A reader outside the Committee to whom register entries are given.
package enum Audience: String, CaseIterable, Sendable {
    case authorisedBody = "authorised_body"
    case certificate
    case corruptionCertificate = "corruption_certificate"
    case publicList = "public_list"
}

/// The meaning of a register entry for its readers: a row of `Audiences`.
package enum EntryClass: String, CaseIterable, Sendable {
    case convictionInForce = "conviction_in_force"
    /// A conviction that is spent or removed, or a misdemeanour.
    case endedConviction = "ended_conviction"
    case foreignConviction = "foreign_conviction"
    case openCase = "open_case"
    /// A case that ended without a conviction and without clearing the person.
    case notCleared = "not_cleared"
    case insane
    case cleared
    /// A case that ended on a ground that no card states yet. The person can be cleared.
    case unknownGround = "unknown_ground"
    case penaltyInForce = "penalty_in_force"
    case endedPenalty = "ended_penalty"
    case otherOpen = "other_open"
    /// Any other ended entry. It can be cancelled, or continue under another number.
    case otherEnded = "other_ended"

    /// The class after the end of the entry's standing or term.
    fileprivate var afterTerm: EntryClass {
        switch self {
        case .convictionInForce: .endedConviction
        case .penaltyInForce: .endedPenalty
        case .otherOpen: .otherEnded
        default: self
        }
    }
}

/// The table of the entries that each audience sees.
package struct Audiences: Hashable, Sendable {
    package struct Row: Hashable, Sendable {
        /// The entries of the row in general words.
        package var labels: Labels
        package var audiences: Set<Audience>
        /// Certificates that wait while the person has such an entry.
        package var delayed: Set<Audience>
        package var basis: Basis
        /// True if the row is inferred from the acts, so that a lawyer must confirm it.
        package var needsLawyer: Bool
    }

    package internal(set) var rows: [EntryClass: Row] = [:]
    /// Registers of the audiences that do not read all of them.
    var registers: [Audience: Set<String>] = [:]
    /// Classes by register and state.
    var classes: [String: [String: EntryClass]] = [:]
    /// Defect in the file of a stored edition. Such a table has no rows, and another edition's table applies.
    var defect: CatalogueDefect?

    package init() {}

    package func shows(_ entryClass: EntryClass, to audience: Audience) -> Bool {
        rows[entryClass]?.audiences.contains(audience) ?? false
    }

    /// True if an audience reads this register, and sees entries of this class.
    package func shows(_ entryClass: EntryClass, in register: String, to audience: Audience) -> Bool {
        shows(entryClass, to: audience) && registers[audience]?.contains(register) != false
    }

    /// True if an entry of this class and register gives the applicant an interim answer in place of a certificate.
    package func delays(_ audience: Audience, by entryClass: EntryClass, in register: String) -> Bool {
        rows[entryClass]?.delayed.contains(audience) == true && registers[audience]?.contains(register) != false
    }

    /// Returns the classes that an audience does not see.
    package func omitted(for audience: Audience) -> [EntryClass] {
        EntryClass.allCases.filter { !shows($0, to: audience) }
    }

    /// Returns the registers that an audience reads; nil if it reads all.
    package func registers(of audience: Audience) -> Set<String>? { registers[audience] }

    /// Returns the class of an entry by its state.
    ///
    /// - Parameter isOver: true if the entry's standing or term has ended.
    package func entryClass(type: String, state: String, isOver: Bool) -> EntryClass {
        if state == AccountType.cancelledState { return .otherEnded }
        let stated = classes[type]?[state] ?? .otherOpen
        return isOver ? stated.afterTerm : stated
    }

    /// Gives a class to the states that the table does not name. A stored edition can have added a state of
    /// convicted persons, and a certificate must not omit those.
    fileprivate func completed(for types: [AccountType]) -> Audiences {
        var table = self
        for type in types {
            for state in type.states where table.classes[type.code]?[state.code] == nil {
                let other: EntryClass = state.isEnd ? .otherEnded : .otherOpen
                table.classes[type.code, default: [:]][state.code] =
                    type.convicted.contains(state.code) ? .convictionInForce : other
            }
        }
        return table
    }
}

extension Catalogue {
    /// Returns the table in force on a day. An edition without one takes the nearest table, or the built-in one.
    package func audiences(on day: Day) -> Audiences {
        func stated(_ edition: Edition) -> Audiences? { edition.audiences.rows.isEmpty ? nil : edition.audiences }
        // An empty table would give everyone a clean certificate.
        guard let table = find(on: day, stated) ?? (try? Catalogue.embedded())?.find(on: day, stated) else {
            preconditionFailure("the built-in law has no table of audiences")
        }
        return table.completed(for: all(\.accountTypes, by: \.code, on: day))
    }
}
