import Foundation
import TestSupport
import Testing

extension ProcessTests {
    /// Commands of officers who have signed in at a real node.
    @Suite struct OfficerCommands {
        @Test func theNodeKnowsTheOfficerUntilTheSignOut() throws {
            let cluster = try TestCluster()
            let centre = cluster.centre
            let first = try SecondOfficer.Person("b.ospanov", at: centre)
            let second = try SecondOfficer.Person("a.serikova", at: centre)
            for person in [first, second] { #expect(try person.signIn(at: centre) == 0) }

            let find = ["person", "find", "--iin", "850707100017", "--basis", "b", "--purpose", "p"]
            let refused = try first.run(find, at: centre)
            #expect(
                refused.status == 1 && refused.errors.contains("operator"), "an operator sees no person: \(refused)")

            let asked = try first.run(["cluster", "token", "--role", "centre"], at: centre)
            #expect(asked.status == 3 && asked.output.isEmpty, "\(asked)")
            #expect(asked.errors.contains("esep approve 1 --data \(centre.directory)"), "\(asked)")
            let listed = try second.run(["approve", "list"], at: centre)
            #expect(listed.output.contains("role: centre"), "\(listed)")
            let approved = try second.run(["approve", "1"], at: centre)
            #expect(approved.status == 0 && approved.output.split(separator: "\n").count == 1, "only the token")

            let disable = ["officer", "disable", second.login, "--act", "7", "--basis", "order"]
            let session = try first.run(disable, at: centre, input: "")
            #expect(session.status == 64 && session.errors.contains("--password -"), "an open desk asks: \(session)")
            let alone = try first.run(disable + ["--password", "-"], at: centre, input: first.nextCredentials)
            #expect(alone.status == 3 && alone.errors.contains("if nobody objects"), "\(alone)")
            #expect(try first.run(["approve", "2"], at: centre).status == 1, "the time for objections is not over")
            let check = try second.run(["cluster", "check"], at: centre)
            #expect(check.output.contains("disables the operator \(second.login)"), "\(check)")
            #expect(try second.run(["approve", "withdraw", "2"], at: centre).status == 0)

            let third = try SecondOfficer.Person("c.dauletov", at: centre)
            #expect(try third.signIn(at: centre) == 0)
            let words = ["--role", "analyst", "--name", "clerk", "--post", "clerk", "--body", "centre"]
            let add = ["officer", "add", "clerk", "--act", "9", "--basis", "order", "--password", "-"] + words
            let waiting = try third.run(add, at: centre, input: third.nextCredentials)
            #expect(waiting.status == 3 && waiting.errors.contains("esep approve 3"), "\(waiting)")
            #expect(waiting.errors.contains("first half of the new password"), "\(waiting)")
            let open = try second.run(["approve", "3"], at: centre, input: "")
            #expect(open.status == 64 && open.errors.contains("--password -"), "an open desk agrees to nobody: \(open)")
            let agreed = try second.run(["approve", "3", "--password", "-"], at: centre, input: second.nextCredentials)
            #expect(agreed.status == 0 && agreed.output.contains("assword"), "\(agreed)")

            #expect(try first.run(["sign-out"], at: centre).status == 0)
            #expect(
                try first.run(find, at: centre).status == 0,
                "the system account may do this until officers are required")
            let wrong = try first.run(["sign-in", first.login, "--password", "-"], at: centre, input: "wrong\n")
            #expect(wrong.status == 1, "\(wrong)")
            #expect(try first.run(["sign-out"], at: centre).output.contains("not signed in"))
        }

        /// Its service runs under the system account, and must see that placed figures have changed.
        @Test func thePublicSiteIsStillWrittenOnceOfficersAreRequired() throws {
            let cluster = try TestCluster()
            let centre = cluster.centre
            for login in ["b.ospanov", "a.serikova"] { _ = try SecondOfficer.Person(login, at: centre) }
            let act = ["--act", "7", "--basis", "order"]
            _ = try centre.done(["cluster", "config", "--officers", "required"] + act)
            let folder = cluster.folder.path("open")
            let build = ["product", "build", "--form", "1-M", "--to", folder]
            let built = try centre.done(build)
            #expect(built.output.contains("files in"), "\(built)")
            #expect(try TestFile.bytes(folder + "/hidden.json") == Array("[]".utf8))
            #expect(FileManager.default.fileExists(atPath: folder + "/en/about.html"))
            _ = try centre.done(["report", "run", "1-M", "--period", "2026-01"])
            #expect(try centre.run(["finding", "list"]).status == 1, "the service does not need this right")
        }
    }
}
