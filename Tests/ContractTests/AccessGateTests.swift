import Contract
@testable import Portal
import NodeBase
import Testing

/// Tests of the judgement of every operation for every role, before and after officers are required.
@Suite struct AccessGateTests {
    private static let reasons = AccessGate.Reasons(basis: "case 1", purpose: "check")
    private static let unsigned: [AccessGate.Asker] = [.systemAccount, .systemAccountOfTerritory, .stranger]
    /// Operations that the public site needs, beside those of an operator.
    private static let figures: [Contract.Operation] = [.listReports, .listDueReports, .runReport]

    private static func officer(_ role: OfficerRole) -> AccessGate.Asker { .officer(FakeOfficers.officer(role)) }

    /// Returns the right, or the code of the refusal.
    private func judge(
        _ gate: AccessGate, _ operation: Contract.Operation, _ asker: AccessGate.Asker,
        _ reasons: AccessGate.Reasons = reasons
    ) -> Result<Grant, ProblemAnswer> {
        Result { () throws(ProblemAnswer) in
            try gate.grant(of: operation, to: asker) { () throws(ProblemAnswer) in reasons }
        }
    }

    private func code(_ result: Result<Grant, ProblemAnswer>) -> String? {
        if case .failure(let problem) = result { problem.code } else { nil }
    }

    @Test func everyOperationHasARowInTheTable() {
        #expect(AccessTable.operations == Set(Contract.Operation.all.map(\.id)))
    }

    @Test(arguments: [false, true]) func anOfficerHasExactlyTheCellsOfTheRole(areRequired: Bool) {
        let gate = AccessGate(areOfficersRequired: areRequired)
        for operation in Contract.Operation.all {
            for role in OfficerRole.allCases {
                let result = judge(gate, operation, Self.officer(role))
                let cell = AccessTable.grant(of: operation, for: role)
                #expect((try? result.get()) == cell, "\(operation.id) \(role)")
                #expect(code(result) == (cell == nil ? "forbidden" : nil), "\(operation.id) \(role)")
            }
        }
    }

    @Test func untilOfficersAreRequiredOthersKeepTheirRights() {
        let gate = AccessGate(areOfficersRequired: false)
        for operation in Contract.Operation.all {
            for asker in Self.unsigned {
                let isRefused = asker != .systemAccount && operation.row.scope.isOperators
                let result = judge(gate, operation, asker, .init(basis: "", purpose: ""))
                #expect(code(result) == (isRefused ? "operator-only" : nil), "\(operation.id) \(asker)")
            }
        }
    }

    @Test func whenOfficersAreRequiredAStrangerHasExactlyTheCellsOfAnybody() {
        let gate = AccessGate(areOfficersRequired: true)
        for operation in Contract.Operation.all {
            let result = judge(gate, operation, .stranger)
            let cell = AccessTable.grant(of: operation, for: nil)
            #expect((try? result.get()) == cell, "\(operation.id)")
            #expect(code(result) == (cell == nil ? "not-signed-in" : nil), "\(operation.id)")
        }
    }

    @Test func whenOfficersAreRequiredTheSystemAccountIsAnOperator() {
        let gate = AccessGate(areOfficersRequired: true)
        for operation in Contract.Operation.all {
            let own = judge(gate, operation, .systemAccount)
            let anybody = AccessTable.grant(of: operation, for: nil)
            // A system account has no password of its own.
            let cell = operation == .resetOwnPassword ? nil : AccessTable.grant(of: operation, for: .operator)
            let figures = Self.figures.contains(operation) ? Grant(.nation) : nil
            #expect((try? own.get()) == (anybody ?? figures ?? cell), "\(operation.id)")
            let forwarded = judge(gate, operation, .systemAccountOfTerritory)
            let isRefused = anybody == nil && (cell == nil || operation.row.scope.isOperators)
            #expect(code(forwarded) == (isRefused ? "not-signed-in" : nil), "\(operation.id)")
        }
    }

    /// The service that writes the public site runs under the system account of a centre's node.
    @Test func whenOfficersAreRequiredOnlyTheCentresSystemAccountReadsTheFiguresOfTheNation() {
        let gate = AccessGate(areOfficersRequired: true)
        for operation in [Contract.Operation.listPublished, .listEditions, .showEdition] + Self.figures {
            #expect((try? judge(gate, operation, .systemAccount).get())?.reach == .nation, "\(operation.id)")
        }
        for operation in Self.figures {
            #expect(code(judge(gate, operation, .systemAccountOfTerritory)) == "not-signed-in", "\(operation.id)")
            #expect(code(judge(gate, operation, Self.officer(.operator))) == "forbidden", "\(operation.id)")
        }
    }

    @Test func aRefusalNamesTheOperationInWords() {
        let gate = AccessGate(areOfficersRequired: true)
        for operation in Contract.Operation.all {
            for asker in Self.unsigned + OfficerRole.allCases.map(Self.officer) {
                guard case .failure(let problem) = judge(gate, operation, asker) else { continue }
                #expect(problem.detail.contains(" may ") && !problem.detail.contains(operation.id), "\(problem.detail)")
                #expect(!problem.detail.contains("..") && !problem.detail.contains("centre only"), "\(problem.detail)")
            }
        }
    }

    @Test func aMissingReasonIsNamed() {
        let gate = AccessGate(areOfficersRequired: true)
        for operation in Contract.Operation.all {
            for role in OfficerRole.allCases {
                guard let needs = AccessTable.grant(of: operation, for: role)?.needs else { continue }
                func field(_ basis: String, _ purpose: String) -> String {
                    let result = judge(gate, operation, Self.officer(role), .init(basis: basis, purpose: purpose))
                    if case .failure(let problem) = result { return problem.field } else { return "" }
                }
                let hasBoth = needs.contains(.basis)
                #expect(field(" ", "check") == (hasBoth ? "basis" : ""), "\(operation.id) \(role)")
                let hasPurpose = hasBoth || needs.contains(.purpose)
                #expect(field("case 1", "") == (hasPurpose ? "purpose" : ""), "\(operation.id) \(role)")
            }
        }
    }

    @Test(arguments: ["\u{200B}", "\u{2800}", ".", " – "]) func aReasonHasALetterOrADigit(text: String) {
        let gate = AccessGate(areOfficersRequired: true)
        for reasons in [AccessGate.Reasons(basis: text, purpose: "check"), .init(basis: "case 1", purpose: text)] {
            #expect(code(judge(gate, .findPersons, Self.officer(.supervisor), reasons)) == "forbidden")
        }
    }

    /// The parsers of these requests refuse an act without number, date or basis, so the gate need not.
    @Test func everyRequestThatNeedsAnActHasOne() throws {
        for operation in Contract.Operation.all {
            let needsAct = OfficerRole.allCases.contains {
                AccessTable.grant(of: operation, for: $0)?.needs.contains(.act) ?? false
            }
            guard needsAct else { continue }
            guard case .one(let type)? = operation.row.request else {
                Issue.record("\(operation.id) has no request")
                continue
            }
            let request = try #require(type as? any ContractValue.Type)
            let complaint = #expect(throws: ContractError.self) {
                try request.init(bytes: Array(#"{"act":"1","date":"2026-03-03"}"#.utf8))
            }
            #expect(complaint != nil, "\(operation.id)")
        }
    }

    @Test func aProgramOnlySubmitsDocumentsAndFetchesAnswers() {
        let gate = AccessGate(areOfficersRequired: true, territory: "KZ-75")
        var program = FakeOfficers.officer(.registrar)
        program.sender = "S-1"
        for operation in Contract.Operation.all {
            let isAllowed =
                [.submitDocuments, .answerProceeding, .openBox].contains(operation)
                || AccessTable.grant(of: operation, for: nil) != nil
            #expect(
                code(judge(gate, operation, .officer(program))) == (isAllowed ? nil : "forbidden"), "\(operation.id)")
        }
    }

    @Test func anAnalystsTokenReadsOnlyFeedsAndFigures() {
        let gate = AccessGate(areOfficersRequired: true, isInSetup: false)
        var job = FakeOfficers.officer(.analyst)
        job.sender = ""
        for operation in [Contract.Operation.feedFacts, .runQuery, .listPublished] + Self.figures {
            #expect(code(judge(gate, operation, .officer(job))) == nil, "\(operation.id)")
        }
        for operation in [Contract.Operation.submitDocuments, .openBox, .answerProceeding, .takeStep, .showLetter] {
            #expect(code(judge(gate, operation, .officer(job))) == "forbidden", "\(operation.id)")
        }
        #expect(code(judge(gate, .feedFacts, .systemAccount)) == "not-signed-in")
    }

    @Test func theSystemAccountOfAnOfficeWithoutARegistrarOnlySubmits() {
        let gate = AccessGate(areOfficersRequired: true, territory: "KZ-75", letsSystemAccountRegister: true)
        #expect((try? judge(gate, .submitDocuments, .systemAccount).get()) == Grant(.territory))
        #expect(code(judge(gate, .submitDocuments, .stranger)) == "not-signed-in")
        #expect(code(judge(gate, .showRecord, .systemAccount)) == "not-signed-in")
    }

    @Test func afterSetupOptionalOfficersLeaveSettingsAndAccountsGuarded() {
        let gate = AccessGate(areOfficersRequired: false, isInSetup: false)
        for operation in [Contract.Operation.changeConfig, .changeOfficer, .changeOfficers] {
            #expect((try? judge(gate, operation, .systemAccount).get())?.needs == [.secondOfficer], "\(operation.id)")
        }
    }

    /// The request itself is the reason of its answer. The release gate compares the sender.
    @Test func aProgramNeedsNoFurtherReasonForTheAnswerToItsRequest() {
        var program = FakeOfficers.officer(.registrar)
        program.sender = "S-1"
        for forwarder in [nil, "KZ-75"] {
            let gate = AccessGate(areOfficersRequired: true, forwarder: forwarder)
            let result = judge(gate, .answerProceeding, .officer(program), .init(basis: "", purpose: ""))
            #expect((try? result.get())?.reach == .territory)
        }
        let elsewhere = AccessGate(areOfficersRequired: true, territory: "KZ-10")
        #expect(code(judge(elsewhere, .answerProceeding, .officer(program))) == "forbidden")
    }

    @Test func anotherTerritorysNodeDoesNotServeARegistrar() {
        let registrar = Self.officer(.registrar)
        for operation in [Contract.Operation.submitDocuments, .showRecord, .cancelRecord] {
            let own = AccessGate(areOfficersRequired: false, territory: "KZ-75")
            #expect(code(judge(own, operation, registrar)) == nil, "\(operation.id)")
            let other = AccessGate(areOfficersRequired: false, territory: "KZ-71")
            #expect(code(judge(other, operation, registrar)) == "forbidden", "\(operation.id)")
        }
    }

    @Test func aTerritorysNodeNeedsAPassForRightsBeyondTheTerritory() {
        let gate = AccessGate(areOfficersRequired: false, forwarder: "KZ-75")
        var supervisor = FakeOfficers.officer(.supervisor)
        #expect(code(judge(gate, .findPersons, .officer(supervisor))) == "not-signed-in")
        supervisor.pass = "proof"
        #expect(code(judge(gate, .findPersons, .officer(supervisor))) == nil)
        #expect(code(judge(gate, .runReport, Self.officer(.registrar))) == nil)
        #expect(code(judge(gate, .checkProceeding, Self.officer(.supervisor))) == nil, "everybody may do this")
    }

    /// The answer contains the new password, with which the node could sign in at the centre.
    @Test func aTerritorysNodeNeedsAPassForANewPasswordOfANationalOfficer() {
        let gate = AccessGate(areOfficersRequired: true, forwarder: "KZ-75")
        for role in OfficerRole.allCases {
            var officer = FakeOfficers.officer(role)
            let isRegistrar = role == .registrar
            #expect(code(judge(gate, .resetOwnPassword, .officer(officer))) == (isRegistrar ? nil : "not-signed-in"))
            officer.pass = "proof"
            #expect(code(judge(gate, .resetOwnPassword, .officer(officer))) == nil, "\(role)")
        }
    }
}
