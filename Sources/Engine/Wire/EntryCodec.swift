import Basics
package import Records

/// Encodes and decodes entries. The same bytes are stored, sent and hashed into the chain. `EntryFields` lists the
/// fields, and `Schema/entry.proto` describes them.
///
/// Bytes are valid if every field is known, fields ascend, zeros and empty texts are left out, varints have the
/// shortest form and no limit is exceeded. Only then does encoding the decoded entry give the same bytes. No body can
/// carry an account entry, so such an entry is refused here (design, "Logs").
package enum EntryCodec {
    package static func encode(_ entry: Entry) -> [UInt8] {
        var writer = ProtoWriter(reserving: 512)
        entry.putFields(into: &writer)
        return writer.bytes
    }

    /// Encodes an entry for a log, and throws unless the bytes decode. `encode` alone checks nothing.
    ///
    /// A moved entry was acknowledged in its first log, so the lenient limits apply to it.
    package static func encodeVerified(_ entry: Entry) throws(WireError) -> [UInt8] {
        let bytes = encode(entry)
        _ = try entry.origin == nil ? decodeStrictly(bytes) : decode(bytes)
        return bytes
    }

    /// Decodes a stored entry.
    package static func decode(_ bytes: [UInt8]) throws(WireError) -> Entry {
        do throws(WireError) {
            return try decodeStrictly(bytes)
        } catch {
            guard let entry = try? decode(bytes, limits: .lenient) else { throw error }
            return entry
        }
    }

    package static func decodeStrictly(_ bytes: [UInt8]) throws(WireError) -> Entry {
        try decode(bytes, limits: .strict)
    }

    private static func decode(_ bytes: [UInt8], limits: EntryLimits) throws(WireError) -> Entry {
        let limit = bytes.count > limits.entryBytes && isDecision(bytes) ? Limits.decisionBytes : limits.entryBytes
        guard bytes.count <= limit else { throw .tooLarge("entry", limit: limit) }
        return try ProtoReader.canonical(bytes, limits: limits)
    }

    /// Returns the record of a document entry, and nil for any other entry. Reads only the beginning of the entry. A
    /// node looks the record up before it accepts the entry, and only then decodes and checks the rest.
    package static func record(of bytes: [UInt8]) -> RecordID? {
        body(3, of: bytes) { (reader: inout ProtoReader) throws(WireError) in
            try reader.nested { (reader: inout ProtoReader) throws(WireError) in
                guard try reader.next()?.field == 1 else { return nil }
                _ = try reader.varint()
                return try reader.next()?.field == 2 ? try reader.value("record") : nil
            }
        }
    }

    /// True if the entry begins like a decision. Checked before the entry is read, because only a decision may be so
    /// large.
    private static func isDecision(_ bytes: [UInt8]) -> Bool {
        let control = body(5, of: bytes) { (reader: inout ProtoReader) throws(WireError) in
            try reader.nested { (reader: inout ProtoReader) throws(WireError) in try reader.next()?.field == 4 }
        }
        return control ?? false
    }

    /// Calls `read` at the beginning of the entry's body. Returns nil if the body is not in this field.
    private static func body<Answer>(
        _ field: Int, of bytes: [UInt8], _ read: (inout ProtoReader) throws(WireError) -> Answer?
    ) -> Answer? {
        try? ProtoReader.reading(bytes) { (reader: inout ProtoReader) throws(WireError) in
            while let tag = try reader.next() {
                switch (tag.field, tag.form) {
                case (1, ProtoWriter.fixed64Form): _ = try reader.fixed64()
                case (2, ProtoWriter.varintForm): _ = try reader.varint()
                case (field, ProtoWriter.lengthForm): return try read(&reader)
                default: return nil
                }
            }
            return nil
        }
    }
}
