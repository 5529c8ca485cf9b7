extension String {
    /// Returns the text with a replacement for each of these ASCII signs, for formats in which they have a meaning.
    ///
    /// It compares bytes. A sign beside a combining mark is another `Character`, but the same sign for every program
    /// that reads the text.
    package func escaping(_ signs: KeyValuePairs<Unicode.Scalar, String>) -> String {
        func replacement(of byte: UInt8) -> String? { signs.first { $0.key.value == UInt32(byte) }?.value }
        guard utf8.contains(where: { replacement(of: $0) != nil }) else { return self }
        var text: [UInt8] = []
        text.reserveCapacity(utf8.count + 16)
        for byte in utf8 {
            if let replacement = replacement(of: byte) { text += replacement.utf8 } else { text.append(byte) }
        }
        return String(decoding: text, as: UTF8.self)
    }
}
