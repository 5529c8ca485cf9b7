package import Contract
import Law
package import Logging
import NodeBase
import Synchronization
import Transport

/// Reason why connecting to an address of the centre failed.
struct LinkFault: Hashable, Sendable {
    var cause: LineFaultAnswer.Cause
    /// Clause about the address, such as "no program listens there".
    var reason: String
}

extension LinkFault {
    private static let otherAuthorityRemedy = """
        Check that the address is that of this cluster. If the node there was restored, its keys are older than \
        `esep centre member rekey`: restore it with a later backup of the keys, or join a new node to it
        """

    /// Reason for a failed dial.
    init(_ error: TransportError) {
        switch error {
        case .cannotReach(_, let failure):
            let cause: LineFaultAnswer.Cause =
                switch failure {
                case .refused: .refused
                case .unknownHost: .unknownHost
                case .noAnswer, .noRoute, .other: .noAnswer
                }
            self.init(cause: cause, reason: "\(failure)")
        case .badCertificate(let why):
            let way = why == TransportError.otherAuthority ? ". " + Self.otherAuthorityRemedy : ""
            self.init(cause: .certificate, reason: "its certificate is refused: \(why)\(way)")
        // A tunnel without its other end, or a node that stops, accepts a connection and closes it.
        case .closed, .silent: self.init(cause: .noAnswer, reason: "there is no answer (\(error))")
        default:
            self.init(
                cause: .notOfCentre, reason: "the program there does not answer as a node of this centre (\(error))")
        }
    }
}

/// Addresses of the centre whose last dial failed, each with the reason and the time when it first occurred.
package final class LinkFaults: Sendable {
    private struct Known {
        var node: String
        var fault: LinkFault
        var since: UInt64
        /// Causes that were logged since the last connection to the address. An address can alternate between two
        /// causes at each dial.
        var logged: Set<LineFaultAnswer.Cause> = []
    }

    private let known = Mutex<[String: Known]>([:])
    private let logger: Logger

    package init(logger: Logger) {
        self.logger = logger
    }

    /// Notes the result of a dial. Logs it if the cause is new.
    ///
    /// - Parameter node: name of the node at the address; empty if it is not known.
    func note(_ address: String, node: String = "", _ fault: LinkFault) {
        let isNew = known.withLock { known in
            var entry = known[address] ?? Known(node: node, fault: fault, since: SystemClock.wallMilliseconds)
            if entry.fault.cause != fault.cause { entry.since = SystemClock.wallMilliseconds }
            entry.fault = fault
            entry.node = node
            defer { known[address] = entry }
            return entry.logged.insert(fault.cause).inserted
        }
        // A follower is no fault while another node leads.
        guard isNew, fault.cause != .notLeader else { return }
        let name = node.isEmpty ? "the centre" : node
        logger.notice("no connection to \(name) at \(address): \(fault.reason)")
    }

    /// Forgets the fault of an address that is reachable again.
    func clear(_ address: String) { known.withLock { $0[address] = nil } }

    /// Forgets all faults, because the node needs no other connection now.
    func clearAll() { known.withLock { $0 = [:] } }

    /// Returns the faults of these addresses, in their order.
    package func answers(for addresses: [String]) -> [LineFaultAnswer] {
        known.withLock { known in
            addresses.compactMap { address in
                known[address].map { entry in
                    LineFaultAnswer(
                        node: entry.node, address: address, cause: entry.fault.cause, reason: entry.fault.reason,
                        since: Moments.text(milliseconds: entry.since))
                }
            }
        }
    }
}
