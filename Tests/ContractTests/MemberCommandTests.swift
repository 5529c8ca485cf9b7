import ArgumentParser
@testable import ClientCommands
import Contract
import Foundation
import Law
import TestSupport
import Testing
import esep

/// Tests of the commands that show and change the centre's group.
@Suite struct MemberCommandTests {
    private let folder: TemporaryFolder

    init() throws {
        folder = try TemporaryFolder()
    }

    private func run(_ words: String...) async throws { try await run(words) }

    private func run(_ words: [String]) async throws {
        let arguments = ["centre", "member"] + words + ["--data", folder.url.path]
        var command = try #require(try Esep.parseAsRoot(arguments) as? any AsyncParsableCommand)
        try await command.run()
    }

    private static func refused(_ detail: String, field: String = "nodes") -> CannedNode.Answer {
        let problem = ProblemAnswer(code: "refused", status: 422, title: "", detail: Sentence(detail), field: field)
        return CannedNode.Answer(status: 422, body: problem.json)
    }

    private static func change(isDone: Bool) -> CannedNode.Answer {
        let group = GroupAnswer(voters: ["centre-1"], learners: ["centre-2"], quorum: 1, tolerated: 0, live: 1)
        let answer = MemberChangeAnswer(before: group, after: group, isDone: isDone, warning: "")
        return CannedNode.Answer(status: 200, body: answer.json)
    }

    private static func member(_ name: String, role: String) -> GroupMemberAnswer {
        GroupMemberAnswer(
            name: name, number: 2, address: "10.0.0.2:7510", role: role, state: "follower", applied: 10, behind: 90)
    }

    @Test func aPromotionWaitsUntilTheLearnerHasCaughtUp() async throws {
        let members = CannedNode.Answer(status: 200, body: .values([Self.member("centre-2", role: "learner")]))
        let node = try CannedNode(
            directory: folder.url.path,
            [
                Self.refused("centre-2 has not caught up."), members, Self.change(isDone: false),
                Self.change(isDone: true),
            ])
        defer { node.close() }
        try await run("promote", "centre-2")
        #expect(node.requests.count == 4)
        #expect(node.requests.map { $0.contains(#""dry_run":true"#) } == [true, false, true, false])
    }

    @Test(arguments: [[], ["--dry-run"]] as [[String]])
    func aReplacementAndItsDryRunWaitForAnOfflineNode(options: [String]) async throws {
        let (offline, plan) = (Self.refused("centre-2 is not connected now."), Self.change(isDone: false))
        let members = CannedNode.Answer(status: 200, body: .array([]))
        let node = try CannedNode(
            directory: folder.url.path, [offline, members, plan, Self.change(isDone: options.isEmpty)])
        defer { node.close() }
        try await run(["replace", "centre-3", "centre-2"] + options)
        #expect(node.requests.count == 4)
        #expect(node.requests.last?.contains(#""dry_run":true"#) == !options.isEmpty)
    }

    @Test func aPromotionAndAnApprovalAreRepeatedWhileAnAddedNodeCatchesUp() async throws {
        let problem = ProblemAnswer(code: "conflict", status: 409, title: "", detail: "Catching up.", field: "nodes")
        let slow = CannedNode.Answer(status: 409, body: problem.json)
        let empty = CannedNode.Answer(status: 200, body: .array([]))
        let (plan, done) = (Self.change(isDone: false), Self.change(isDone: true))
        let node = try CannedNode(directory: folder.url.path, [plan, slow, empty, plan, done, empty, slow, done])
        defer { node.close() }
        try await run("promote", "centre-2")
        #expect(node.requests.count == 5)
        try await ApproveRequest.parse(["7", "--data", folder.url.path]).execute()
        #expect(node.requests.count == 8)
    }

    @Test func aPromotionWaitsForANodeThatDropsOutAfterTheDryRun() async throws {
        let (plan, offline) = (Self.change(isDone: false), Self.refused("centre-2 is not connected now."))
        let empty = CannedNode.Answer(status: 200, body: .array([]))
        let node = try CannedNode(directory: folder.url.path, [plan, offline, empty, plan, Self.change(isDone: true)])
        defer { node.close() }
        try await run("promote", "centre-2")
        #expect(node.requests.count == 5)
    }

    @Test func aPromotionDoesNotWaitForWhatTimeCannotMend() async throws {
        let node = try CannedNode(
            directory: folder.url.path,
            [Self.change(isDone: false), Self.refused("centre-2 was removed.", field: "")])
        defer { node.close() }
        await #expect(throws: ExitCode(1)) { try await run("promote", "centre-2") }
        #expect(node.requests.count == 2)
    }

    @Test func theMonitorCountsOnlyConnectedVotersThatCanFail() {
        let check = ClusterCheckAnswer(leader: "centre-1", quorum: 2, tolerated: 0, live: 2, verdicts: [])
        let result = PluginResult(check)
        #expect(result.state == .warning && result.line.hasSuffix("live=2 quorum=2 tolerated=0"), "\(result)")
        let stopped = ClusterCheckAnswer(leader: "centre-1", quorum: 2, tolerated: 0, live: 1, verdicts: [])
        #expect(PluginResult(stopped).state == .critical)
    }

    @Test func aLenientSettingIsNamedAndChangesNoExitStatus() {
        var check = ClusterCheckAnswer(leader: "centre-1", quorum: 2, tolerated: 1, live: 3, verdicts: [])
        check.lenientSettings = Setting.lenient(isInSetup: true) {
            $0 == .takesUnregisteredSenders || $0 == .answersLooksWithoutBasis
        }
        for option in ["--unregistered-senders refuse", "--looks-without-basis refuse", "--officers required"] {
            #expect(check.lenientSettings.count { $0.contains(option) } == 1)
        }
        #expect(PluginResult(check).state == .ok)
        let strict = Setting.lenient(isInSetup: false) { $0 != .answersLooksWithoutBasis }
        #expect(!strict.contains { $0.contains(/--(officers|looks-without-basis|unregistered-senders)/) })
    }

    @Test func aSuspensionNamesTheNodesThatItDoesNotReach() {
        let answer = SuspensionAnswer(login: "a", isSuspended: true, isDisabled: false, otherNodes: ["kz-75-2"])
        let text = OfficerText.text(answer)
        #expect(text.contains("does not reach kz-75-2") && text.contains("`esep officer disable a`"))
    }

    /// `qrencode` is replaced by a program that prints its arguments and its input.
    @Test func aSecretIsDrawnWithoutShowingItInTheListOfProcesses() throws {
        let program = folder.path("draw")
        try TestFile.write(Array("#!/bin/sh\necho \"$@\"\ncat\n".utf8), to: program)
        #expect(QRCode.drawing(of: "otpauth://x", program: program) == nil, "the file is not executable")
        try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: program)
        let drawn = try #require(QRCode.drawing(of: "otpauth://x", program: program))
        #expect(String(decoding: drawn, as: UTF8.self) == "--type=ANSIUTF8 --output=-\notpauth://x")
    }
}
