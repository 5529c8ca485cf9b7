import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Opens the rare states that release 5.0.0 stored (`Tests/Archive/rare/make` writes the archive).
    @Suite(.serialized) struct RareStates {
        @Test func rareStatesOfAReleaseOpenAndContinue() throws {
            let script = Repository.root.appendingPathComponent("Tests/Archive/rare/run").path
            let run = try Tool([script, Program.path], seconds: 900)
            #expect(run.status == 0 && run.output.hasSuffix("all rare states continue\n"), "\(run)")
        }
    }
}
