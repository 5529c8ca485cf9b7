/// Name of the member for a property.
enum MemberName {
    /// Returns `dry_run` for `isDryRun`. A name from `CodingKeys` has no capitals and stays as it is.
    static func of(_ key: some CodingKey) -> String {
        let property = key.stringValue
        guard property.utf8.contains(where: isCapital) else { return property }
        var rest = property.utf8[...]
        for prefix in ["is", "are"] where rest.starts(with: prefix.utf8) {
            let after = rest.dropFirst(prefix.utf8.count)
            if after.first.map(isCapital) == true { rest = after }
        }
        var name: [UInt8] = []
        for byte in rest {
            if isCapital(byte), !name.isEmpty { name.append(UInt8(ascii: "_")) }
            name.append(isCapital(byte) ? byte | 0x20 : byte)
        }
        return String(decoding: name, as: UTF8.self)
    }

    private static func isCapital(_ byte: UInt8) -> Bool { (0x41...0x5A).contains(byte) }
}
