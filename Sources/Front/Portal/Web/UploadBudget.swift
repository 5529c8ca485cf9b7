import Contract
import Synchronization

/// Memory budget for uploads in progress, so that many large files cannot exhaust the node's memory.
///
/// A file holds its reservation from the first byte until the response. After that, `Imports` limits the rows.
final class UploadBudget: Sendable {
    private struct Taken {
        var all = 0
        var byLogin: [String: Int] = [:]
    }

    /// Limits in bytes, for one officer and for all.
    private let ofOfficer: Int
    private let ofNode: Int
    private let full: ProblemAnswer
    private let taken = Mutex(Taken())

    /// - Parameter full: refusal when the room of the node is taken.
    init(ofOfficer: Int, ofNode: Int, full: ProblemAnswer = .uploadsFull) {
        self.ofOfficer = ofOfficer
        self.ofNode = ofNode
        self.full = full
    }

    /// Does the work with an upload of so many bytes, or throws at once if there is no room.
    func hold<Value>(
        _ bytes: Int, for login: String, _ work: () async throws(ProblemAnswer) -> Value
    ) async throws(ProblemAnswer) -> Value {
        if let problem = taken.withLock({ take(bytes, login, from: &$0) }) { throw problem }
        defer {
            taken.withLock { taken in
                taken.all -= bytes
                let rest = (taken.byLogin[login] ?? 0) - bytes
                taken.byLogin[login] = rest > 0 ? rest : nil
            }
        }
        return try await work()
    }

    private func take(_ bytes: Int, _ login: String, from taken: inout Taken) -> ProblemAnswer? {
        let own = taken.byLogin[login] ?? 0
        guard own + bytes <= ofOfficer else { return .uploadRunning }
        guard taken.all + bytes <= ofNode else { return full }
        taken.all += bytes
        taken.byLogin[login] = own + bytes
        return nil
    }
}

extension ProblemAnswer {
    static let uploadRunning = ProblemAnswer(
        code: "upload-running", status: 429, title: "You are already sending a file.",
        detail: "The node receives a limited amount from one officer at a time. Nothing was stored.",
        remedy: "Wait for the page of the other file, and send this one then.")

    static let uploadsFull = ProblemAnswer(
        code: "uploads-full", status: 503, title: "Too many files are being sent.",
        detail: "Other officers are sending large files to this node. Nothing was stored.",
        remedy: "Send the file again in some minutes.")
}
