import Glibc
import NIOCore
import NIOPosix

/// Reason why an address cannot be reached.
package enum ConnectFailure: Hashable, Sendable, CustomStringConvertible {
    /// The machine answers, but no program listens at the port.
    case refused
    case unknownHost
    /// Neither the machine nor a router has answered in time.
    case noAnswer
    /// The network has no way to the machine.
    case noRoute
    case other(String)

    init(_ error: any Error) {
        switch error {
        case ChannelError.connectTimeout: self = .noAnswer
        case let error as IOError: self.init(code: error.errnoCode, "\(error)")
        case let error as NIOConnectionError:
            self = error.connectionErrors.first.map { ConnectFailure($0.error) } ?? .unknownHost
        default: self = .other("\(error)")
        }
    }

    private init(code: CInt, _ text: String) {
        switch code {
        case ECONNREFUSED: self = .refused
        case ETIMEDOUT: self = .noAnswer
        case EHOSTUNREACH, ENETUNREACH, EHOSTDOWN, ENETDOWN: self = .noRoute
        default: self = .other(text)
        }
    }

    package var description: String {
        switch self {
        case .refused: "no program listens there"
        case .unknownHost: "the host name is unknown"
        case .noAnswer: "there is no answer"
        case .noRoute: "no network leads there"
        case .other(let text): text
        }
    }
}
