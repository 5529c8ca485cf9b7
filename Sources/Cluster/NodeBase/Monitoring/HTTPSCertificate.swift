import Storage
import Synchronization

/// Certificates for HTTPS that the operator gave to this process. Only the portal reads their files. The node tells the
/// centre when one of them ends soon, and a territory asks for the next one.
package final class HTTPSCertificate: Sendable {
    package typealias Source = @Sendable () -> (nearEnd: UInt64, due: [UInt8]?, served: [UInt8]?)

    package static let shared = HTTPSCertificate()

    private let source = Mutex(Callback<Source>({ (0, nil, nil) }))

    /// First end of such a certificate in Unix seconds, if it is near. Otherwise 0.
    package var nearEnd: UInt64 { source.withLock { $0 }.call().nearEnd }

    /// Certificate of the network API (DER), if two thirds of its life are over.
    package var due: [UInt8]? { source.withLock { $0 }.call().due }

    /// Certificate that the network API presents (DER), whoever signed it.
    package var served: [UInt8]? { source.withLock { $0 }.call().served }

    /// - Parameter read: returns the present values.
    package func watch(_ read: @escaping Source) { source.withLock { $0 = Callback(read) } }
}
