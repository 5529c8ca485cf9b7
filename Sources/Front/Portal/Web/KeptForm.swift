import Crypto
import Foundation

/// Form that arrived after its session had ended. It waits, sealed, in the page on which the officer signs in again, so
/// it lies on no disk, and another officer at the same screen cannot read it.
struct KeptForm: Hashable, Sendable {
    /// Limit for the bytes of a kept form. A correction has each text twice, as it was and as it is now, and a browser
    /// writes a Kazakh or Russian letter in six bytes.
    static let bytesMost = 256 * 1024

    /// Path and query of the page that got the form.
    var target: String
    /// `Content-Type` of the request.
    var type: String
    var body: [UInt8]

    /// Key of the kept forms. It exists until the node stops.
    struct Seal: Sendable {
        private let key = SymmetricKey(size: .bits256)

        func close(_ form: KeptForm) -> String? {
            let plain = Array("\(form.target)\n\(form.type)\n".utf8) + form.body
            return try? AES.GCM.seal(plain, using: key).combined?.base64EncodedString()
        }

        /// Returns nil if another node has sealed the form, or this one before its last start.
        func open(_ text: String) -> KeptForm? {
            guard let data = Data(base64Encoded: text), let box = try? AES.GCM.SealedBox(combined: data),
                let plain = try? AES.GCM.open(box, using: key)
            else { return nil }
            let parts = plain.split(separator: UInt8(ascii: "\n"), maxSplits: 2, omittingEmptySubsequences: false)
            guard parts.count == 3 else { return nil }
            return KeptForm(
                target: String(decoding: parts[0], as: UTF8.self), type: String(decoding: parts[1], as: UTF8.self),
                body: Array(parts[2]))
        }
    }
}
