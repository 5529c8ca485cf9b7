import Synchronization

/// Certificates for HTTPS that the operator gave to this process. Only the portal reads their files. The node tells the
/// centre when one of them ends soon.
package final class HTTPSCertificate: Sendable {
    package static let shared = HTTPSCertificate()

    private let source = Mutex<@Sendable () -> UInt64>({ 0 })

    /// First end of such a certificate in Unix seconds, if it is near. Otherwise 0.
    package var nearEnd: UInt64 {
        let read = source.withLock { $0 }
        return read()
    }

    /// - Parameter nearEnd: returns the present value of `nearEnd`.
    package func watch(_ nearEnd: @escaping @Sendable () -> UInt64) { source.withLock { $0 = nearEnd } }
}
