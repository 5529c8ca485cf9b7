import Contract

/// Text for the answer to a request that a second officer has approved. It is the text of the original command.
enum ApprovedText {
    /// - Parameters:
    ///   - operation: id of the request's operation; empty if it is unknown.
    ///   - request: the content of the request, as far as `GET /v1/approvals` showed it.
    static func text(_ answer: JSONValue, of operation: String, _ request: JSONValue) -> String {
        // An answer of a newer node can have another form. The request is carried out all the same.
        (try? known(answer, of: operation, request)) ?? String(decoding: answer.bytes(pretty: true), as: UTF8.self)
    }

    /// Returns the files for `--out`; nil if the answer has no form of its own.
    static func files(_ answer: JSONValue, of operation: Operation?) -> [SecretFolder.File]? {
        if operation == .issueCertificate { return (try? ServerCertificateAnswer(json: answer))?.files }
        guard operation == .changeOfficers, let list = try? OfficerListAnswer(json: answer) else { return nil }
        return PasswordSlips(list).files
    }

    private static func known(_ answer: JSONValue, of operation: String, _ request: JSONValue) throws -> String? {
        if let approval = try? ApprovalAnswer(json: answer), approval.isRepeat {
            return """
                Request \(approval.number) is approved and done. Nothing was changed now. If you lost a password, \
                token or key that it printed, request a new one.
                """
        }
        switch operation {
        case Operation.changeOfficer.id: return OfficerText.text(try OfficerSecretsAnswer(json: answer))
        case Operation.changeOfficers.id: return PasswordSlips(try OfficerListAnswer(json: answer)).text
        case Operation.changeConfig.id: return ConfigText.text(try ConfigAnswer(json: answer))
        case Operation.registerSender.id:
            let sender = try SenderAnswer(json: answer)
            return "\(sender.code): legacy register \(LoadText.state(of: sender))"
        case Operation.closeSender.id: return LoadText.text(try SenderCloseAnswer(json: answer))
        case Operation.connectResource.id: return ResourceList.text(try ResourcesAnswer(json: answer))
        case Operation.changeBody.id:
            return OfficeOptions.text(try BodyAnswer(json: answer), successor: text("successor", request))
        case Operation.changeMembers.id:
            let change = try MemberChangeAnswer(json: answer)
            return text("verb", request) == "go-on" ? GroupText.recoveryText(change) : GroupText.text(change)
        case Operation.issueToken.id: return try TokenAnswer(json: answer).token
        case Operation.issueCertificate.id:
            // A server accepts the key and the certificate in one file.
            let issued = try ServerCertificateAnswer(json: answer)
            return issued.key + "\n" + issued.certificate
        case Operation.rekeyBundles.id: return BundlesText.text(try BundlesAnswer(json: answer))
        case Operation.enactEdition.id: return CatalogueEditions.table([try EditionAnswer(json: answer)])
        case Operation.decidePersons.id:
            let decision = try PersonDecisionRequest(json: request)
            return PersonDecisionText.text(
                try DecisionAnswer(json: answer), decision.decision, decision.first, decision.second)
        case Operation.sortPersons.id: return PersonDecisionText.sorted
        case Operation.partCards.id:
            return PersonDecisionText.parted(isUndone: request["subject"] == nil)
        case Operation.joinRecords.id: return RecordJoin.done
        case Operation.confirmHeld.id: return HeldText.text(try HeldConfirmAnswer(json: answer))
        case Operation.requestExport.id: return RecordExport.approved
        case Operation.changePersonal.id: return PersonalText.text(try PersonalMatterAnswer(json: answer))
        default: return nil
        }
    }

    private static func text(_ name: String, _ request: JSONValue) -> String? {
        guard case .string(let text) = request[name] else { return nil }
        return text
    }
}
