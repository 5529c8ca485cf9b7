package import Contract
import Synchronization
package import Terminal

/// Request that got no response.
package struct ConnectionFailure: Error {
    package var failure: Failure
    /// True if the node certainly did not receive the request.
    package var isUnsent: Bool

    package init(_ failure: Failure, isUnsent: Bool) {
        self.failure = failure
        self.isUnsent = isUnsent
    }

    /// Returns the message for the user, which says whether a write can have taken effect.
    func explained(isRead: Bool) -> Failure {
        guard !isRead, !isUnsent else { return failure }
        return Failure(failure.sentence, remedy: "The change may have been made: check before you repeat the command.")
    }
}

/// Cases in which a request may be sent to another node. Any request may be if no node has started on it.
package enum RetryRule: Sendable {
    /// Also after a lost response.
    case read
    /// Also after a node has responded that it is unavailable and did nothing.
    case write
    /// In no further case, because even a failed attempt can use up an approval or a TOTP code.
    case singleUse

    package init(_ operation: Contract.Operation) {
        switch operation.row.effect {
        case .reads: self = .read
        case .writes: self = .write
        case .writesOnce: self = .singleUse
        }
    }

    func allowsRetry(after problem: ProblemAnswer) -> Bool {
        ["no-leader", "starting", "stopping"].contains(problem.code)
            && (self == .read || self == .write && problem.isDefinite)
    }
}

/// Interchangeable nodes, in the order in which a client tries them.
package final class Failover: Sendable {
    private let addresses: Mutex<[String]>
    /// False for the nodes of a territory, where a page cursor is valid at one node only.
    private let areReplicas: Bool
    /// Time after which an unavailable cluster gets no further attempt. An election takes less.
    private let patience: Duration

    package init(_ addresses: [String], areReplicas: Bool, patience: Duration = .seconds(4)) {
        precondition(!addresses.isEmpty)
        self.addresses = Mutex(addresses)
        self.areReplicas = areReplicas
        self.patience = patience
    }

    var current: String { addresses.withLock { $0[0] } }

    /// Sends a request to one node after another, as far as `rule` allows it.
    ///
    /// - Parameter hasCredential: true if the request has a session or token, which only some nodes may know.
    package func send<Value>(
        _ rule: RetryRule, hasCredential: Bool, _ request: (_ address: String) async throws -> Value
    ) async throws -> Value {
        let deadline = ContinuousClock.now + patience
        var queue = addresses.withLock { $0[...] }
        var refusal: ProblemAnswer?
        var failures: [Failure] = []
        while let address = queue.popFirst() {
            do {
                let value = try await request(address)
                addresses.withLock { all in all = [address] + all.filter { areReplicas && $0 != address } }
                return value
            } catch let lost as ConnectionFailure {
                guard lost.isUnsent || rule == .read else { throw lost.explained(isRead: false) }
                failures.append(lost.failure)
            } catch let problem as ProblemAnswer where problem.status == 401 && hasCredential {
                refusal = refusal ?? problem
            } catch let problem as ProblemAnswer where rule.allowsRetry(after: problem) {
                guard ContinuousClock.now < deadline else { throw problem }
                queue.append(address)
                try await Task.sleep(for: .milliseconds(100))
            }
        }
        if let refusal { throw refusal }
        throw Failure(joining: failures)
    }
}

extension Failure {
    /// Combines the failures of several addresses. Each sentence and remedy appears once.
    init(joining failures: [Failure]) {
        var seen: Set<String> = []
        self.init(
            failures.map(\.sentence).filter { seen.insert($0).inserted }.joined(separator: "\n"),
            remedy: failures.map(\.remedy).filter { seen.insert($0).inserted }.joined(separator: "\n  "))
    }
}
