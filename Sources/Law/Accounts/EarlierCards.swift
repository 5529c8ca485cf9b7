package import Law

/// Earlier cards of one kind whose claims a later card about the same person can cause.
package struct EarlierCards: Sendable {
    package let kind: String
    /// Slot of the person in the earlier cards.
    package let slot: UInt16
    /// Rules with different links. Those that differ only in their conditions find the same cards.
    private var followUps: [AccountRule.FollowUp]

    /// - Parameter followUps: rules for later cards of one kind.
    static func all(_ followUps: [AccountRule.FollowUp]) -> [EarlierCards] {
        var all: [EarlierCards] = []
        for followUp in followUps {
            guard let earlier = followUp.earlier else { continue }
            guard let place = all.firstIndex(where: { $0.kind == earlier.kind && $0.slot == earlier.slot }) else {
                all.append(EarlierCards(kind: earlier.kind, slot: earlier.slot, followUps: [followUp]))
                continue
            }
            let isKnown = all[place].followUps.contains { $0.link == followUp.link }
            if !isKnown { all[place].followUps.append(followUp) }
        }
        return all
    }

    /// Fields of the earlier cards that `mayChange` reads.
    package var fields: Set<FieldNumber> {
        var fields: Set<FieldNumber> = []
        for followUp in followUps {
            switch followUp.link {
            case .alike(let alike): fields.formUnion((alike.equal + alike.different + [alike.order]).map(\.own))
            case .moved(let moved): fields.formUnion([moved.present, moved.former])
            case .reference, .common, .person: break
            }
        }
        return fields
    }

    /// Returns false if a new card about the person can cause no claim of this earlier one, whatever the conditions of
    /// the rules.
    package func mayChange(_ earlier: Values, after card: Values) -> Bool {
        // These links do not read the name of the earlier card.
        followUps.contains { AccountClaim.FollowUp($0, of: "", earlier).mayBeCaused(by: card) }
    }
}

extension AccountRule.FollowUp {
    /// Kind of the earlier cards that the link finds by a person, and the person's slot there; nil for other links.
    var earlier: (kind: String, slot: UInt16)? {
        switch link {
        case .person(let slot, _): return (kind: kind, slot: slot)
        case .alike(let alike) where alike.reference == nil: return (kind: alike.kind, slot: alike.slot)
        case .moved(let moved): return (kind: moved.kind, slot: moved.slot)
        case .reference, .common, .alike: return nil
        }
    }
}
