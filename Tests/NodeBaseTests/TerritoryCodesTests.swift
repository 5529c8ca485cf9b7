import Contract
@testable import NodeBase
import Testing

/// Codes of territories in requests.
struct TerritoryCodesTests {
    private let codes = TerritoryCodes(
        seated: ["KZ-75", "kz-39"], added: ["MIL"], closed: ["KZ-10": "act 12-o"],
        regions: ["KZ-10", "KZ-39", "KZ-75", "KZ-79"])

    @Test(arguments: [
        ("KZ-75", "KZ-75"), ("KZ-79", "KZ-79"), ("kz-79", "KZ-79"), ("MIL", "MIL"), ("mil", "MIL"),
        // The first node of this body joined with a wrong spelling. Later nodes must join the same body.
        ("kz-39", "kz-39"), ("KZ-39", "kz-39"), ("KZ 39", "kz-39"),
        (" KZ-75", "KZ-75"), ("КZ–75", "KZ-75"), ("kz79", "KZ-79"),
    ])
    func aKnownCodeIsSpelledAsByItsFirstNode(code: String, spelling: String) throws {
        #expect(try codes.spelling(of: code) == spelling)
    }

    @Test func anUnknownCodeIsRefusedWithTheNearestKnownCode() throws {
        let error = #expect(throws: NodeError.self) { try codes.spelling(of: "KZ-799") }
        #expect(try #require(error).sentence.contains("The nearest code is KZ-79"))
        let far = #expect(throws: NodeError.self) { try codes.spelling(of: "OSTANA") }
        #expect(try #require(far).sentence.contains("nearest") == false)
    }

    @Test(arguments: ["kz-10", "KZ-1O", "", "A B", "Әскер", "centre", "Centre", "KZ", "-", "KZ-7S", "KZ-750", "kz57"])
    func noBodyIsAddedUnderAClosedReservedOrMalformedCode(code: String) {
        #expect(throws: NodeError.self) { try codes.spelling(ofNew: code) }
    }

    @Test func aLookAlikeNeverBecomesASecondBody() throws {
        #expect(try ["kz 79", "М1L", "NAVY"].map { try codes.spelling(ofNew: $0) } == ["KZ-79", "MIL", "NAVY"])
        #expect(try ["KZ-TR", "KZ-80"].map { try codes.spelling(ofNew: $0) } == ["KZ-TR", "KZ-80"])
        #expect(try codes.spelling(ofOpenOrClosed: "kz-10") == "KZ-10")
    }

    @Test func aClosedBodyGetsNoToken() throws {
        let error = #expect(throws: NodeError.self) { try codes.spelling(of: "KZ-10") }
        #expect(try #require(error).sentence.contains("KZ-10 was closed by act 12-o"))
    }
}
