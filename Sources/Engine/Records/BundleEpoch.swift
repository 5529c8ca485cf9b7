/// A public key of the centre to which territories encrypt their bundles. The private key is in the keyrings of the
/// centre's nodes, stored under the public one.
package struct BundleEpoch: Hashable, Sendable {
    /// The number of the epoch, counted from 1 without a gap.
    package var number: UInt32
    /// The public key: X25519, 32 bytes.
    package var key: [UInt8]
    /// The oldest epoch whose bundles can still be decrypted. The private keys of earlier epochs were deleted.
    package var openFrom: UInt32
    package var officer: String

    package init(number: UInt32, key: [UInt8], openFrom: UInt32, officer: String) {
        self.number = number
        self.key = key
        self.openFrom = openFrom
        self.officer = officer
    }
}
