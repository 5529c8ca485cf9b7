import Foundation
import TestSupport
import Testing

struct TestScriptTests {
    @Test(arguments: ["test_runner", "test_scripts"])
    func theRunnerTheGateAndTheCachePassTheirOwnTests(module: String) throws {
        let folder = Repository.root.appendingPathComponent("Tests/Scripts").path
        let run = try Tool(
            ["python3", "-B", "-m", "unittest", module], environment: ["PYTHONPATH": folder], seconds: 900)
        #expect(run.status == 0 && !run.output.contains("Ran 0 tests"), "\(run)")
    }
}
