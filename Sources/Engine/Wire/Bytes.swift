extension [UInt8] {
    /// True if both arrays hold the same bytes. Compares eight bytes at a time, while `==` compares single bytes.
    func isSame(as other: [UInt8]) -> Bool {
        guard count == other.count else { return false }
        return withUnsafeBytes { ours in
            other.withUnsafeBytes { theirs in
                var offset = 0
                while offset + 8 <= ours.count {
                    let word = ours.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
                    guard word == theirs.loadUnaligned(fromByteOffset: offset, as: UInt64.self) else { return false }
                    offset += 8
                }
                while offset < ours.count {
                    guard ours[offset] == theirs[offset] else { return false }
                    offset += 1
                }
                return true
            }
        }
    }
}
