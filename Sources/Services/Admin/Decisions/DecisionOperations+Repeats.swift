import CentreState
package import Contract
import Law
package import NodeBase
package import Records
import Storage
import StoreBase
import TerritoryShard

/// Recognition of decisions that are in effect already.
extension DecisionOperations {
    func addRepeats(to repeats: inout RepeatedRequests) {
        repeats[.changeConfig] = { call throws(NodeError) in try repeatedConfig(call.request()) }
        repeats[.registerSender] = { call throws(NodeError) in try repeatedRegistration(call.request()) }
        repeats[.revokeSender] = { call throws(NodeError) in
            try repeatedRevocation(call.request(), of: call.name("code"))
        }
        repeats[.enactEdition] = { call throws(NodeError) in try repeatedEdition(call.request()) }
    }

    /// Returns true if the decisions would change nothing. Throws if the order could not justify them.
    package func areInEffect(_ matters: [Decision.Matter], by order: ActFields) throws(NodeError) -> Bool {
        let nation = law.current
        guard matters.allSatisfy(nation.isInEffect) else { return false }
        try check(ActRequest(order))
        return true
    }

    private func repeatedConfig(_ request: ConfigRequest) throws(NodeError) -> ConfigAnswer? {
        let matters = request.settings.map { Decision.Matter.setting($0.key, isOn: $0.value) }
        return try areInEffect(matters, by: request.act) ? law.configAnswer : nil
    }

    private func repeatedRegistration(_ request: SenderRegisterRequest) throws(NodeError) -> SenderAnswer? {
        guard law.current.senders.sender(request.code) != nil,
            try areInEffect(matters(of: request, ActRequest(request.act)), by: request.act)
        else { return nil }
        return try view(ofSender: request.code)
    }

    private func repeatedRevocation(
        _ request: SenderRevokeRequest, of code: String
    ) throws(NodeError) -> SenderAnswer? {
        let nation = law.current
        let isWithdrawal = request.registration == true
        guard nation.senders.isWithdrawn(code) == isWithdrawal, !isWithdrawal || request.certificateID == nil,
            try areInEffect([.senderRevoked(code: code, certificateID: request.certificateID ?? "")], by: request.act)
        else { return nil }
        guard isWithdrawal else { return try view(ofSender: code) }
        return SenderAnswer(unknown: code, in: nation.senders, offices: nation.officeCodes)
    }

    private func repeatedEdition(_ request: EditionEnactRequest) throws(NodeError) -> EditionAnswer? {
        guard let from = Day(written: request.from),
            law.current.enacted.last(where: { $0.from == from })?.act.number == request.act.number
        else { return nil }
        let files = Dictionary(request.files.map { ($0.name, Array($0.text.utf8)) }) { first, _ in first }
        let enacted = try NodeError.translated(store.decisions()).compactMap(\.decision.editionText)
        guard files.count == request.files.count,
            enacted.last(where: { $0.from == from }) == EditionSource(from: from, files: files).renewed().source.text
        else { return nil }
        return law.editionAnswers.first { $0.from == from.text }
    }
}

extension NationLaw {
    /// Returns true if the law is as the decision would leave it. Other kinds of decision always count as new.
    fileprivate func isInEffect(_ matter: Decision.Matter) -> Bool {
        switch matter {
        case .setting(let setting, let wanted):
            // An order that requires officers binds the system account further than the end of setup does.
            return isOn(setting) == wanted && (setting != .requiresOfficers || officers.areRequiredByOrder == wanted)
        case .senderRegistered(let new):
            guard let sender = senders.sender(new.code), !sender.needsReview else { return false }
            let valid = sender.certificates.filter { $0.revoked == nil }.map(\.certificate)
            return ["", sender.name].contains(new.name) && (new.certificate.map { valid.contains($0) } ?? true)
        case .senderRevoked(let code, let id):
            guard let sender = senders.sender(code) else { return senders.isWithdrawn(code) }
            let named = sender.certificates.filter { id.isEmpty || $0.certificate.id == id }
            return !named.isEmpty && named.allSatisfy { $0.revoked != nil }
        case .senderOwes(let duty): return senders.sender(duty.code)?.duties.last == duty
        case .earlierRegister(let code, let until): return senders.sender(code)?.earlierUntil == until
        case .resourceConnected(let resource): return resources[resource.code] == resource
        default: return false
        }
    }
}
