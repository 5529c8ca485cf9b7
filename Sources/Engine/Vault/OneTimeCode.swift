import Crypto

/// One-time codes of authenticator programs (RFC 6238): HMAC-SHA-1, 6 digits, a new code every 30 seconds.
package enum OneTimeCode {
    package static let secretLength = 20
    package static let digits = 6
    private static let period: UInt64 = 30

    /// Number of the 30 seconds that contain this time. Each step has one code.
    package static func step(atSeconds seconds: UInt64) -> UInt64 { seconds / period }

    package static func code(_ secret: [UInt8], step: UInt64, digits: Int = digits) -> String {
        let mac = Array(
            HMAC<Insecure.SHA1>.authenticationCode(for: bigEndianBytes(step), using: SymmetricKey(data: secret)))
        // The last 4 bits choose the 4 bytes that make the number (RFC 4226, 5.3).
        let start = Int(mac[mac.count - 1] & 0x0F)
        let number = mac[start..<start + 4].reduce(UInt32(0)) { $0 << 8 | UInt32($1) } & 0x7FFF_FFFF
        let power = (0..<digits).reduce(UInt32(1)) { power, _ in power * 10 }
        let text = String(number % power)
        return String(repeating: "0", count: digits - text.count) + text
    }

    /// Returns the step of a valid code, or nil. The clocks of the two devices may differ by one step.
    ///
    /// - Parameter lastStep: step of the last used code. This code and earlier ones are refused, because another person
    ///   may have seen them.
    package static func step(
        of code: String, _ secret: [UInt8], atSeconds seconds: UInt64, after lastStep: UInt64?
    ) -> UInt64? {
        let typed = Array(code.filter { !$0.isWhitespace }.utf8)
        let present = step(atSeconds: seconds)
        var found: UInt64?
        for step in (present == 0 ? 0 : present - 1)...present + 1 {
            let isEqual = ConstantTime.areEqual(Array(Self.code(secret, step: step).utf8), typed)
            if isEqual, lastStep.map({ step > $0 }) ?? true { found = found ?? step }
        }
        return found
    }

    /// Returns the address from which authenticator programs read the secret, often as a QR code.
    package static func address(_ secret: [UInt8], login: String) -> String {
        let login = login.utf8.map { byte in
            let isPlain =
                byte < 0x80 && (Character(UnicodeScalar(byte)).isLetter || "0123456789.-_".utf8.contains(byte))
            return isPlain ? String(UnicodeScalar(byte)) : "%" + Hexadecimal.text(byte)
        }.joined()
        return
            "otpauth://totp/Esep:\(login)?secret=\(Base32.encode(secret))&issuer=Esep&algorithm=SHA1&digits=\(digits)"
            + "&period=\(period)"
    }
}

private enum Hexadecimal {
    static func text(_ byte: UInt8) -> String {
        let digits = String(byte, radix: 16, uppercase: true)
        return digits.count == 1 ? "0" + digits : digits
    }
}

/// Base32 of RFC 4648 without padding, as authenticator programs expect it.
private enum Base32 {
    private static let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".utf8)

    static func encode(_ bytes: [UInt8]) -> String {
        var text: [UInt8] = []
        var (bits, held) = (UInt32(0), UInt32(0))
        for byte in bytes {
            bits = bits << 8 | UInt32(byte)
            held += 8
            while held >= 5 {
                held -= 5
                text.append(letters[Int(bits >> held & 31)])
            }
        }
        if held > 0 { text.append(letters[Int(bits << (5 - held) & 31)]) }
        return String(decoding: text, as: UTF8.self)
    }
}
