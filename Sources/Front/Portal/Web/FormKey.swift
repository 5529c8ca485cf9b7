import Crypto
import Foundation
import Glibc
import NodeBase

/// Key by which a node recognises its own forms. It follows from the private key of the node, which only the keyring
/// holds. So a form that was typed before a restart can still be sent.
struct FormKey: Sendable {
    private let key: SymmetricKey

    /// Makes the key. It lasts until the node ends if the node has no private key.
    init(of node: NodeIdentity) {
        // A stored directory can contain an unused key in clear.
        unlink(node.directory + "/pages.key")
        guard let own = node.keyPEM else {
            key = SymmetricKey(size: .bits256)
            return
        }
        let derived = HMAC<SHA256>.authenticationCode(
            for: Array("esep forms".utf8), using: SymmetricKey(data: Array(own.utf8)))
        key = SymmetricKey(data: Array(derived))
    }

    func code(of text: String, _ random: [UInt8]) -> [UInt8] {
        Array(HMAC<SHA256>.authenticationCode(for: random + Array(text.utf8), using: key))
    }
}
