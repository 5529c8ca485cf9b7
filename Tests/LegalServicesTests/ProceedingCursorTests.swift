import Law
import Records
import Testing

@testable import LegalServices
@testable import NodeBase

struct ProceedingCursorTests {
    @Test func aPlaceIsReadAsItWasWritten() throws {
        let opening = LogAddress(author: AuthorNumber(2), index: 7)
        for until in [nil, Day(20_000)] {
            let place = ProceedingCursor(until: until, opening: opening)
            #expect(try ProceedingCursor(text: place.text) == place)
        }
    }

    @Test(arguments: ["", "a", "-1", "1.", "1.2.3"]) func aMalformedPlaceIsRefused(text: String) {
        #expect(throws: NodeError.self) { try ProceedingCursor(text: text) }
    }
}
