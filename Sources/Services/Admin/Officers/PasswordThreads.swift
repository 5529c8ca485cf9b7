import Contract
import NodeBase

/// Separate threads for password hashes. A hash takes a tenth of a second of one core and 32 MiB.
final class PasswordThreads: Sendable {
    static let shared = PasswordThreads()

    private let threads = WorkThreads("passwords", threads: 2, waitingMost: 64)

    /// Runs `body` on one of these threads. Throws `.busy` if too many hashes wait already.
    func run<Value: Sendable>(_ body: @Sendable () -> Value) async throws(NodeError) -> Value {
        guard let value = await threads.run({ () async -> Value in body() }) else {
            throw NodeError(
                .busy, "Too many officers are signing in. Nothing was done.", remedy: "Try again in a few seconds.")
        }
        return value
    }
}
