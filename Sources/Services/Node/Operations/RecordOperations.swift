import Contract
import Law
import LegalServices
import NodeBase

/// Operations about documents, records and discrepancies. A stream of documents does not come here, but to an `Intake`.
struct RecordOperations {
    let node: any LocalAnswers

    func add(to handlers: inout Handlers) {
        handlers[.submitDocuments] = submit
        handlers[.correctRecord] = correct
        handlers[.cancelRecord] = { call throws(NodeError) in
            let language = try call.language()
            try call.refuseDryRun()
            let request: CancelRequest = try call.request()
            return .counted(
                try await node.cancel(number: call.name("number"), reason: request.reason, caller: call.caller),
                language)
        }
        handlers[.restoreRecord] = { call throws(NodeError) in
            let language = try call.language()
            try call.refuseDryRun()
            let request: RestoreRequest = try call.request()
            return .counted(
                try await node.restore(number: call.name("number"), reason: request.reason, caller: call.caller),
                language)
        }
        handlers[.listRecords] = list
        handlers[.findPlate] = list
        handlers[.describeRecords] = describe
        handlers[.showRecord] = { call throws(NodeError) in
            .value(try await node.record(call.name("number"), caller: call.caller))
        }
        handlers[.showHistory] = { call throws(NodeError) in
            .list(try await node.history(call.name("number"), caller: call.caller))
        }
        handlers[.listDiscrepancies] = listDiscrepancies
        handlers[.showDiscrepancy] = { call throws(NodeError) in
            let field = try call.required("field", "the field's dotted path")
            return .value(try await node.discrepancy(number: call.name("number"), field: field, caller: call.caller))
        }
        handlers[.resolveDiscrepancy] = resolve
    }

    // MARK: Documents

    /// Checks the document, and stores it unless the query contains `check=only`.
    private func submit(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let language = try call.language()
        let kind = call.query["kind"]
        let isOnlyChecked = try call.isOnlyChecked()
        // Only a stream compares its totals, but no write accepts an invalid parameter.
        _ = try call.control()
        let document = Array(call.body.dropFirst(TextDecoder.markLength(of: call.body)))
        if isOnlyChecked { return .document(try await check(document, kind: kind, call.caller), language) }
        return .counted(try await node.submit(document, kind: kind, caller: call.caller), language)
    }

    private func check(
        _ document: [UInt8], kind: String?, _ caller: Caller
    ) async throws(NodeError) -> SubmissionOutcome {
        let intake = try await node.openIntake(kind: kind, counting: .only, caller: caller)
        try await intake.send(DocumentLines(bytes: document, lines: [0..<document.count]))
        await intake.finish()
        guard let outcome = try await intake.next()?.first else {
            throw NodeError(.inner, "The document was not checked. Nothing was stored.", remedy: "Try again.")
        }
        // Callers read the member `sound`, also for a duplicate.
        if case .repeated = outcome { return .sound(warnings: []) }
        return outcome
    }

    private func correct(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let language = try call.language()
        try call.refuseDryRun()
        let request: CorrectionRequest = try call.request()
        let changes = try Nesting.bytes(of: request.fields)
        let correction = Correction(number: call.name("number"), reason: request.reason, changes: changes)
        return .counted(try await node.correct(correction, caller: call.caller), language)
    }

    // MARK: Records

    private func list(_ call: ServiceCall) async throws(NodeError) -> Answer {
        var filter = RecordFilter(
            territory: call.query["territory"], kind: call.kind, after: call.query["after"],
            limit: try call.limit())
        filter.first = FirstDocument(
            day: try call.day("day"), sender: call.query["sender"], document: call.query["document"],
            caseNumber: call.query["case"], numbers: call.query["number"].map { [$0] } ?? [])
        filter.isNewestFirst = call.query["newest"] == "true"
        filter.reach = call.caller.reach
        // Courts publish their acts under the numbers of cases, so such a number names a person.
        let seesPersons = call.caller.seesPersons
        if !seesPersons, let field = ["case", "number"].first(where: { call.query[$0] != nil }) {
            throw NodeError(
                .forbidden, "Your role sees no persons, so it cannot search by this number. Nothing was shown.",
                remedy: "Search by day, sender or document id.", field: field)
        }
        if call.operation == .findPlate {
            let plate = call.query["plate"] ?? ""
            guard !SearchTerm.compact(plate).isEmpty else {
                throw NodeError(.invalid, "Give the whole number plate, such as 123ABC02.", field: "plate")
            }
            // The audit log entry must have room for the numbers of a page.
            (filter.plate, filter.limit) = (plate, min(filter.limit, Limits.listLines))
        }
        var list = try await node.records(filter)
        if filter.plate != nil { try await node.auditSearch(finding: list.records, call.caller) }
        for place in list.records.indices where !seesPersons { list.records[place].caseNumber = nil }
        if call.query["about"] == "true" {
            let values = try node.clearValues(of: list.records.map { $0.number ?? $0.provisional }, for: call.caller)
            for (place, about) in values.enumerated() { list.records[place].about = about }
        }
        return .value(list)
    }

    private func describe(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let numbers = try call.required("numbers", "numbers of records with commas between them").split(separator: ",")
        guard numbers.count <= Limits.listLines else {
            throw NodeError(
                .invalid, "The request has too many numbers. Nothing was shown.",
                remedy: "Ask for at most \(Limits.listLines) records at once.", field: "numbers")
        }
        return .list(try await node.descriptions(of: numbers.map(String.init), caller: call.caller))
    }

    // MARK: Discrepancies

    private func listDiscrepancies(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let after = try call.query["after"].map { text throws(NodeError) in
            guard let place = DiscrepancyCursor(text: text) else {
                throw NodeError(
                    .invalid, "after is \(text).", remedy: "Give `next` of the previous page.", field: "after")
            }
            return place
        }
        let filter = DiscrepancyFilter(
            territory: call.query["territory"], kind: call.kind, limit: try call.limit(), after: after)
        return .value(try await node.discrepancies(filter, caller: call.caller))
    }

    private func resolve(_ call: ServiceCall) async throws(NodeError) -> Answer {
        let language = try call.language()
        let request: ResolveRequest = try call.request()
        let choice: Resolution.Choice =
            if let value = request.value { .value(value.bytes()) } else { .candidate(Int(request.candidate ?? 0)) }
        let resolution = Resolution(
            number: call.name("number"), field: request.field, choice: choice, reason: request.reason)
        return .counted(try await node.resolve(resolution, caller: call.caller), language)
    }
}

extension Answer {
    /// Answer to a document that was submitted to be stored. The metrics count it.
    static func counted(_ outcome: SubmissionOutcome, _ language: Language) -> Answer {
        Instruments.count([outcome])
        return .document(outcome, language)
    }
}

extension ServiceCall {
    /// Ignoring `check=only` would store an amendment that the caller only wanted to try.
    fileprivate func refuseDryRun() throws(NodeError) {
        guard query["check"] == "only" else { return }
        throw NodeError(
            .invalid, "This request has no dry run. Nothing was changed.",
            remedy: "To store the change, omit check=only.", field: "check")
    }
}
