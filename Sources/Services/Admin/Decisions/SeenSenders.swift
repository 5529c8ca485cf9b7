import CentreState
import Contract
import NodeBase
import Records
import Storage
import StoreBase
import Wire

/// Registers the senders that the centre has seen, and lists them for review.
extension DecisionOperations {
    /// Number of registrations that fit into one proposal. The cards of further senders are held.
    private static let registrationsMost = 5_000
    /// Number of unknown senders in a list. Those with the most held cards come first.
    private static let unknownMost = 10_000

    /// Returns the registrations of the senders that the centre has seen, for the end of setup.
    func registrationsOfSeenSenders() throws(NodeError) -> [Decision.Matter] {
        let (nation, seen) = (law.current, try NodeError.translated(store.senders.cardCounts()))
        return nation.senders.codesToRegister(seen: seen, offices: nation.officeCodes)
            .prefix(Self.registrationsMost)
            .map { .senderRegistered(SenderRegistration(code: $0, name: "", certificate: nil)) }
    }

    /// Returns the registered senders, and after them the unknown senders with held cards. Each sender that needs a
    /// review has its counts.
    func sendersWithUnknown() throws(NodeError) -> [SenderAnswer] {
        let nation = law.current
        let cards = try NodeError.translated(store.senders.cardCounts())
        let held = try NodeError.translated(store.senders.heldCounts())
        let offices = nation.officeCodes
        let unknown = held.filter { !nation.isKnownSender($0.key) }
            .sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(Self.unknownMost)
            .map { SenderAnswer(unknown: $0.key, in: nation.senders, offices: offices) }
        return (law.senderAnswers + unknown).map { sender in
            guard sender.review != nil else { return sender }
            var sender = sender
            (sender.cards, sender.heldCards) = (UInt64(cards[sender.code] ?? 0), UInt64(held[sender.code] ?? 0))
            return sender
        }
    }

    /// Withdraws the registration of a sender, so that its cards are held.
    func withdrawSender(
        _ code: String, _ request: SenderRevokeRequest, caller: Caller
    ) async throws(NodeError) -> SenderAnswer {
        guard request.certificateID == nil else {
            throw NodeError(
                .invalid, "The request names a certificate and the whole registration. Nothing was changed.",
                remedy: "Give only one of them.", field: "registration")
        }
        try await decide(try ActRequest(request.act), caller) { () throws(NodeError) in [try withdrawal(of: code)] }
        return SenderAnswer(unknown: code, in: law.current.senders, offices: law.current.officeCodes)
    }

    private func withdrawal(of code: String) throws(NodeError) -> Decision.Matter {
        guard try registered(code).canBeWithdrawn else {
            throw NodeError(
                .refused, "\(code) has had a certificate, a duty or a legacy register. Nothing was changed.",
                remedy: "To refuse its documents, register a certificate for it and revoke that certificate.",
                field: "registration")
        }
        return .senderRevoked(code: code, certificateID: "")
    }
}

extension SenderAnswer {
    init(unknown code: String, in register: SenderRegister, offices: Set<String>) {
        self.init(
            code: code, name: "", certificates: [], owes: [], territory: "", before: nil, act: "", date: "", basis: "")
        review = Self.unregistered
        resembles = register.twin(of: code) ?? register.office(resembledBy: code, among: offices)
    }
}

extension SenderRegister {
    /// Returns the office of which an unregistered code is a look-alike, by the rule of the end of setup.
    func office(resembledBy code: String, among offices: Set<String>) -> String? {
        func isOmitted(beside offices: Set<String>) -> Bool {
            SenderRegister().codesToRegister(seen: [code: 1], offices: offices).isEmpty
        }
        guard sender(code) == nil, !offices.contains(code), isOmitted(beside: offices) else { return nil }
        return offices.sorted().first { isOmitted(beside: [$0]) }
    }
}
