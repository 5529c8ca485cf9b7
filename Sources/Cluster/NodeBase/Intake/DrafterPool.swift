package import Law
package import Records
package import StoreBase
import Synchronization

/// Pool of unused drafters. Drafters are reused, because each has allocated memory and derived keys.
package final class DrafterPool: Sendable {
    private let unused = Mutex<[Drafter]>([])
    private let law: LawInForce
    private let make: @Sendable (NationLaw) -> Drafter
    /// Maximum number of drafters in the pool. Further drafters are made when they are needed, and discarded after use.
    private static let limit = 16

    package init(law: LawInForce, make: @escaping @Sendable (NationLaw) -> Drafter) {
        self.law = law
        self.make = make
    }

    /// Removes a drafter for the current law from the pool, or makes one.
    package func take() -> Drafter {
        let generation = law.generation
        let drafter = unused.withLock { unused -> Drafter? in
            unused.removeAll { $0.generation != generation }
            return unused.popLast()
        }
        return drafter ?? make(law.current)
    }

    /// Returns the same drafter, or another one if the law has changed.
    package func renewed(_ drafter: Drafter) -> Drafter {
        drafter.generation == law.generation ? drafter : take()
    }

    func putBack(_ drafter: Drafter) {
        unused.withLock { unused in
            if unused.count < Self.limit { unused.append(drafter) }
        }
    }

    package func using<Answer, Failure>(
        _ body: (inout Drafter) throws(Failure) -> Answer
    ) throws(Failure) -> Answer {
        var drafter = take()
        defer { putBack(drafter) }
        return try body(&drafter)
    }
}

/// Content of the block in an access entry. Its field numbers are defined here and not in the catalogue.
package enum AccessNote {
    package static let basis: FieldNumber = 1
    package static let purpose: FieldNumber = 2
    package static let terms = AuditedReadCounts.termsField
    /// Code of the look's ground. Looks from before the list of grounds have none.
    package static let ground: FieldNumber = 4
    /// Basis of a look for which the officer gave neither basis nor purpose. A registrar gives a purpose only.
    package static let noBasis = "none given"
    /// Basis and purpose of a look whose reasons were destroyed with the data of a person.
    package static let destroyed = "***"
    package static let destroyedNotes = writes(basis: destroyed, purpose: destroyed, terms: "")
    /// Basis and purpose of an entry whose block does not open, although no act has closed it.
    package static let unread = "(cannot be read)"
    package static let unreadNotes = writes(basis: unread, purpose: unread, terms: "")

    /// Returns the content for an action of the caller. A look without a reason says so in the journal.
    package static func writes(of action: String, by caller: Caller, terms: String) -> [Write] {
        guard AuditedReadCounts.actions.contains(action) else {
            return writes(basis: caller.basis, purpose: caller.purpose, terms: terms)
        }
        let isGiven = caller.basis.isReason || caller.purpose.isReason
        let ground: AuditedReadGround? =
            action == AccessEntry.disclosure
            ? AuditedReadGround.ownRequest : AuditedReadGround.named(by: caller.purpose)
        return writes(
            basis: isGiven ? caller.basis : noBasis, purpose: caller.purpose, terms: terms,
            ground: ground?.code ?? AuditedReadGround.unlisted)
    }

    package static func writes(basis: String, purpose: String, terms: String, ground: String = "") -> [Write] {
        [(Self.basis, basis), (Self.purpose, purpose), (Self.terms, terms), (Self.ground, ground)]
            .filter { !$0.1.isEmpty }
            .enumerated()
            .map { Write(field: $1.0, place: UInt16($0), value: .text($1.1)) }
    }

    /// Returns the numbers of the records that an officer has read. Other actions have search terms in the same field,
    /// which the journal does not show.
    package static func records(of action: String, in writes: [Write]) -> [String] {
        guard AuditedReadCounts.recordActions.contains(where: action.hasPrefix) else { return [] }
        return text(terms, in: writes).split(separator: " ").map(String.init)
    }

    package static func text(_ field: FieldNumber, in writes: [Write]) -> String {
        writes.first { $0.field == field }?.value?.plainText ?? ""
    }
}
