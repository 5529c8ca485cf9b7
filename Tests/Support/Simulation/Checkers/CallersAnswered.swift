import Consensus

/// Checks that every caller gets an answer: done, refused or unknown. A process that ends closes the connections of its
/// callers, which is an answer as well.
package struct CallersAnswered<Process: Hashable & Sendable>: Sendable {
    private struct Caller {
        var process: Process
        var since: UInt64
    }

    private var waiting: [UInt64: Caller] = [:]

    package init() {}

    package mutating func asks(_ request: UInt64, at process: Process, now: UInt64) {
        waiting[request] = Caller(process: process, since: now)
    }

    package mutating func isAnswered(_ request: UInt64) {
        waiting[request] = nil
    }

    package mutating func ends(where hasEnded: (Process) -> Bool) {
        waiting = waiting.filter { !hasEnded($0.value.process) }
    }

    package func hasAnswered(before time: UInt64) -> Bool { waiting.values.allSatisfy { $0.since >= time } }

    /// - Parameter time: callers from before this time must have an answer.
    package func check(before time: UInt64) throws(Violation) {
        guard let (request, caller) = waiting.filter({ $0.value.since < time }).min(by: { $0.key < $1.key }) else {
            return
        }
        throw Violation(
            "every caller is answered",
            "request \(request) has waited at \(caller.process) since \(caller.since / 1_000) ms")
    }
}

extension Replica.Event {
    /// Number of the request for which a caller waits; nil if no caller waits.
    var caller: UInt64? {
        switch self {
        case .propose(let context, _), .change(let context, _, _, _), .read(let context): context
        default: nil
        }
    }
}
