import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Runs the scripts of `Tests/Released`, which use the program as the users of each release do.
    @Suite(.serialized) struct ReleasedJobs {
        @Test func theUsualJobsOfEveryReleaseStillWork() throws {
            let script = Repository.root.appendingPathComponent("Tests/Released/run").path
            let run = try Tool([script, Program.path], seconds: 900)
            #expect(run.status == 0 && run.output.hasSuffix("all jobs work\n"), "\(run)")
        }

        @Test func eachReleaseWithAListOfNamesHasItsJobs() throws {
            let lists = try Repository.files(under: "Tests/Released", suffix: ".txt")
            let scripts = try Repository.files(under: "Tests/Released", suffix: ".sh")
            #expect(!lists.isEmpty)
            #expect(lists.filter { !scripts.contains($0.replacing(".txt", with: ".sh")) } == [])
        }
    }
}
