import Contract
import Foundation
import Law
import Terminal
import Testing

@testable import ClientCommands

/// Lists of officers as people save them.
struct OfficerFileTests {
    private static let plain = """
        login,name,post,body,role,territory,to
        a.serikova,Серікова Айгүл,registrar,City office,registrar,KZ-75,2027-03-31
        g.isaeva,Isaeva G.,prosecutor,Centre,supervisor,,

        """

    private func rows(_ text: String, areNew: Bool = true) throws -> [OfficerListRequest.Row] {
        try OfficerFile.rows(in: Array(text.utf8), areNew: areNew)
    }

    @Test func aListGivesTheSameOfficersHoweverItWasSaved() throws {
        let (plain, expected) = (Self.plain, try rows(Self.plain))
        #expect(expected.map(\.to) == ["2027-03-31", nil] && expected[0].name == "Серікова Айгүл")
        let numbered = plain.split(separator: "\n").enumerated().map { "\($0 == 0 ? "№" : "\($0)"),\($1)\n" }
        let variants = [
            "\u{FEFF}" + plain.replacing("\n", with: "\r\n").replacing(",", with: ";"),
            "Officers of March\n\n" + plain.replacing(",", with: "\t") + "\t\t\n", numbered.joined(),
            plain.replacing("2027-03-31", with: "31.03.2027").replacing(",supervisor", with: ", Supervisor "),
            plain.replacing("login,name", with: "Логин,ФИО"),
        ]
        for variant in variants { #expect(try rows(variant) == expected, "\(variant)") }
        let wide = [UInt8](try #require(plain.data(using: .utf16)))
        #expect(try OfficerFile.rows(in: wide, areNew: true) == expected)
        #expect(
            try rows(plain, areNew: false) == [.init(login: "a.serikova", to: "2027-03-31"), .init(login: "g.isaeva")])
    }

    @Test(arguments: [
        ("territory,", "teritory,", "Line 1: the column teritory is unknown"),
        (",role,", ",post,", "Line 1: two columns are post"), ("login,", "", "Line 1: neither this nor a later row"),
        ("City office", "City, office", "Line 2: column H is filled"), ("Isaeva G.", "", "Line 3: name is empty"),
        ("2027-03-31", "soon", "Line 2: to is soon"), (",supervisor", ",chief", "Line 3: there is no role chief"),
        (",to\n", ",iin\n", "Line 2: iin has not twelve digits"),
    ])
    func aDoubtfulListIsRefusedWithItsLine(part: String, changed: String, message: String) {
        let failure = #expect(throws: Failure.self) { try rows(Self.plain.replacing(part, with: changed)) }
        #expect(failure?.sentence.hasPrefix(message) == true, "\(String(describing: failure))")
    }

    @Test func aTerritorysListLeavesOutOfficersWhoCannotSignIn() throws {
        func officer(_ login: String, _ territory: String, to: String = "", isDisabled: Bool = false) -> OfficerAnswer {
            var officer = OfficerAnswer(
                login: login, name: "", post: "", body: "", role: "analyst", territory: territory, deputyFor: "",
                from: "2026-01-01", to: to, isDisabled: isDisabled, hasPassword: true, hasCertificate: false,
                tokens: [], act: ActFields(number: "1", date: "2026-01-01", basis: "order"))
            officer.isExposed = login != "a"
            return officer
        }
        let all = [
            officer("a", "KZ-75"), officer("b", "KZ-75", to: "2026-03-31"), officer("c", "KZ-75", to: "2026-03-30"),
            officer("d", "KZ-75", isDisabled: true), officer("e", ""),
        ]
        func chosen(_ territories: [String], onlyExposed: Bool = false) throws -> [String] {
            let day = try #require(Day(text: "2026-03-31"))
            return try OfficerResetList.chosen(from: all, territories: territories, onlyExposed: onlyExposed, on: day)
        }
        #expect(try chosen(["kz-75"]) == ["a", "b"] && chosen(["centre"]) == ["e"])
        #expect(try chosen([], onlyExposed: true) == ["b", "e"])
        #expect(throws: Failure.self) { try chosen(["KZ-57"]) }
    }
}
