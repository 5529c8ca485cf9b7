package import Law
import Records

/// Decides whose cards count. After setup, the cards of an unknown sender are stored and held.
extension NationLaw {
    /// Code of the centre as the sender of its own documents.
    package static let centreCode = "centre"

    /// Codes of all offices, also of closed ones and of the centre.
    package var officeCodes: Set<String> {
        Set(catalogue.editions.flatMap(\.regions).map(\.code) + [Self.centreCode])
    }

    /// Returns true for a registered sender and for an office.
    package func isKnownSender(_ code: String) -> Bool {
        senders.sender(code) != nil || code == Self.centreCode
            || catalogue.editions.contains { $0.region(code) != nil }
    }

    /// Returns true if the stored cards of a sender are held, too, and not only those that arrive.
    package func holdsAllCards(of sender: String) -> Bool { !isInSetup && !isKnownSender(sender) }

    /// Returns the hold of a new card because of its sender; nil if the sender gives no reason.
    package func senderHold(of sender: String, on kind: CardKind) -> Hold? {
        guard senders.sender(sender) == nil else { return nil }
        let isTwin = senders.twin(of: sender) != nil
        guard isTwin || !isInSetup, !isKnownSender(sender) else { return nil }
        return Hold(senderCode: isTwin ? Hold.twinSenderCode : Hold.unknownSenderCode, on: kind)
    }
}

extension Hold {
    static let twinSenderCode = "V030"
    static let unknownSenderCode = "V031"
    /// Codes of the rules that hold a card because of its sender.
    package static let senderCodes = [twinSenderCode, unknownSenderCode]

    /// Creates the hold of one of these rules, which also apply under an edition that lacks them. Returns nil for any
    /// other rule.
    package init?(senderCode code: String, on kind: CardKind) {
        guard Self.senderCodes.contains(code), let field = kind.field(role: .sender) else { return nil }
        self.init(code: code, path: field.path, extent: .card)
    }
}
