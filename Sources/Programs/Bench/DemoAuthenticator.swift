import Foundation
import Vault

/// Computes the TOTP codes of demo accounts, so that a visitor needs no phone.
package enum DemoAuthenticator {
    /// Returns the Base32 key in an `otpauth:` address.
    static func key(in address: String) -> String? {
        URLComponents(string: address)?.queryItems?.first { $0.name == "secret" }?.value
    }

    /// Returns the current code, or nil if the key is not a complete secret in Base32.
    package static func code(for key: String) -> String? {
        let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567")
        let digits = key.compactMap(alphabet.firstIndex)
        guard digits.count == key.count, digits.count * 5 == OneTimeCode.secretLength * 8 else { return nil }
        // Eight digits encode five bytes.
        let secret = stride(from: 0, to: digits.count, by: 8).flatMap { start -> [UInt8] in
            let bits = digits[start..<start + 8].reduce(0) { $0 * 32 + $1 }
            return [32, 24, 16, 8, 0].map { UInt8(truncatingIfNeeded: bits >> $0) }
        }
        return OneTimeCode.code(secret, step: OneTimeCode.step(atSeconds: UInt64(Date().timeIntervalSince1970)))
    }
}
