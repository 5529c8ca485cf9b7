import Contract
import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Commands that a role may use. An auditor reads each `access.refused` in the journal as an attempt.
    @Suite(.serialized) struct AllowedCommands {
        /// Words of a command, and the operation whose right allows it. `WHY` stands for basis and purpose.
        private typealias Line = (words: String, operation: Contract.Operation)

        /// Commands that ask for more than their operation, and one without its reasons.
        private static let composed: [Line] = [
            ("person find --iin 850707100017 WHY", .findPersons), ("account show ENTRY WHY", .showAccount),
            ("report run DTP-1 --period 2026-03", .runReport), ("cluster config", .showConfig),
            ("journal evidence --policies PO-1 WHY", .listOfficers), ("record show RECORD", .showRecord),
        ]
        private static let others: [Line] = [
            ("node status", .showNode), ("cluster status", .showStatus), ("cluster check", .checkCluster),
            ("centre member list", .listMembers), ("territory list", .listTerritories),
            ("territory show", .showTerritory), ("bundle status", .listBundles), ("officer list", .listOfficers),
            ("approve list", .listApprovals), ("record list", .listRecords), ("record show RECORD WHY", .showRecord),
            ("record history RECORD WHY", .showHistory), ("record paper RECORD WHY", .showRecord),
            ("record correct RECORD --set initiator=Police --reason ERR WHY", .correctRecord),
            ("discrepancy list WHY", .listDiscrepancies), ("finding list", .listFindings),
            ("reconciliation list", .listReconciliation), ("sender list", .listSenders),
            ("resource list", .listResources), ("held list WHY", .listHeld),
            ("sender missing --period 2026-03", .listMissing), ("sender league --period 2026-03", .listPunctuality),
            ("sender sample POL-KZ-39 --period 2026-03", .sampleRecords),
            ("generate --territory KZ-39 --seed 1 --count 1", .listEditions), ("person conflicts WHY", .listConflicts),
            ("person candidates WHY", .listCandidates), ("account list WHY", .listAccounts),
            ("account count", .countAccounts), ("report list", .listReports), ("report due", .listDueReports),
            ("collection list", .listCollections), ("product build --to FOLDER/site", .listPublished),
            ("product withheld", .listWithheld),
            ("feed analysis", .feedFacts), ("catalogue show WN-1", .showKind), ("catalogue codes region", .listCodes),
            ("catalogue editions", .listEditions), ("desk list", .listProceedings),
            ("desk searches", .listLimitations), ("desk applicants", .listApplicants),
            ("account undecided WHY", .listStandings),
            ("desk show RECORD", .showProceeding), ("desk letter RECORD WHY", .showLetter),
            ("desk answer RECORD WHY", .answerProceeding), ("desk take RECORD outcome=REFUSED", .takeStep),
            ("personal plan --iin 850707100017 WHY", .planPersonal), ("personal status", .listPersonal),
            ("personal expired WHY", .listExpired), ("personal disclose --iin 850707100017 WHY", .disclosePerson),
            ("outbox list", .listOutbox), ("outbox take FOLDER/letters", .changeOutbox),
            ("journal show", .showJournal), ("journal heads", .listHeads), ("journal proof RECORD", .proveEntry),
        ]

        @Test func noCommandThatAsksForMoreThanItsAnswerWritesARefusal() throws {
            try walk(Self.composed, as: [.registrar, .requester])
        }

        @Test(.enabled(if: LongRun.isWanted, LongRun.reason))
        func noAllowedCommandOfAnyRoleWritesARefusal() throws {
            try walk(Self.composed + Self.others, as: OfficerRole.allCases)
        }

        private func walk(_ lines: [Line], as roles: [OfficerRole]) throws {
            let cluster = try TestCluster()
            let centre = cluster.centre
            let places = try Self.fill(cluster)
            for role in roles {
                let run = try Self.signIn(role, cluster)
                for (words, operation) in lines where AccessTable.grant(of: operation, for: role) != nil {
                    // The evidence also needs the journal.
                    if words.hasPrefix("journal"), AccessTable.grant(of: .showJournal, for: role) == nil { continue }
                    let filled = places.reduce(words) { $0.replacing($1.key, with: $1.value) }
                    let result = try run(filled.split(separator: " ").map(String.init))
                    #expect(result.status != 64 && !result.errors.contains("may not"), "\(role) \(words): \(result)")
                    #expect(!result.output.contains("not known whether territories"), "\(role) \(words): \(result)")
                }
                // Each role lacks one of these rights, so the journal is seen to record attempts.
                #expect(try run(role == .operator ? ["account", "count"] : ["node", "trust-clock"]).status == 1)
            }
            let refused = try centre.json(["journal", "show", "--action", "access.refused"]).list
            #expect(
                refused.map { "\($0["officer"].text ?? "") \($0["purpose"].text ?? "")" }
                    == roles.map { "officer:\($0.rawValue) \($0 == .operator ? "countAccounts" : "trustClock")" })
        }

        /// Registers a search. Returns the values of the capital words in the commands.
        private static func fill(_ cluster: TestCluster) throws -> [String: String] {
            let centre = cluster.centre
            let desk = try Desk(cluster.join("KZ-39"))
            let record = try desk.register(desk.card("WN-1"))
            var entry: String?
            try untilTrue("the centre has the search") {
                let listed = try centre.run(["account", "list", "--type", "3", "--json"])
                entry = listed.status == 0 ? try listed.json.list.first?["number"].text : nil
                return entry != nil
            }
            return [
                "WHY": "--basis case-1 --purpose check", "RECORD": record, "ENTRY": entry ?? "",
                "FOLDER": cluster.folder.url.path,
            ]
        }

        /// Adds an officer of KZ-39 and signs in at the centre. Returns a function that runs commands in that session.
        private static func signIn(_ role: OfficerRole, _ cluster: TestCluster) throws -> ([String]) throws ->
            Program.Result
        {
            let centre = cluster.centre
            guard role == .registrar else {
                let person = try SecondOfficer.Person(role.rawValue, role.rawValue, at: centre)
                #expect(try person.signIn(at: centre) == 0)
                return { try person.run($0, at: centre) }
            }
            let words = "officer add registrar --role registrar --territory KZ-39 --name A --post clerk --body Office"
            let added = try centre.json(words.split(separator: " ").map(String.init) + ["--act", "7", "--basis", "b"])
            let sessions = try TemporaryFolder()
            func run(_ words: [String], input: String? = nil) throws -> Program.Result {
                try Program.run(
                    words + ["--data", centre.directory], input: input.map { Array($0.utf8) },
                    environment: ["XDG_RUNTIME_DIR": sessions.url.path])
            }
            let password = try #require(added["password"].text)
            #expect(try run(["sign-in", "registrar", "--password", "-"], input: password + "\n").status == 0)
            return { try run($0) }
        }
    }
}
