package import Vault

/// Random bytes and numbers from the system. All keys, salts and passes of a node come from here.
package enum SystemRandom {
    package static func bytes(_ count: Int) -> [UInt8] {
        var generator = SystemRandomNumberGenerator()
        return (0..<count).map { _ in UInt8.random(in: .min ... .max, using: &generator) }
    }

    package static func secret() -> Secret {
        guard let secret = Secret(bytes(Secret.byteCount)) else {
            preconditionFailure("a secret has \(Secret.byteCount) bytes")
        }
        return secret
    }

    /// Returns a random number that also depends on the time. A snapshot contains the state of the system's generator,
    /// so two machines that resume it can draw the same bytes.
    package static func number() -> UInt64 {
        let time = withUnsafeBytes(of: SystemClock.wallMilliseconds) { Array($0) }
        return Digest.of(bytes(16) + time).bytes.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }
}
