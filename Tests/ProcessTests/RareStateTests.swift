import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Opens the rare states that releases stored. The script `make` beside each archive writes it.
    @Suite(.serialized) struct RareStates {
        @Test func rareStatesOfAReleaseOpenAndContinue() throws {
            let script = Repository.root.appendingPathComponent("Tests/Archive/rare/run").path
            let run = try Tool([script, Program.path], seconds: 900)
            #expect(run.status == 0 && run.output.hasSuffix("all rare states continue\n"), "\(run)")
        }

        @Test func logsThatRelease6BrokeAreGapsUntilTheUpgradeRecoversThem() throws {
            let script = Repository.root.appendingPathComponent("Tests/Archive/broken/run").path
            let run = try Tool([script, Program.path], seconds: 900)
            #expect(run.status == 0 && run.output.hasSuffix("all broken logs have recovered\n"), "\(run)")
        }
    }
}
