import Contract
package import NodeBase
import Roles
import Storage
import Transport
package import Wire

/// Messages of bundles that concern the node and not its log. The same messages are sent over connections.
extension CentreLink {
    /// Returns the node's program, its condition, and the certificate of its network API if that is due.
    package func reports(wallMilliseconds: UInt64) -> [Message] {
        let greeting = Greeting(
            version: Wire.Limits.version, cluster: node.seat.cluster, software: Release.software, level: .newest,
            wallMilliseconds: wallMilliseconds)
        let web = HTTPSCertificate.shared.due.map { [Message.webCertificate(NodeCertificates.text(of: [$0]))] }
        return [.greeting(greeting), .nodeReport(reporting.report)] + (web ?? [])
    }

    /// Stores the addresses, the key for bundles or the certificate in a message of a receipt.
    package func take(carried message: Message) throws(NodeError) {
        switch message {
        case .centre(let map):
            guard addresses.admits(map) else {
                throw .foreignBundle("it comes from a centre that a recovery has replaced")
            }
            if !node.lines.line.isOpen { addresses.learn(map, at: nil) }
        case .bundleKey(let epoch):
            try NodeError.translated(BundleKeys(keyring: node.keyring).learn(epoch.number, key: epoch.key))
        case .webCertificate(let next):
            // A receipt can come after a later one.
            if HTTPSCertificate.shared.due != nil { reporting.web.install(next, logger) }
        default: throw .changedBundle("it has a message that belongs in no receipt")
        }
    }
}
