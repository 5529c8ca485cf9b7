import Contract
import Synchronization
import Testing

@testable import Portal

/// Tests of the memory that files may take while officers send them.
struct UploadBudgetTests {
    private let room = UploadBudget(ofOfficer: 10, ofNode: 25)

    /// Returns the code of the refusal; nil if there was room.
    private func send(
        _ bytes: Int, by login: String, _ meanwhile: () async -> Void = {}
    ) async -> String? {
        do throws(ProblemAnswer) {
            try await room.hold(bytes, for: login) { () async throws(ProblemAnswer) in await meanwhile() }
            return nil
        } catch {
            return error.code
        }
    }

    @Test func anOfficerSendsOneLargeFileAtATime() async {
        let first = await send(8, by: "a") {
            #expect(await send(3, by: "a") == "upload-running")
            #expect(await send(2, by: "a") == nil)
            #expect(await send(10, by: "b") == nil)
        }
        #expect(first == nil)
        #expect(await send(10, by: "a") == nil, "the room is free again")
    }

    @Test func theNodeHasALimitForAllOfficers() async {
        _ = await send(10, by: "a") {
            _ = await send(10, by: "b") {
                #expect(await send(6, by: "c") == "uploads-full")
                #expect(await send(5, by: "c") == nil)
            }
        }
        #expect(await send(10, by: "c") == nil)
    }

    @Test func aFailedUploadFreesItsRoom() async {
        for _ in 1...3 {
            await #expect(throws: ProblemAnswer.self) {
                try await room.hold(10, for: "a") { () async throws(ProblemAnswer) in throw .invalid("cut") }
            }
        }
        #expect(await send(10, by: "a") == nil)
    }
}
