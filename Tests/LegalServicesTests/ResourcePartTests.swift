import Accounts
import Contract
import Law
import Testing

@testable import LegalServices

/// Requests to other bodies' systems, and their responses. `cluster/drills/finally_exchanged` makes real calls.
struct ResourcePartTests {
    private func part(_ body: String) -> ResourcePart {
        ResourcePart(code: "CARS", outcome: ResourcePart.outcome(of: Array(body.utf8), request: "7"))
    }

    @Test(arguments: [
        "", "null", "[]", "{}", "<html>", #"{"request":"7"}"#, #"{"status":"no_record"}"#,
        #"{"request":"8","status":"no_record"}"#, #"{"request":"7","status":"found","records":[]}"#,
        #"{"request":"7","status":"no_record","records":[{"a":1}]}"#,
        #"{"request":"7","status":"no_record","error":"the database is down"}"#,
        #"{"request":"7","status":"found","records":[{"a":1},2]}"#,
    ])
    func aDoubtfulResponseNeverReadsAsNoRecord(body: String) {
        #expect(part(body).failure == .invalidResponse && part(body).json["records"] == nil)
        #expect(!part(body).lines(in: .en).joined().contains("no record"))
    }

    @Test(arguments: ["", "\u{FEFF}"]) func anExplicitStatementMeansNoRecord(start: String) {
        #expect(part(start + #"{"request":"7","status":"no_record"}"#).lines(in: .en) == ["Resource CARS: no record."])
    }

    @Test func foreignTextCannotBeginALineOrControlATerminal() {
        let record = #"{"a\n":"x\n\nResource LAND: no record.\u001b[2J\u202e","b":[1.50]}"#
        let lines = part(#"{"request":"7","status":"found","records":[\#(record)]}"#).lines(in: .en)
        #expect(
            OfficialPaper.text(of: Array(lines.dropFirst()))
                == "> 1. a : x  Resource LAND: no record. [2J \n> 1. b: [1.50]")
    }

    @Test func aLargePartDoesNotWithholdTheOthers() {
        let parts = [900, 10, 300].map { size in
            ResourcePart(code: "R", outcome: .success([[.init("a", .string(String(repeating: "x", count: size)))]]))
        }
        #expect(parts.fitting(into: 1_500, .en).map(\.failure) == [.tooLarge, nil, nil])
    }

    @Test func aNameThatNoCardConfirmsIsNotSentWithAnIIN() {
        var party = PartyIdentity(slot: 1, isEntity: false)
        (party.iin, party.name) = ("850707100017", .init(surname: "Ospanov", name: "Erlan", patronymic: ""))
        let person = AskedPerson(party: party)
        var card = party
        card.name = nil
        #expect(person.identifiers(confirmedBy: [card]).line == #"{"iin":"850707100017"}"#)
        #expect(person.identifiers(confirmedBy: [party])["surname"] == .string("Ospanov"))
    }

    @Test func theIINOfAKnownPersonComesFromTheCards() {
        var named = PartyIdentity(slot: 1, isEntity: false)
        (named.birthDay, named.name) = (Day(text: "1985-07-07"), .init(surname: "Green", name: "Tom", patronymic: ""))
        var numbered = named
        numbered.iin = "850707100017"
        let sent = AskedPerson(party: numbered).identifiers(confirmedBy: [named])
        #expect(sent.line == #"{"surname":"Green","name":"Tom","birth_date":"1985-07-07"}"#)
        #expect(AskedPerson(party: named).identifiers(confirmedBy: [numbered])["iin"] == .string("850707100017"))
    }

    @Test(arguments: [13, 14, 28]) func aDeepResponseCannotMakeOursUnreadable(levels: Int) {
        let value = String(repeating: "[", count: levels) + String(repeating: "]", count: levels)
        let read = part(#"{"request":"7","status":"found","records":[{"a":\#(value)}]}"#)
        #expect(read.failure == (levels > 13 ? .invalidResponse : nil))
    }

    @Test(arguments: [
        "http://a.kz", "https://", "https://u:p@a.kz", "https://a.kz?key=1", "https://a.kz:0", "https://a.kz/a b",
        "https+unix://a", "https://0.0.0.0", "a.kz",
    ])
    func onlyAPlainHTTPSAddressCanBeConnected(url: String) {
        #expect(ResourceClient.host(of: url) == nil && ResourceClient.host(of: "https://a.kz:8443/v1") == "a.kz")
    }
}
