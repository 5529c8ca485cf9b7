import Glibc
import Testing

/// Ways in which a test can end. `test_runner.py` compiles this file.
@main struct Endings {
    static func main() async { await Testing.__swiftPMEntryPoint() as Never }

    @Test(arguments: [1, 2]) func passes(number: Int) { #expect(number > 0) }
    @Test func fails() { Issue.record("on purpose") }
    @Test func exits() { exit(0) }
    @Test(arguments: [Int]()) func hasNoArguments(number: Int) {}
    @Test(.disabled()) func isDisabled() {}
    @Test func isCancelled() throws { try Test.cancel() }
    @Test func hidesAFailure() { withKnownIssue { Issue.record("on purpose") } }
    @Test(.disabled("only with ESEP_NEVER")) func isNotRequested() {}
    @Test(.disabled("needs a tool")) func lacksATool() {}
}
