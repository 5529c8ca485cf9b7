import Basics
import Testing

struct EscapingTests {
    @Test func signsAreEscapedAlsoBesideCombiningMarks() {
        let escaped = "a'\u{301}\u{D4E}'b".escaping(["'": "''", "b": ""])
        #expect(Array(escaped.utf8) == Array("a''\u{301}\u{D4E}''".utf8))
    }
}
