/// The reason why a connection failed or ended. Its description is for the operator's log.
package enum TransportError: Error, Hashable, Sendable, CustomStringConvertible {
    /// A frame's header or body breaks the format or a limit.
    case badFrame(String)
    /// LZ4 data does not expand to the stated length.
    case badCompression
    /// A message cannot be decoded or is over a limit.
    case badMessage(String)
    /// TLS, a valid certificate or a message in time is missing. Peers need TLS 1.3 and a certificate of the cluster's
    /// authority.
    case refused(String)
    /// The peer uses another version of the wire format.
    case wrongVersion(UInt32)
    case wrongCluster
    /// A peer without a certificate sent something other than a join request.
    case strangerMayOnlyJoin
    /// The peer has sent nothing for this time.
    case silent(milliseconds: Int64)
    case tooManyConnections(limit: Int)
    /// More bytes were waiting to be sent than a connection may hold.
    case backlogFull
    case cannotBind(address: String, reason: BindFailure)
    case cannotReach(address: String, reason: ConnectFailure)
    case badCertificate(String)
    case closed(String)

    /// Creates the reason from the error that ended a connection. A cancelled task closes its connection.
    init(ending error: any Error) {
        self =
            error as? TransportError
            ?? .closed(error is CancellationError ? "this node closed the connection" : "\(error)")
    }

    package var description: String {
        switch self {
        case .badFrame(let what): "not a frame: \(what)"
        case .badCompression: "compressed bytes do not expand to the stated length"
        case .badMessage(let what): "not a message: \(what)"
        case .refused(let why): "refused: \(why)"
        case .wrongVersion(let version): "the peer uses version \(version) of the wire format"
        case .wrongCluster: "the peer belongs to another cluster"
        case .strangerMayOnlyJoin: "a peer without a valid certificate may only send a join request"
        case .silent(let milliseconds): "the peer has sent nothing for \(milliseconds) ms"
        case .tooManyConnections(let limit): "more than \(limit) connections"
        case .backlogFull: "the peer reads too slowly: too many bytes wait to be sent"
        case .cannotBind(let address, let reason): "cannot listen on \(address): \(reason)"
        case .cannotReach(let address, let reason): "cannot reach \(address): \(reason)"
        case .badCertificate(let what): "certificate: \(what)"
        case .closed(let why): "closed: \(why)"
        }
    }
}
