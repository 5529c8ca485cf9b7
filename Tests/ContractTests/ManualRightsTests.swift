import Contract
import Foundation
import Law
import TestSupport
import Testing

/// Compares the table of rights with what the manual for officers says of each role.
struct ManualRightsTests {
    /// Returns the rows about roles in a section of the manual, without the names of the roles.
    private static func rows(of section: String) throws -> [OfficerRole: [String]] {
        let sections = try Repository.text(of: "ops/docs/using/start.md").components(separatedBy: "\n## ")
        let text = try #require(sections.first { $0.hasPrefix(section + "\n") })
        var rows: [OfficerRole: [String]] = [:]
        for line in text.split(separator: "\n") {
            let cells = line.split(separator: "|").map { $0.trimmingCharacters(in: CharacterSet(charactersIn: " `")) }
            if let role = cells.first.flatMap(OfficerRole.init) { rows[role] = Array(cells.dropFirst()) }
        }
        return rows
    }

    /// Operations that show persons. Their requests have a purpose, which the journal keeps.
    private static let showing = Contract.Operation.all.filter { operation in
        let hasPurpose =
            operation.row.query.contains { $0.name == "purpose" } || operation.row.example?["purpose"] != nil
        // The whole journal has numbers of subjects only. Who looked at one person is another right.
        // The feed and queries have no names either. The manual warns of their rows.
        return hasPurpose && ![.showJournal, .feedFacts, .runQuery, .listQueryCards].contains(operation)
    }

    /// - Parameter seen: what the manual says under "sees persons".
    private static func isPromised(_ grant: Grant, to operation: Contract.Operation, _ seen: String) -> Bool {
        let needsBasis = grant.needs.contains(.basis)
        return switch seen {
        case "of the territory": grant.reach == .territory
        case "all, with a basis": needsBasis
        case "those searched for":
            needsBasis && (grant.reach == .found || [.findPersons, .checkWanted, .checkWantedList].contains(operation))
        case "none": grant.reach == .decided
        default: false
        }
    }

    @Test func eachRoleSeesOnlyThePersonsThatTheManualNames() throws {
        let roles = try Self.rows(of: "Roles")
        #expect(Set(roles.keys) == Set(OfficerRole.allCases) && Self.showing.count > 10)
        for (role, cells) in roles {
            for operation in Self.showing {
                guard let grant = AccessTable.grant(of: operation, for: role) else { continue }
                let seen = cells.last ?? ""
                #expect(Self.isPromised(grant, to: operation, seen), "\(role) sees \(seen): \(operation.id)")
            }
        }
    }

    /// The reach `decided` shows no person only as long as this is true.
    @Test func theProceedingsOfAnalystsAreAboutNoPerson() throws {
        let proceedings = try Catalogue.embedded().editions.flatMap(\.proceedings).filter { proceeding in
            proceeding.steps.contains { $0.roles.contains(OfficerRole.analyst.rawValue) }
        }
        #expect(!proceedings.isEmpty)
        for proceeding in proceedings {
            #expect(!proceeding.usesOutbox, "\(proceeding.code) has letters to persons")
            #expect(!proceeding.steps.contains { $0.answer?.content == .person }, "\(proceeding.code)")
        }
    }

    @Test func theManualNamesTheRolesWhoseRequestsNeedASecondOfficer() throws {
        let asking = OfficerRole.allCases.filter { role in
            Contract.Operation.all.contains { operation in
                let needs = AccessTable.grant(of: operation, for: role)?.needs ?? []
                return needs.contains(.secondOfficer) || needs.contains(.secondOfficerForSome)
            }
        }
        #expect(try Set(Self.rows(of: "Two-person approval").keys) == Set(asking))
    }
}
