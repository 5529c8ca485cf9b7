import Logging
import NodeBase
import Transport
import Wire

/// Renews the certificate that `esep cert issue` made for a territory's network API.
///
/// The node never changes the operator's files. It stores the next certificate in its own directory, where the portal
/// finds it. The private key stays the same, and never travels.
struct WebRenewal {
    let directory: NodeDirectory

    private static let interval = Duration.seconds(2)
    /// Time until the node asks again. The centre does not answer about the certificate of another CA.
    private static let retry = Duration.seconds(86_400)

    /// Sends a certificate to the centre when it is due, until the task is cancelled.
    func run(on connection: Transport.Connection) async {
        var last: (certificate: [UInt8], at: ContinuousClock.Instant)?
        while !Task.isCancelled {
            if let due = HTTPSCertificate.shared.due,
                last.map({ $0.certificate != due || .now - $0.at > Self.retry }) ?? true
            {
                connection.post(.webCertificate(NodeCertificates.text(of: [due])), .control)
                last = (due, .now)
            }
            do { try await Task.sleep(for: Self.interval) } catch { return }
        }
    }

    func install(_ chain: [UInt8], _ logger: Logger) {
        do {
            try directory.write(chain, to: directory.apiCertificate)
            logger.notice("the certificate of the network API is renewed")
        } catch {
            logger.error("the renewed certificate cannot be written to \(directory.apiCertificate): \(error)")
        }
    }
}
